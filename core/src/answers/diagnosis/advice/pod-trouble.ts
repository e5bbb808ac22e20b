/** Collects what the advice must know of a failure on Kubernetes: which Pods can start, and whose names are guesses. */

import { isStore } from '../../../input/cluster/cluster';
import { podsWithAssumedZone } from '../../../input/formats/operator/domains';
import { type VolumeKind, volumeKindOf } from '../../../input/formats/operator/volume-kind';
import type { Description } from '../../../model/description/describe';
import type { FailedDomain } from '../../../model/description/failures/failed-domain';
import { coversZones, outageOf } from '../../../model/description/failures/lost-nodes';
import type { SetInOutage } from '../../../model/description/failures/pods-in-outage';
import { repairDelayMs } from '../../../model/description/failures/repair-delay';
import { failoverPeriodMs, maxFailoverCountOf } from '../../../model/description/settings/failover';
import { zoneCountOf } from '../../actions/pod-zones';

export interface PodTrouble {
  readonly lostZones: readonly string[];
  /** The zones that may be lost, because their Pods are down. `sets` assumes that they are. */
  readonly suspectedZones: readonly string[];
  /** True if the names of the zones are placeholders. */
  readonly hasUnnamedZones: boolean;
  /** True if the failure has ended. */
  readonly isOver: boolean;
  /** Each set of Pods, with the number of failover Pods that TiDB Operator creates for it. */
  readonly sets: readonly (SetInOutage & { readonly failoverPods: number; readonly volume: VolumeKind })[];
}

/** Returns what a failure that lasts `forMs` means for the Pods. It is undefined on TiUP, and if nothing has failed. */
export function podTroubleOf(
  described: Description,
  domains: readonly FailedDomain[],
  forMs = Infinity,
): PodTrouble | undefined {
  // Kubernetes waits as long before it evicts the Pods of a lost Node.
  if (forMs <= failoverPeriodMs) return undefined;
  const outage =
    (domains.length > 0 || described.nodes.some(({ isDown }) => isDown)) &&
    outageOf(described, domains, domains.length === 0);
  if (!outage) return undefined;
  const written = described.demand.subject.cluster;
  const sets = (written.kubernetes?.podSets ?? []).flatMap((set) => {
    const pods = outage.of(set);
    const failsOver = !isStore(set) || forMs > failoverPeriodMs + repairDelayMs(described);
    const most = failsOver ? maxFailoverCountOf(written, set) : 0;
    return pods
      ? { failoverPods: Math.min(most, pods.lost), volume: volumeKindOf(set, written), ...pods }
      : [];
  });
  return {
    lostZones: outage.zones,
    suspectedZones: outage.suspected,
    hasUnnamedZones: described.hasUnnamedZones,
    isOver: forMs < Infinity,
    sets,
  };
}

/** Returns the sets that failover can leave uneven or Pending when a zone returns. Failover needs PD's majority. */
export function harmedByFailover({ sets, lostZones }: PodTrouble): PodTrouble['sets'] {
  const members = sets.filter(({ set }) => set.role === 'pd');
  const spare = members.reduce((total, { set, lost }) => total + set.instances.length - 2 * lost, 0);
  if (lostZones.length === 0 || (members.length > 0 && spare <= 0)) return [];
  return sets.filter(
    ({ set, volume, failoverPods, mayReturnElsewhere, blocksReturn }) =>
      failoverPods > 0 &&
      zoneCountOf(set) > 0 &&
      (set.role === 'pd'
        ? mayReturnElsewhere(failoverPods)
        : isStore(set) && blocksReturn(failoverPods, volume)),
  );
}

/**
 * Returns a shell variable for each Pod that is lost or alive only by a guess of its zone. `pdAddress` is the member
 * that gets the commands. The other live Pods of a role are only restarted, so they share one variable.
 */
export function podVariablesOf(
  described: Description,
  domains: readonly FailedDomain[],
  pdAddress: string | undefined,
): Map<string, string> {
  const idsIn = (some: readonly FailedDomain[]) =>
    new Set(some.flatMap(({ nodes }) => nodes.map(({ id }) => id)));
  const inZones = idsIn(domains.filter(coversZones));
  const written = described.demand.subject.cluster;
  const variables = new Map<string, string>();
  if (inZones.size === 0 || written.kind !== 'tidbcluster') return variables;
  const certain = idsIn(domains.filter((domain) => !coversZones(domain)));
  for (const { id, isDown } of described.nodes) if (isDown) certain.add(id);
  const counts = new Map<string, number>();
  const numbered = (name: string) => `${name}_${counts.set(name, (counts.get(name) ?? 0) + 1).get(name)}`;
  const guessed = podsWithAssumedZone(written).filter(({ id }) => !certain.has(id));
  if (guessed.every(({ id }) => inZones.has(id)) && pdAddress === undefined) return variables;
  for (const { id, role } of guessed) {
    // Without a surviving member, PD starts anew in its first Pod, wherever that ran.
    if (role === 'pd' && pdAddress === undefined) continue;
    const name = `${inZones.has(id) ? 'LOST' : 'LIVE'}_${role.toUpperCase()}`;
    variables.set(id, id === pdAddress ? 'PD' : inZones.has(id) || role === 'pd' ? numbered(name) : name);
  }
  return variables;
}
