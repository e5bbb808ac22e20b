/** Writes the zones that the subnets suggest into the plan. The rule's fix and the report's chip share these edits. */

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
const neededBySubnet = rememberedGroups(subnetOf);

/** Returns the fix if it gives one of the `needed` instances a value for `level`. The edits are computed on demand. */
export function subnetFix(
  cluster: Cluster,
  context: RuleContext,
  level: string,
  needed: readonly Instance[],
): Fix[] {
  const stores = tikvBySubnet(context.tikv);
  const levels = cluster.replication.locationLabels.value;
  const isPlaced = neededBySubnet(needed).all.some(([one]) =>
    sharedLocation(stores.get(subnetOf(one) ?? '') ?? [], context.tikv.length, levels, (store) =>
      context.standing(store),
    ).has(level),
  );
  return isPlaced ? [deferredFix(title, () => subnetEdits(cluster, context.plan))] : [];
}

/** Returns the plan's edits for the machines of all roles. The edits create the plan if there is none. */
export function subnetEdits(cluster: Cluster, plan: Plan | undefined): readonly Edit[] {
  const hosts = mapAt(plan?.root, 'hosts');
  const guesses = [...locationsBySubnet(cluster)].map(
    ([host, labels]) => [host, Object.fromEntries(labels)] as const,
  );
  if (hosts === undefined || hosts.pairs.length === 0) {
    const all = Object.fromEntries(guesses.map(([host, labels]) => [host, { labels }]));
    return setPlanKey(cluster.path, plan, 'hosts', all);
  }
  // Edit existing hosts first, because the last host's new labels and the new hosts are inserted at the same offset.
  guesses.sort(([a], [b]) => Number(!find(hosts, a)) - Number(!find(hosts, b)));
  return guesses.flatMap(([host, labels]) =>
    mapAt(hosts, host, 'labels')?.pairs.length
      ? Object.entries(labels).flatMap(([level, value]) => setPath(hosts, [host, 'labels', level], value))
      : setPath(hosts, [host, 'labels'], labels),
  );
}
