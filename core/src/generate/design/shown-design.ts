/** Computes what the result says about a design that the search has found: its figures, its verdict and its notes. */

import { speedNotes } from '../../answers/conditions/disk-speed';
import { applicationWaitsOf } from '../../answers/network/application-waits';
import { firstShortageOf, futureCount, holdingShareOf, shortagesOf } from '../../answers/size/futures';
import { sizeAssumptions } from '../../answers/size/size';
import { detailsAmong, type Message, message, render, tr } from '../../base/messages/message';
import { rendered } from '../../base/messages/rendered';
import type { Steps } from '../../base/steps';
import { durationsOf } from '../../model/capacity/durations';
import { hotDataInputs } from '../../model/capacity/hot-data';
import type { Description } from '../../model/description/describe';
import type { Design } from '../../model/results/design-result';
import { type DesignResult, printLikelihood, recommendedShare } from '../../model/results/design-result';
import type { Yearly } from '../../model/results/results';
import { sources } from '../../model/sizing/assumptions';
import { scaledSizeNotes } from '../../model/sizing/data-unit';
import { givenValue } from '../../model/sizing/given';
import { isDisaggregated } from '../../model/sizing/subject';
import type { FoundDesign, Search } from './attempt';
import { billAssumptions, trafficNotes } from './bill/assumptions';
import { closeReadsNotes } from './bill/close-reads';
import { firstLoadOf } from './bill/first-load';
import { purchasesOf } from './bill/purchases';
import { costPoints, relativeCostsNote } from './catalogue';
import { leaderNotes } from './leaders';
import { designOutcome, doubtsOf, isAboutRegionLimit, risksOf } from './outcome';
import { catalogueNotes } from './price-notes';
import { disksOf, repairOf } from './recommend/disks';
import { gradeProblemsOf } from './recommend/grades';
import { moreMemoryAdvice } from './recommend/more-memory';
import { yearOf } from './recommend/replica-years';
import { linkNotes } from './sites/links';
import type { Wish } from './wish';
import { simulatingWorst } from './worst-failure';

const messages = {
  futures: tr(
    'The probability that a design lasts comes from {count} samples of the ranges in the plan file and in the sizing formulas. The recommended design reaches at least {share}.',
  ),
};

/** Returns the verdict on one design, with its notes and assumptions. */
export function* judgementOf(
  wish: Wish,
  found: FoundDesign,
): Steps<Omit<NonNullable<DesignResult['written']>, 'name'>> {
  const { language, horizon, onlyCheapest } = wish.options;
  const renderText = (one: Message) => render(one, language);
  const { design, cluster, findings } = found;
  // This finding reports a key of the plan that has no effect.
  const isUnusedKey = ({ code }: (typeof findings)[number]) => code === 'plan/idle-key';
  const doubts = [...(onlyCheapest ? [] : risksOf(wish, found)), ...doubtsOf(found)];
  return {
    outcome: designOutcome(wish, found, (yield* simulatingWorst(cluster, wish)).problem),
    doubts: [...new Set(doubts.map(renderText))],
    details: detailsAmong([...doubts, ...found.notes], language),
    notes: [
      ...new Set(
        [
          ...doubts,
          ...scaledSizeNotes(cluster.demand),
          ...moreMemoryAdvice(found, horizon),
          ...(design.costUnit === 'relative' ? [message(relativeCostsNote)] : []),
          ...trafficNotes(wish, found, horizon),
          ...speedNotes(cluster, horizon),
          ...found.notes,
          ...leaderNotes(design, cluster),
          ...linkNotes(wish.plan, cluster),
          ...closeReadsNotes(wish, found),
          ...catalogueNotes(wish, design),
          ...findings.filter(isUnusedKey).map((finding) => finding.message),
        ].map(renderText),
      ),
    ],
    assumptions: [
      ...billAssumptions(found).map(renderText),
      ...new Set(sizeAssumptions(cluster, horizon).map(renderText)),
      ...(design.costUnit === 'relative' ? [renderText(message(costPoints))] : []),
      renderText(message(messages.futures, { count: futureCount, share: printLikelihood(recommendedShare) })),
      ...new Set(
        findings
          .filter((one) => !isUnusedKey(one) && !isAboutRegionLimit(one))
          .map((finding) => renderText(finding.message)),
      ),
    ],
  };
}

/** Returns the figures of one design. `recommended` is always shown in full, so it is always simulated. */
export function* designOf(
  name: Design['name'],
  { wish, search }: { readonly wish: Wish; readonly search: Search },
  found: FoundDesign,
  recommended: FoundDesign,
): Steps<Design> {
  const { language, horizon, isBrief, written } = wish.options;
  const { design, cluster } = found;
  const isSimulated = !isBrief || found === recommended || name === written;
  const worst = isSimulated ? yield* simulatingWorst(cluster, wish) : { simulated: null };
  const risks = [...(worst.problem ? [worst.problem] : []), ...risksOf(wish, found)];
  const yearly = yield* yearOf(found);
  const purchases = yield* purchasesOf(wish, found, search);
  return {
    name,
    ...design,
    ...applicationWaitsOf(cluster, language),
    simulated: worst.simulated,
    holds: holdingShareOf(cluster, horizon),
    holdsAtAssumedCost: holdingShareOf(cluster, horizon, 'assumed'),
    ...(yearly && { yearly: rendered<Yearly>(yearly, language) }),
    shortages: shortagesOf(cluster, horizon),
    isForProduction: gradeProblemsOf(wish, found).length === 0,
    risks: [...new Set(risks.map((risk) => render(risk, language)))],
    runsOut: firstShortageOf(cluster, horizon),
    ...disksOf(cluster),
    ...(isSimulated && (yield* firstLoadOf(wish, found, purchases))),
    ...repairOf(found),
    purchases,
    ...computeCacheOf(cluster, horizon),
    durations: durationsOf(cluster, horizon),
  };
}

/** Returns how much of TiFlash's data in S3 the Compute Nodes can cache in month `horizon`, by the middle estimates. */
function computeCacheOf(cluster: Description, horizon: number): Pick<Design, 'computeCache'> {
  const { subject, sheet, growing } = cluster.demand;
  if (!isDisaggregated(subject.cluster)) return {};
  // The formulas use today's data size, so growth is modelled by shrinking the caches in proportion.
  const scaledCacheBytes = (sheet.value('compute_caches')?.mid ?? 0) / growing.data(horizon, 'mid');
  const horizonSheet = sheet.with([
    ...hotDataInputs(cluster),
    ['compute_caches', givenValue(scaledCacheBytes, sources.atHorizon)],
  ]);
  const share = horizonSheet.value('tiflash_cache_share')?.mid;
  const hotShare = horizonSheet.value('tiflash_hot_cache_share')?.mid ?? null;
  return share === undefined ? {} : { computeCache: { share, hotShare } };
}
