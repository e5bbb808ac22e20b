/**
 * Answers `why` for a whole cluster: what PD does for its Regions now, or has done long after a supposed failure. The
 * census counts each Region as `well` (healthy), `helped` (PD repairs it) or `stuck` (PD cannot repair it).
 */

import type { Region } from '../../engines/placement/model/region';
import type { RegionIndex } from '../../engines/placement/schedulers/region-index';
import { downTimeMs } from '../../engines/placement/store/state';
import { type Census, censusOf, judged } from '../diagnosis/census';
import { Explainer } from '../diagnosis/explainer';
import { type Origin, type OverallAnswer, whyOverall } from '../diagnosis/overall';
import { type Aftermath, aftermathOf } from './aftermath';
import type { Supposed } from './supposed';
import { verdictAfter } from './verdict';

export function answerOverall(
  supposed: Supposed,
  explainer: Explainer,
  index: RegionIndex | undefined,
): OverallAnswer & { readonly census: Census } {
  const { domains, circumstances } = supposed;
  const origin = originOf(supposed);
  const after = aftermath(supposed);
  const found = after?.census ?? withOutageShare(supposed, origin, censusNow(supposed, origin));
  // Simulated Regions are numbered from 1, so map their ids back to those of the dump. Regions that are read directly
  // keep their ids.
  const isNumbered = after !== undefined || origin === 'made';
  const census = isNumbered ? withExamples(supposed, found) : found;
  const later = after === undefined ? explainer : new Explainer(after.cluster);
  const { why, ...verdict } = whyOverall({ explainer, later, census, origin, circumstances, index });
  if (domains.length === 0) return { why, ...verdict, census };
  const { together = 0, roomUpTo } = after ?? {};
  const outcome = { counts: census.counts, blockedBy: why.blockedBy, together, roomUpTo };
  return { why, ...verdictAfter(supposed, outcome), census };
}

/** Returns the source of the Regions. For a failure, a partial dump is not representative, so Regions are generated. */
function originOf({ whole: { regions }, domains }: Supposed): Origin {
  if (regions?.isWhole === true) return 'whole';
  return regions === undefined || domains.length > 0 ? 'made' : 'listed';
}

/** Returns the state after the repair. Undefined if no store fails or PD cannot schedule, so that no Region moves. */
function aftermath(supposed: Supposed): Aftermath | undefined {
  const { isHalted, isPdLost } = supposed.circumstances;
  if (supposed.failed.size === 0 || isHalted || isPdLost === true) return undefined;
  return aftermathOf(supposed.whole, supposed.layout, supposed.failed, supposed.circumstances);
}

function censusNow(supposed: Supposed, origin: Origin): Census {
  const { cluster, circumstances } = supposed;
  const weight = origin === 'made' ? supposed.layout.weight : 1;
  return censusOf(judged(cluster.view, regionsNow(supposed, origin), circumstances), weight);
}

/**
 * Scales the count of Regions without a quorum to the fraction that `survive` reports for an outage that exists
 * already. The sample of generated Regions is too coarse to give that fraction.
 */
function withOutageShare({ outage, failed }: Supposed, origin: Origin, census: Census): Census {
  const { counts, stuck } = census;
  const leaderless = stuck.find(({ want }) => want.reason === 'no-leader');
  if (origin !== 'made' || failed.size > 0 || outage === undefined || leaderless === undefined) return census;
  const wanted = Math.max(1, Math.round(outage.unavailable * counts.count));
  const more = Math.min(wanted - leaderless.regions, counts.well + counts.helped);
  const well = Math.max(0, counts.well - more);
  return {
    ...census,
    counts: {
      ...counts,
      well,
      helped: counts.count - well - counts.stuck - more,
      stuck: counts.stuck + more,
    },
    stuck: stuck.map((group) => (group === leaderless ? { ...group, regions: group.regions + more } : group)),
  };
}

function* regionsNow(supposed: Supposed, origin: Origin): Generator<Region, void, undefined> {
  const { whole, failed } = supposed;
  if (origin !== 'made') {
    for (const region of whole.regions?.all() ?? []) yield supposed.after(region);
    return;
  }
  // Mark the generated peers as down on the stores that a dump shows as down. An Offline store may be down too.
  const { nowMs, config } = whole.view;
  const down = whole.stores.flatMap(({ state, store }) => {
    const isLost = state === 'Offline' && downTimeMs(store, nowMs) > config.schedule.maxStoreDownMs;
    return state === 'Down' || isLost ? [store.id] : [];
  });
  const silent = new Set([...failed, ...down]);
  for (const region of supposed.layout.regions) yield supposed.after(region, silent);
}

/** Returns the census with the dump's Region ids in its examples. A Region that is not from the dump has the id 0. */
function withExamples({ whole: { regions }, layout }: Supposed, census: Census): Census {
  const idOf = ({ id, startKey }: Region): number => {
    if (regions === undefined || !layout.isDumped) return 0;
    const found = regions.at(Math.floor(((id - 0.5) * regions.count) / layout.regions.length));
    return found?.startKey === startKey ? found.id : 0;
  };
  const stuck = census.stuck.map((group) => {
    return { ...group, example: { ...group.example, id: idOf(group.example) } };
  });
  return { ...census, stuck };
}
