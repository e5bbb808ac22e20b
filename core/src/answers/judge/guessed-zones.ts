/** Keeps the guessed zones of Pods from deciding a mark. While several TiKV Pods are down, quorums are judged by counts alone. */

import { withFields } from '../../base/collections/lazy-fields';
import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { spareMembers } from '../../base/facts/majority';
import { type Message, message, tr } from '../../base/messages/message';
import { isZoneLevel } from '../../input/cluster/level-names';
import { podsWithAssumedZone, scheduledZoneCount } from '../../input/formats/operator/domains';
import { absentNodes } from '../../model/description/absent-nodes';
import type { Description } from '../../model/description/describe';
import type { FailureDomain } from '../../model/description/failures/levels';
import { coversZones } from '../../model/description/failures/lost-nodes';
import type { Node } from '../../model/description/nodes';
import type { Service } from '../../model/results/service';
import type { AfterLoss } from '../conditions/breaches';
import { rangeForAnyPlacement, sharesOf } from './copies/shares';
import type { SurvivalModel } from './model';

const evenSpread = tr('the Pods are spread evenly over the zones');

/** Returns the condition on which the loss of these domains is survived, if a less even placement is allowed. */
export function evenSpreadProviso(
  { demand }: Description,
  domains: readonly Pick<FailureDomain, 'path'>[],
): Message | undefined {
  return demand.subject.cluster.unevenRoles && domains.some(coversZones) ? message(evenSpread) : undefined;
}

/**
 * Adds that condition to the state after a loss. A failure in the most even placement is certain for some zone. If the
 * user names the zone, PD and TiDB may have their Pods in another one.
 */
export function inUnevenZones(
  { described }: SurvivalModel,
  failed: readonly FailureDomain[],
  after: AfterLoss,
  isNamed: boolean,
): AfterLoss {
  const onlyIf = evenSpreadProviso(described, failed);
  if (onlyIf === undefined) return after;
  const { quorums } = after;
  const isGuess =
    isNamed &&
    quorums.offline === 0 &&
    described.demand.subject.cluster.unevenRoles?.some((role) => role !== 'tikv');
  return withFields(after, {
    quorums: { ...quorums, onlyIf: quorums.onlyIf ?? onlyIf },
    ...(isGuess && { isGuess }),
  });
}

/** Returns true if PD places by zone, and only a guess says whether these Pods share one. */
export function areZonesGuessed({ demand }: Description, down: readonly Node[]): boolean {
  const guessed = new Set(podsWithAssumedZone(demand.subject.cluster).map(({ id }) => id));
  return (
    new Set(down.map(({ machine }) => machine)).size > 1 &&
    down.some(
      ({ id, isDown, labels }) => isDown && guessed.has(id) && labels.some(({ key }) => isZoneLevel(key)),
    )
  );
}

/** Returns the chances that 0, 1, 2… voters of a Region are down, over all choices of `down` stores (hypergeometric). */
export function chancesInAnyZones(stores: number, down: number, voters: number): number[] {
  const choose = (n: number, k: number): number => (k === 0 ? 1 : (choose(n - 1, k - 1) * n) / k);
  const ways = Array.from(
    { length: voters + 1 },
    (_, hit) => choose(down, hit) * choose(stores - down, voters - hit),
  );
  return ways.map((count) => count / sum(ways));
}

/** Returns the number of stores that are down, if their guessed zones would decide about a quorum. Otherwise it is 0. */
export const downInGuessedZones = remembered(
  ({ described, byRole, copysets, placed }: SurvivalModel): number => {
    const down = [...absentNodes(described).silent].filter(({ role }) => role === 'tikv');
    // With one store for each voter, the zones make no difference.
    return !copysets &&
      byRole.stores.length > placed &&
      down.length > spareMembers(placed) &&
      areZonesGuessed(described, down)
      ? down.length
      : 0;
  },
);

/**
 * Returns the mean effect of a further loss over all zones that the Pods may have, or undefined if no guess decides.
 * `harms` says that this very loss breaks a quorum, and `kindHarms` that some loss of its kind does.
 */
export function lossInAnyZones(model: SurvivalModel, failed: readonly FailureDomain[]) {
  const silent = downInGuessedZones(model);
  if (silent === 0) return undefined;
  const { byRole, down, placed } = model;
  const all = byRole.stores.length;
  const storesIn = (isWide: boolean) =>
    failed.flatMap((one) => (coversZones(one) === isWide ? one.stores : []));
  const [inZones, named] = [new Set(storesIn(true)).size, new Set([...down, ...storesIn(false)]).size];
  // Some zone has at most its share of the named stores.
  const count = inZones + Math.ceil((named * (all - inZones)) / all);
  const chances = chancesInAnyZones(all, count, placed);
  const { range, harms, spareZones } = rangeInAnyZones(model, Math.max(inZones, named), count, silent);
  return {
    damage: { chances, range, shares: sharesOf(chances, model), most: Math.min(count, placed) },
    harms,
    kindHarms: harms || (spareZones === 1 && count > down.size),
  };
}

/**
 * Returns the range of the offline share if between `fewest` and `most` stores are lost. `harms` says that no zones can
 * prevent an outage. `silent` of the stores are down already.
 */
export function rangeInAnyZones(
  { described, byRole, placed }: SurvivalModel,
  fewest: number,
  most: number,
  silent: number,
) {
  const all = byRole.stores.length;
  const zones = Math.max(1, scheduledZoneCount(described.demand.subject.cluster));
  const spareZones = Math.max(1, Math.floor(spareMembers(placed) / Math.ceil(placed / zones)));
  const range = {
    low: rangeForAnyPlacement(fewest, all, placed).low,
    high: rangeForAnyPlacement(most, all, placed).high,
  };
  // A running cluster can be uneven, so all stores that are down may share a zone.
  const harms = range.low > 0 || fewest > Math.max(silent, spareZones * Math.ceil(all / zones));
  return { range, harms, spareZones };
}

/** Returns true if PD places by zone, and neither a list of Pods nor saved Regions show which stores share one. */
export const storesInGuessedZones = remembered(({ described, byRole, copysets, placed }: SurvivalModel) => {
  const guessed = new Set(podsWithAssumedZone(described.demand.subject.cluster).map(({ id }) => id));
  return (
    !copysets &&
    byRole.stores.length > placed &&
    byRole.stores.some(({ id, labels }) => guessed.has(id) && labels.some(({ key }) => isZoneLevel(key)))
  );
});

/** Replaces the figures of a loss that rest on the guess. */
export function inAnyZones<Damage extends { readonly service: Service }>(
  model: SurvivalModel,
  failed: readonly FailureDomain[],
  guessed: Damage,
): Damage {
  const loss = lossInAnyZones(model, failed);
  return loss ? { ...guessed, ...loss.damage, service: { ...guessed.service, ok: false } } : guessed;
}
