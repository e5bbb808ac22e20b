/**
 * Builds the edits that write guessed locations into the plan: a machine without labels is assumed to be where the
 * stores of its subnet are. The fix of `labels/zone-unknown` and a chip in the report share these edits.
 */

import { rememberedGroups } from '../../base/collections/remembered-groups';
import type { Edit } from '../../base/findings/finding';
import { tr } from '../../base/messages/message';
import { setPath } from '../../base/text/edit/edit';
import { find, mapAt } from '../../base/text/tree/walk';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { locationsBySubnet, sharedLocation, subnetOf } from '../../input/cluster/subnets';
import { setPlanKey } from '../../input/formats/plan/edit';
import type { Plan } from '../../input/formats/plan/plan';
import type { RuleContext } from '../context';
import { deferredFix } from '../messages';
import type { Fix } from '../rule';

const title = tr('Take the zones from the stores in the same subnet');

const tikvBySubnet = rememberedGroups(subnetOf);
const unlocatedBySubnet = rememberedGroups(subnetOf);

/**
 * Returns the fix if the guess gives at least one of the `unlocated` instances a value for `level`. The edits are
 * computed on demand.
 */
export function subnetFix(
  cluster: Cluster,
  context: RuleContext,
  level: string,
  unlocated: readonly Instance[],
): Fix[] {
  const storesBySubnet = tikvBySubnet(context.tikv);
  const locatesAnyInstance = unlocatedBySubnet(unlocated).all.some(([instance]) => {
    const subnet = subnetOf(instance) ?? '';
    return sharedLocation(cluster, subnet, storesBySubnet.get(subnet) ?? [], context.locationOf).has(level);
  });
  return locatesAnyInstance ? [deferredFix(title, () => subnetEdits(cluster, context.plan))] : [];
}

/**
 * Returns edits that set the guessed labels under `hosts` in the plan, for all roles. They create the plan if there
 * is none.
 */
export function subnetEdits(cluster: Cluster, plan: Plan | undefined): readonly Edit[] {
  const hosts = mapAt(plan?.root, 'hosts');
  const guesses = [...locationsBySubnet(cluster)].map(
    ([host, labels]) => [host, Object.fromEntries(labels)] as const,
  );
  if (hosts === undefined || hosts.pairs.length === 0) {
    const newHosts = Object.fromEntries(guesses.map(([host, labels]) => [host, { labels }]));
    return setPlanKey(cluster.path, plan, 'hosts', newHosts);
  }
  // Edit existing hosts before adding new ones. Both kinds of edit can insert at the end of `hosts`, and there the
  // labels of the last existing host must come before the new hosts.
  guesses.sort(([a], [b]) => Number(!find(hosts, a)) - Number(!find(hosts, b)));
  return guesses.flatMap(([host, labels]) =>
    mapAt(hosts, host, 'labels')?.pairs.length
      ? Object.entries(labels).flatMap(([level, value]) => setPath(hosts, [host, 'labels', level], value))
      : setPath(hosts, [host, 'labels'], labels),
  );
}
