/** Computes what the result says about a design that the search has found: its figures, its verdict and its notes. */

import { applicationWaitsOf } from '../../answers/network/application-waits';
import { firstShortageOf, futureCount, holdingShareOf, shortagesOf } from '../../answers/size/futures';
import { sizeAssumptions } from '../../answers/size/size';
import { lazyFields, withFields } from '../../base/collections/lazy-fields';
import { type Message, message, render, tr } from '../../base/messages/message';
import { rendered } from '../../base/messages/rendered';
import type { Steps } from '../../base/steps';
import { durationsOf } from '../../model/capacity/durations';
import { hotDataInputs } from '../../model/capacity/hot-data';
import type { Description } from '../../model/description/describe';
import type { Design } from '../../model/results/design-result';
import { type DesignResult, printLikelihood, recommendedShare } from '../../model/results/design-result';
import type { Yearly } from '../../model/results/results';
import { sources } from '../../model/sizing/assumptions';
import { givenValue } from '../../model/sizing/given';
import { isDisaggregated } from '../../model/sizing/subject';
import type { DesignSearch, FoundDesign } from './attempt';
import { billAssumptions } from './bill/assumptions';
import { firstLoadOf } from './bill/first-load';
import { purchasesOf } from './bill/purchases';
import { costPoints } from './catalogue';
import { designOutcome, isAboutRegionLimit, isUnusedKey, risksOf } from './outcome';
import { disksOf, repairOf } from './recommend/disks';
import { gradeProblemsOf } from './recommend/grades';
import { yearOf } from './recommend/replica-years';
import { designRemarks, type Options } from './remarks/remarks';
import type { Wish } from './wish';
import { type SimulatedWorstFailure, simulatingWorst } from './worst-failure';

const messages = {
  futures: tr(
    'The probability that a design lasts comes from {count} samples of the ranges in the plan file and in the sizing formulas. A recommended design needs {share} at the assumed cost of a query.',
  ),
};

export type DesignJudgement = Omit<ReturnType<typeof designRemarks>, 'reason'> &
  Pick<DesignResult, 'outcome' | 'assumptions'>;

/** Returns the verdict on one design, with its remarks and assumptions. */
export function* judgementOf(
  wish: Wish,
  found: FoundDesign,
  recommended: FoundDesign,
  options: Options = {},
): Steps<DesignJudgement> {
  const { language, horizon } = wish.options;
  const renderText = (one: Message) => render(one, language);
  const { design, described, findings } = found;
  const outcome = designOutcome(
    wish,
    found,
    (yield* simulatingWorst(described, wish)).problem,
    found === recommended,
  );
  const { reason, ...remarks } = designRemarks(wish, found, outcome, options, found === recommended);
  return {
    outcome: { ...outcome, reason },
    ...remarks,
    assumptions: [
      ...billAssumptions(found).map(renderText),
      ...new Set(sizeAssumptions(described, horizon).map(renderText)),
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

/** Returns the figures of one design. For a first screen, most are computed only if they are read. */
export function* designOf(
  name: Design['name'],
  { wish, search }: { readonly wish: Wish; readonly search: DesignSearch },
  found: FoundDesign,
): Steps<Design> {
  const { language, horizon, isBrief } = wish.options;
  const { design, described } = found;
  const worst: SimulatedWorstFailure = isBrief
    ? { simulated: null }
    : yield* simulatingWorst(described, wish);
  const yearly = isBrief ? undefined : yield* yearOf(found);
  const purchases = isBrief ? [] : yield* purchasesOf(wish, found, search);
  const known = {
    name,
    ...design,
    ...applicationWaitsOf(described, language),
    simulated: worst.simulated,
    ...(yearly && { yearly: rendered<Yearly>(yearly, language) }),
    isForProduction: gradeProblemsOf(wish, found).length === 0,
    ...disksOf(described),
    ...(!isBrief && (yield* firstLoadOf(wish, found, purchases))),
    ...repairOf(found),
    ...computeCacheOf(described, horizon),
  };
  const costly = lazyFields({
    holds: () => holdingShareOf(described, horizon),
    holdsAtAssumedCost: () => holdingShareOf(described, horizon, 'assumed'),
    shortages: () => shortagesOf(described, horizon),
    risks: () => {
      const risks = [...(worst.problem ? [worst.problem] : []), ...risksOf(wish, found)];
      return [...new Set(risks.map((risk) => render(risk, language)))];
    },
    runsOut: () => firstShortageOf(described, horizon),
    durations: () => durationsOf(described, horizon),
  });
  return isBrief ? withFields({ ...known, purchases }, costly) : { ...known, ...costly, purchases };
}

/** Returns how much of TiFlash's data in S3 the Compute Nodes can cache in month `horizon`, by the middle estimates. */
function computeCacheOf(described: Description, horizon: number): Pick<Design, 'computeCache'> {
  const { subject, sheet, growing } = described.demand;
  if (!isDisaggregated(subject.cluster)) return {};
  // The formulas use today's data size, so growth is modelled by shrinking the caches in proportion.
  const scaledCacheBytes = (sheet.value('compute_caches')?.mid ?? 0) / growing.data(horizon, 'mid');
  const horizonSheet = sheet.with([
    ...hotDataInputs(described),
    ['compute_caches', givenValue(scaledCacheBytes, sources.atHorizon)],
  ]);
  const share = horizonSheet.value('tiflash_cache_share')?.mid;
  const hotShare = horizonSheet.value('tiflash_hot_cache_share')?.mid ?? null;
  return share === undefined ? {} : { computeCache: { share, hotShare } };
}
