/** Says in which zones the Pods of a set may run, and whether one placement can stand for all that are allowed. */

import { sum } from '../../../base/collections/sum';
import type { Role } from '../../../base/facts/roles';
import type { SchedulingOutcome } from '../../../engines/scheduler/outcome';
import type { KubernetesIdentity } from '../../cluster/cluster';
import type { PodSet, Zones } from '../../cluster/pod-set';
import type { PlannedZone } from '../plan/plan';
import { podOutcomeOf, zoneKey, zoneListsOf } from './pod-outcomes';
import { isZoneKey, isZoneSpread, topologiesOf } from './scheduling';

/** Returns the zones of a set, or undefined if they are unknown. A Region has `replicas` replicas. */
export function zonesOf(
  kubernetes: KubernetesIdentity,
  set: PodSet,
  sites: readonly PlannedZone[],
  replicas: number,
): Zones | undefined {
  const lists = zoneListsOf(set);
  const term = set.scheduling.spread.find(isZoneSpread) ?? set.scheduling.onePerZone;
  if (lists.length + sites.length === 0 && kubernetes.nodes === undefined) return undefined;
  const outcome = podOutcomeOf(kubernetes, set);
  const topologies = topologiesOf(set.spec);
  const written = lists.flatMap(({ scalars }) => scalars.map((at) => ({ zone: at.text, at })));
  const candidates = [
    ...(lists.length > 0 ? written : sites).map(({ zone }) => zone),
    ...[...(outcome?.zones.keys() ?? [])].sort(),
  ];
  const names = [...new Set(candidates)].filter(
    (name) => !outcome || outcome.zones.get(name)?.most || (topologies.length > 0 && outcome.zones.has(name)),
  );
  const even = outcome
    ? !names.includes('') && isRepresentative(set.role, outcome, replicas)
    : set.instances.length === 0 && (term !== undefined || names.length === 1);
  // A single Pod that nothing constrains is not assumed to be in any particular zone.
  const isFree =
    lists.length === 0 &&
    (!even || (term === undefined && names.length > set.instances.length && set.instances.length < 2));
  if (isFree || names.length === 0) return undefined;
  const at = lists[0]?.at ?? term?.at ?? set.constraints.allowedNodesAt ?? set.head;
  const ranges = names.flatMap((name) => outcome?.zones.get(name) ?? []);
  const areAlike = new Set(ranges.map(({ least, most }) => `${least} ${most}`)).size <= 1;
  const weightOf = (name: string) =>
    sum(
      topologies.flatMap(({ labels, weight }) =>
        labels.some((one) => isZoneKey(one.key) && one.values[0] === name) ? weight : [],
      ),
    ) || (areAlike ? 1 : outcome?.zones.get(name)?.even || 1);
  return {
    key: lists[0]?.key ?? term?.topologyKey ?? zoneKey,
    at,
    values: names.map((name) => ({
      name,
      at: [...written, ...sites].find(({ zone }) => zone === name)?.at ?? at,
      weight: weightOf(name),
    })),
    even,
  };
}

/** Returns true if every placement survives the loss of a zone as well as the most even one. Room does not count. */
function isRepresentative(role: Role, { zones, pending }: SchedulingOutcome, replicas: number): boolean {
  const counts = [...zones.values()].filter(({ most }) => most > 0);
  const running = sum(counts.map(({ even }) => even)) - (pending.most - pending.least);
  const [fullest, fullestIfEven] = [
    Math.max(...counts.map(({ most }) => most)),
    Math.max(...counts.map(({ even }) => even)),
  ];
  const isCertain = pending.least === pending.most;
  if (role === 'pd') return isCertain && (fullest === fullestIfEven || 2 * fullest < running);
  if (role !== 'tikv') return fullest < running || (isCertain && fullest === fullestIfEven);
  // PD spreads the replicas over the zones that have stores, so each zone needs stores for its share of them.
  const share = Math.ceil(replicas / counts.length);
  return (
    counts.every(({ least, even }) => least >= Math.min(share, even)) ||
    (isCertain && counts.every(({ least }) => least >= fullest - 1))
  );
}
