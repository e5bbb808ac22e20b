/**
 * Answers the `why` command for a whole cluster. It explains what PD is doing with the Regions now. For a hypothetical
 * failure, it explains their state after PD has finished repairing.
 * - A *census* counts the Regions that are healthy (`well`), being repaired (`helped`), or beyond PD's repair
 *   (`stuck`).
 * - The *origin* of the Regions is a complete dump (`whole`), a partial dump (`listed`) or a generated sample (`made`).
 */

import type { Region } from '../../engines/placement/model/region';
import type { RegionIndex } from '../../engines/placement/schedulers/region-index';
import { downTimeMs } from '../../engines/placement/store/state';
import { isCountedEmpty } from '../../model/description/absent-nodes';
import { censusOf, type RegionCensus, regionsWithNeeds } from '../diagnosis/census';
import { Explainer } from '../diagnosis/explainer';
import { type OverallAnswer, type RegionOrigin, whyOverall } from '../diagnosis/overall';
import { type Aftermath, aftermathOf } from './aftermath';
import type { Hypothesis } from './hypothesis';
import { verdictAfter } from './verdict';

export function answerOverall(
  hypothesis: Hypothesis,
  explainer: Explainer,
  index: RegionIndex | undefined,
): OverallAnswer & { readonly census: RegionCensus } {
  const { domains, circumstances } = hypothesis;
  const origin = originOf(hypothesis);
  const afterRepair = aftermathIfRepaired(hypothesis);
  const rawCensus =
    afterRepair?.census ?? withOutageShare(hypothesis, origin, censusNow(hypothesis, origin, index));
  // Sampled Regions are numbered from 1, so their ids must be mapped back to those of the dump.
  const isSampled = afterRepair !== undefined || origin === 'made';
  const census = isSampled ? withDumpedExampleIds(hypothesis, rawCensus) : rawCensus;
  const censusExplainer = afterRepair === undefined ? explainer : new Explainer(afterRepair.described);
  const { why, ...verdict } = whyOverall({
    explainer,
    censusExplainer,
    census,
    origin,
    circumstances,
    index,
  });
  if (domains.length === 0) return { why, ...verdict, census };
  // `together` is the fraction of Regions that end up with several copies on one machine. If the amount of data is
  // unknown, `roomUpTo` says how full the disks may be for all copies to still fit.
  const { together = 0, roomUpTo } = afterRepair ?? {};
  const outcome = { counts: census.counts, blockedBy: why.blockedBy, together, roomUpTo };
  return { why, ...verdictAfter(hypothesis, outcome), census };
}

/** Returns the origin of the Regions. For a failure, a partial dump is not representative, so Regions are generated. */
function originOf({ today: { regions }, domains }: Hypothesis): RegionOrigin {
  if (regions?.isWhole === true) return 'whole';
  return regions === undefined || domains.length > 0 ? 'made' : 'listed';
}

/**
 * Returns the state after the repair. Returns undefined if there is no repair, because no store fails or PD cannot
 * schedule.
 */
function aftermathIfRepaired(hypothesis: Hypothesis): Aftermath | undefined {
  const { isHalted, isPdLost } = hypothesis.circumstances;
  if (hypothesis.failedStoreIds.size === 0 || isHalted || isPdLost === true) return undefined;
  return aftermathOf(
    hypothesis.today,
    hypothesis.layout,
    hypothesis.failedStoreIds,
    hypothesis.circumstances,
  );
}

function censusNow(
  hypothesis: Hypothesis,
  origin: RegionOrigin,
  index: RegionIndex | undefined,
): RegionCensus {
  const { described, circumstances } = hypothesis;
  const weight = origin === 'made' ? hypothesis.layout.weight : 1;
  // The index already has the dump's Regions, which are slow to read again.
  const regions = index && origin !== 'made' ? index.regions : regionsNow(hypothesis, origin);
  return censusOf(regionsWithNeeds(described.view, regions, circumstances), weight);
}

/**
 * Corrects the census of a cluster that already has an outage. A generated sample is too coarse for counting the
 * Regions without a quorum, so their share is taken from the `survive` command.
 */
function withOutageShare(
  { outage, failedStoreIds }: Hypothesis,
  origin: RegionOrigin,
  census: RegionCensus,
): RegionCensus {
  const { counts, stuck } = census;
  // `stuck` groups the Regions by the reason why PD cannot repair them (`want.reason`).
  const leaderless = stuck.find(({ want }) => want.reason === 'no-leader');
  if (origin !== 'made' || failedStoreIds.size > 0 || outage === undefined || leaderless === undefined)
    return census;
  const targetCount = Math.max(1, Math.round(outage.unavailable * counts.count));
  const addedStuckCount = Math.min(targetCount - leaderless.regions, counts.well + counts.helped);
  const well = Math.max(0, counts.well - addedStuckCount);
  return {
    ...census,
    counts: {
      ...counts,
      well,
      helped: counts.count - well - counts.stuck - addedStuckCount,
      stuck: counts.stuck + addedStuckCount,
    },
    stuck: stuck.map((group) =>
      group === leaderless ? { ...group, regions: group.regions + addedStuckCount } : group,
    ),
  };
}

/** Yields the Regions as they are after the failure, before PD has repaired any. */
function* regionsNow(hypothesis: Hypothesis, origin: RegionOrigin): Generator<Region, void, undefined> {
  const { today: described, failedStoreIds } = hypothesis;
  if (origin !== 'made') {
    for (const region of described.regions?.all() ?? []) yield hypothesis.regionAfterFailure(region);
    return;
  }
  // Generated Regions do not know which stores are down, so take that from the dump. An Offline store may be down too.
  const { nowMs, config } = described.view;
  const down = described.stores.flatMap(({ state, store }) => {
    const isOfflineAndDown = state === 'Offline' && downTimeMs(store, nowMs) > config.schedule.maxStoreDownMs;
    return state === 'Down' || isOfflineAndDown ? [store.id] : [];
  });
  const silent = new Set([...failedStoreIds, ...down]);
  for (const region of sampledRegions(hypothesis)) yield hypothesis.regionAfterFailure(region, silent);
}

/**
 * Returns the generated Regions. They follow the counts only of a whole list of stores. So a Region on a single store
 * that PD has emptied is replaced by one that lies elsewhere.
 */
function sampledRegions({ today: described, layout: { regions } }: Hypothesis): readonly Region[] {
  if (described.dumps.includes('store')) return regions;
  const emptied = described.stores.flatMap((one) => (isCountedEmpty(described, one) ? one.store.id : []));
  if (emptied.length === 0) return regions;
  const elsewhere = regions.filter(({ peers }) => peers.every(({ storeId }) => !emptied.includes(storeId)));
  return regions.map((region, index) => elsewhere[index % elsewhere.length] ?? region);
}

/**
 * Returns the census with the dump's Region ids in its examples. The sample takes evenly spaced Regions of the dump, so
 * the id of a sampled Region gives its position in the dump. A Region that is not from the dump gets the id 0.
 */
function withDumpedExampleIds(
  { today: { regions }, layout }: Hypothesis,
  census: RegionCensus,
): RegionCensus {
  const idOf = ({ id, startKey }: Region): number => {
    if (regions === undefined || !layout.isDumped) return 0;
    const dumpedRegion = regions.at(Math.floor(((id - 0.5) * regions.count) / layout.regions.length));
    return dumpedRegion?.startKey === startKey ? dumpedRegion.id : 0;
  };
  const stuck = census.stuck.map((group) => {
    return { ...group, example: { ...group.example, id: idOf(group.example) } };
  });
  return { ...census, stuck };
}
