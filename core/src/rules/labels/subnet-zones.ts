/** Guesses where machines without labels are, from the stores in their subnet. */

import { rememberedGroups } from '../../base/collections/remembered-groups';
import type { Role } from '../../base/facts/roles';
import type { Edit } from '../../base/findings/finding';
import { tr } from '../../base/messages/message';
import { setPath } from '../../base/text/edit/edit';
import { find, mapAt } from '../../base/text/tree/walk';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { type Standing, standings } from '../../input/cluster/location';
import { setPlanKey } from '../../input/formats/plan/edit';
import type { Plan } from '../../input/formats/plan/plan';
import type { RuleContext } from '../context';
import { deferredFix } from '../messages';
import type { Fix } from '../rule';

/** The components whose location a plan can give. */
export const placedRoles: readonly Role[] = ['pd', 'tidb', 'tiflash', 'tiproxy'];

/** The hosts whose `level` is unknown, each with the value that all TiKV in its IPv4 /24 share, if there is one. */
export function zonesBySubnet(cluster: Cluster, level: string): ReadonlyMap<string, string | undefined> {
  const bySubnet = new Map<string | undefined, string | undefined>();
  const unknown = new Set<string>();
  for (const [instance, standing] of standings(cluster)) {
    const { role, host } = instance;
    if (host === undefined) continue;
    const zone = zoneOf(instance, standing, level);
    if (zone === undefined && placedRoles.includes(role)) unknown.add(host.value);
    const subnet = subnetOf(host.value);
    if (role !== 'tikv' || subnet === undefined) continue;
    bySubnet.set(subnet, !bySubnet.has(subnet) || bySubnet.get(subnet) === zone ? zone : undefined);
  }
  return new Map([...unknown].map((host) => [host, bySubnet.get(subnetOf(host))]));
}

/** `10.0.1` of `10.0.1.5`; nothing for a name or an IPv6 address. */
export function subnetOf(host: string): string | undefined {
  return /^(\d+\.\d+\.\d+)\.\d+$/.exec(host)?.[1];
}

const title = tr('Take the zones from the stores in the same subnet');

/** Writes the guesses into the plan, if they place one of `needed`. */
export function subnetFix(
  cluster: Cluster,
  context: RuleContext,
  level: string,
  needed: readonly Instance[],
): Fix[] {
  const storesBySubnet = tikvBySubnet(context.tikv);
  const zoneOfStore = (store: Instance) => zoneOf(store, context.standing(store), level);
  const isPlaced = neededBySubnet(needed).all.some(([one]) => {
    const stores = storesBySubnet.get(subnetOfInstance(one) ?? '') ?? [];
    const zone = stores[0] && zoneOfStore(stores[0]);
    return zone !== undefined && stores.every((store) => zoneOfStore(store) === zone);
  });
  return isPlaced ? [deferredFix(title, () => subnetEdits(cluster, context.plan, level))] : [];
}

const subnetOfInstance = ({ host }: Instance) => subnetOf(host?.value ?? '');
const tikvBySubnet = rememberedGroups(subnetOfInstance);
const neededBySubnet = rememberedGroups(subnetOfInstance);

function zoneOf({ plannedDomains }: Instance, standing: Standing, level: string): string | undefined {
  return standing.value(level) ?? plannedDomains?.find(({ key }) => key === level)?.value;
}

function subnetEdits(cluster: Cluster, plan: Plan | undefined, level: string): readonly Edit[] {
  const guesses = [...zonesBySubnet(cluster, level)].flatMap(([host, zone]) =>
    zone === undefined ? [] : [{ host, zone }],
  );
  const hosts = mapAt(plan?.root, 'hosts');
  // Listed hosts come first: the last one's new labels and the new hosts are inserted at the same offset.
  guesses.sort((a, b) => Number(!find(hosts, a.host)) - Number(!find(hosts, b.host)));
  return hosts === undefined || hosts.pairs.length === 0
    ? setPlanKey(
        cluster.path,
        plan,
        'hosts',
        Object.fromEntries(guesses.map(({ host, zone }) => [host, { labels: { [level]: zone } }])),
      )
    : guesses.flatMap(({ host, zone }) => setPath(hosts, [host, 'labels', level], zone));
}
