/**
 * Finds the measurements that would make the recommended design cheaper. An uncertain input is called a guess, and the
 * recommended design has spare capacity for each guess. To find what a measurement saves, the search for machines runs
 * again with that guess fixed at its middle value.
 */

import { allowedMisses } from '../../../answers/size/futures';
import { cents } from '../../../answers/size/prices/bill';
import type { Steps } from '../../../base/steps';
import { printShare } from '../../../base/units/print';
import { defaultSampling } from '../../../engines/formula/sampling';
import { type DesignGuess, recommendedShare } from '../../../model/results/design-result';
import { demandOf } from '../../../model/sizing/demand';
import type { FoundDesign } from '../attempt';
import { machineCost } from '../candidate';
import { DesignProposer } from '../proposer';
import { FutureLoads } from '../recommend/future-loads';
import { wantedGrade } from '../recommend/grades';
import { withOdds } from '../recommend/recommend';
import type { Wish } from '../wish';
import type { WeighedGuess } from './guesses';

/** The smallest saving that is worth a measurement, as a fraction of the bill. */
const minSavingShare = 0.05;

/**
 * The number of guesses that are tried. Each try costs a search, so only the guesses that use the most spare capacity
 * are tried.
 */
const maxTries = 3;

/**
 * Returns the guesses, with a saving added to those whose measurement would make the recommended design cheaper. The
 * guesses with a saving come first, in descending order of the saving.
 */
export function* withSavings(
  wish: Wish,
  cheapest: FoundDesign,
  recommended: FoundDesign,
  weighed: readonly WeighedGuess[],
): Steps<DesignGuess[]> {
  const guesses = weighed.map(({ guess }) => guess);
  const { costPerMonth } = recommended.design;
  const minSaving = minSavingShare * costPerMonth;
  // No measurement can save more than the difference to the cheapest design.
  if (costPerMonth - cheapest.design.costPerMonth <= minSaving) return guesses;
  // `names` are the formulas or inputs that a measurement would make certain. `usedSpareCost` is the monthly cost of
  // the spare capacity that the guess would use up at its high end.
  const measurable = weighed
    .filter(
      ({ guess, names, usedSpareCost }) =>
        !guess.hasNoMargin && names.length > 0 && usedSpareCost > minSaving / 2,
    )
    .sort((a, b) => b.usedSpareCost - a.usedSpareCost);
  for (const { guess, names, sentenceWithSaving } of measurable.slice(0, maxTries)) {
    const saved = yield* savingOf(wish, cheapest, recommended, names);
    if (saved <= minSaving) continue;
    const share = printShare(Math.round((100 * saved) / costPerMonth) / 100);
    const sentence = sentenceWithSaving(share);
    guesses[guesses.indexOf(guess)] = { ...guess, savesPerMonth: cents(saved), sentence };
  }
  return guesses.sort((a, b) => (b.savesPerMonth ?? 0) - (a.savesPerMonth ?? 0));
}

/**
 * Returns how much less the machines cost if the formulas or inputs in `names` are certain. The middle estimates and
 * the rest of the bill do not change.
 */
function* savingOf(
  wish: Wish,
  cheapest: FoundDesign,
  { candidate }: FoundDesign,
  names: readonly string[],
): Steps<number> {
  // The search needs `candidate`, the chosen layout and machines, which only the design of a new cluster has. With a
  // latency target nothing is saved either, because the CPUs must stay partly idle whatever is measured.
  if (candidate === undefined || candidate.isAllShared || wish.plan.objectives.p99 !== undefined) return 0;
  const { subject } = cheapest.described.demand;
  const sampling = { ...defaultSampling, pinned: new Set(names) };
  const demand = demandOf(subject, subject.profile, sampling);
  const futureLoads = new FutureLoads(demand, wish.options.horizon, wish.costs);
  // `misses` is the number of futures in which a recommended design may be too small.
  const odds = { futureLoads, misses: allowedMisses(recommendedShare) };
  // Keep the candidate's arrangement, and choose its machines again.
  const { nodes: _, ...arrangement } = candidate;
  // `cheapest(0)` searches with the full limit on CPU use. Only a latency target would need a lower limit.
  const candidateIfMeasured = yield* new DesignProposer(
    withOdds({ ...wish, grade: wantedGrade(wish) }, odds),
    arrangement,
  ).cheapest(0);
  return candidateIfMeasured === undefined
    ? 0
    : machineCost(wish, candidate) - machineCost(wish, candidateIfMeasured);
}
