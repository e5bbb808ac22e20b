/** Ranks the remedies that work: which are offered, in which order, and which one is recommended. */

import { lastsFor, type Remedy, type RemedyKind, remedyKinds } from '../../model/results/remedy';

interface RankedRemedy {
  readonly remedy: Remedy;
  readonly provenRemains: number;
}

/** Spreads a cost that is paid once over the `horizon` months that are planned. */
export const monthlyShareOf = (cost: number, horizon: number) => cost / Math.max(1, horizon);

/** Returns the mean monthly cost of a remedy within `horizon` months. Nodes that are given back count only for their days. */
export function priceOf({ costPerMonth, costOnce, temporary }: Remedy, horizon: number): number {
  if (costPerMonth === null && costOnce === undefined) return Number.MAX_VALUE;
  const once = (costOnce ?? 0) + (temporary?.costInAll ?? 0);
  return (costPerMonth ?? 0) - (temporary?.costPerMonth ?? 0) + monthlyShareOf(once, horizon);
}

/**
 * Returns those that leave the fewest proven shortages, the cheapest first and `objective` last. A remedy is left out
 * if it saves nothing against more nodes, or if it is only another one plus more.
 */
export function offeredRemedies<Tried extends RankedRemedy>(all: readonly Tried[], horizon: number): Tried[] {
  const fewestRemains = Math.min(...all.map(({ provenRemains }) => provenRemains));
  const complete = all.filter(({ provenRemains }) => provenRemains === fewestRemains);
  const nodes = complete.find(({ remedy }) => remedy.kind === 'nodes')?.remedy;
  const price = (remedy: Remedy) => priceOf(remedy, horizon);
  const savesNothing = (remedy: Remedy) =>
    nodes !== undefined &&
    !nodes.isOutOfProportion &&
    Boolean(remedy.costPerMonth && nodes.costPerMonth) &&
    price(remedy) >= price(nodes) &&
    remedy.remains.length >= nodes.remains.length;
  return complete
    .filter(
      ({ remedy }) =>
        remedy.kind === 'nodes' ||
        !(savesNothing(remedy) || complete.some((other) => isPartOf(other.remedy, remedy))),
    )
    .sort(
      ({ remedy: a }, { remedy: b }) =>
        Number(a.kind === 'objective') - Number(b.kind === 'objective') ||
        a.remains.length - b.remains.length ||
        price(a) - price(b) ||
        remedyKinds.indexOf(a.kind) - remedyKinds.indexOf(b.kind),
    );
}

/** Returns true if `count` more than triples the `present` nodes. Nobody does that if something else does as well. */
export const isOutOfProportion = (present: number, count: number) => present > 0 && count > 3 * present;

/**
 * Returns the cheapest of the `offered` remedies that lasts for `horizon` months, or else the one that lasts longest. It
 * is never one that gives up safety, and it is out of proportion only if all others are.
 */
export function recommendedOf(offered: readonly Remedy[], horizon: number): RemedyKind | null {
  const safe = offered.filter(({ givesUpSafety }) => !givesUpSafety);
  const modest = safe.filter(({ isOutOfProportion }) => !isOutOfProportion);
  const candidates = modest.length > 0 ? modest : safe;
  const longest = candidates.toSorted((a, b) => (b.untilMonth ?? 0) - (a.untilMonth ?? 0))[0];
  return (candidates.find((remedy) => lastsFor(remedy, horizon)) ?? longest)?.kind ?? null;
}

/**
 * Returns true if no remedy that gives up safety can change the recommendation among `some`. Such a remedy is never
 * recommended and is part of no safe one, so it could displace them only by leaving fewer proven shortages.
 */
export function hasSafeCure(some: readonly RankedRemedy[]): boolean {
  return some.some(({ remedy, provenRemains }) => provenRemains === 0 && !remedy.givesUpSafety);
}

/** Returns true if `some` has only new nodes, and those are recommended before any larger machines that cost no less. */
export function nodesWinTies(some: readonly RankedRemedy[], horizon: number): boolean {
  const [{ remedy } = {}, other] = some;
  return (
    remedy?.kind === 'nodes' &&
    other === undefined &&
    remedy.remains.length === 0 &&
    !remedy.isOutOfProportion &&
    lastsFor(remedy, horizon)
  );
}

/** Returns true if `whole` makes all changes of `part` and more, and ends no further shortage. */
function isPartOf(part: Remedy, whole: Remedy): boolean {
  return (
    part.changes.length < whole.changes.length &&
    part.remains.length <= whole.remains.length &&
    part.changes.every(({ key, value }) =>
      whole.changes.some((one) => one.key === key && one.value === value),
    )
  );
}
