/** Counts what a failure does to a sample of Regions, averaged over equivalent failures where one is too little. */

import type { FailureDomain } from '../../../model/description/failures/levels';
import type { SurvivalModel } from '../model';
import type { Counted } from './copysets';
import type { RegionSample } from './region-sample';
import { roundShare, type Shares } from './shares';

/**
 * The number of sampled Regions that an estimate should rest on. If one failure touches fewer Regions, equivalent
 * failures are counted too, until this number is reached.
 */
const regionsToCount = 16_000;
/** The minimum number of equivalent failures to average over, if that many exist. */
const minFailuresToCount = 3;
/** A count of this many sampled Regions is within 6 % of the truth (two standard deviations), and needs no average. */
const minOwnRegions = 1000;

/** Returns the mean number of voters that a Region has on these stores. */
export function meanVotersOn({ voterShares }: RegionSample, stores: readonly number[]): number {
  return stores.reduce((sum, store) => sum + (voterShares[store] ?? 0), 0);
}

/** Counts the Regions of a sample for as many of the equivalent failures as an estimate needs. */
export function sampleCountsOf(
  model: SurvivalModel,
  sample: RegionSample,
  failed: readonly FailureDomain[],
  equivalentFailures: readonly (readonly FailureDomain[])[],
): Counted[] {
  const countOf = (one: readonly FailureDomain[]) =>
    sample.copysets.count(worstCaseStores([...one, model.alreadyFailed]));
  // While a store is down, users go on to ask about the example by name, and must get the same figure.
  const own = model.down.size > 0 && countOf(failed);
  if (own && own.unavailable * sample.count >= minOwnRegions) return [own];
  const stores = failed.flatMap((domain) => domain.stores);
  const touchedRegions = meanVotersOn(sample, stores) * sample.count;
  const failuresToCount = Math.max(
    minFailuresToCount,
    Math.ceil(regionsToCount / Math.max(1, touchedRegions)),
  );
  return equivalentFailures.slice(0, failuresToCount).map(countOf);
}

export function meanOf(counts: readonly Counted[], outcome: keyof Shares): number {
  return roundShare(counts.reduce((sum, counted) => sum + counted[outcome], 0) / Math.max(1, counts.length));
}

/** Returns the lists of stores that fail in the worst case, which includes the stores of unknown location. */
export function worstCaseStores(failed: readonly FailureDomain[]): (readonly number[])[] {
  return failed.flatMap(({ stores, possibleMembers }) => [stores, possibleMembers.stores]);
}
