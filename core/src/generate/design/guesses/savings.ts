/**
 * Finds the measurement that saves most, by searching for the recommended design again with one guess fixed at its
 * middle value.
 */

import { cents } from '../../../answers/size/bill';
import { missesFor } from '../../../answers/size/futures';
import { formatIn, tr } from '../../../base/messages/message';
import type { Steps } from '../../../base/steps';
import { printShare } from '../../../base/units/print';
import { usualSampling } from '../../../engines/formula/sampling';
import { type Guess, recommendedShare } from '../../../model/results/design-result';
import { demandOf } from '../../../model/sizing/demand';
import type { Found } from '../attempt';
import { machineCost } from '../candidate';
import { Proposer } from '../proposer';
import { wantedGrade } from '../recommend/grades';
import { withOdds } from '../recommend/recommend';
import { Room } from '../recommend/room';
import type { Wish } from '../wish';
import type { WeighedGuess } from './guesses';

const saves = tr('{sentence} Measure it, and pay up to {share} less.');

/** The smallest saving that is worth a measurement, as a fraction of the bill. */
const savingLeast = 0.05;

/** Each try costs a search, so only the guesses that use the most spare capacity are tried. */
const triesMost = 3;

/** Returns the guesses. Those whose measurement would make the `best` design cheaper come first, largest saving first. */
export function* withSavings(
  wish: Wish,
  cheapest: Found,
  best: Found,
  weighed: readonly WeighedGuess[],
): Steps<Guess[]> {
  const guesses = weighed.map(({ guess }) => guess);
  const { costPerMonth } = best.design;
  const least = savingLeast * costPerMonth;
  if (costPerMonth - cheapest.design.costPerMonth <= least) return guesses;
  const open = weighed
    .filter(({ names, room }) => names.length > 0 && room > least / 2)
    .sort((a, b) => b.room - a.room);
  for (const { guess, names } of open.slice(0, triesMost)) {
    const saved = yield* savingOf(wish, cheapest, best, names);
    if (saved <= least) continue;
    const share = printShare(Math.round((100 * saved) / costPerMonth) / 100);
    const sentence = formatIn(wish.options.language)(saves, { sentence: guess.sentence, share });
    guesses[guesses.indexOf(guess)] = { ...guess, savesPerMonth: cents(saved), sentence };
  }
  return guesses.sort((a, b) => (b.savesPerMonth ?? 0) - (a.savesPerMonth ?? 0));
}

/**
 * Returns how much less the machines cost if `names` are certain. The middle estimates and the rest of the bill do
 * not change.
 */
function* savingOf(
  wish: Wish,
  cheapest: Found,
  { candidate }: Found,
  names: readonly string[],
): Steps<number> {
  // A design for a latency target needs idle CPUs, which no measurement can save.
  if (candidate === undefined || wish.plan.objectives.p99 !== undefined) return 0;
  const { subject } = cheapest.cluster.demand;
  const sampling = { ...usualSampling, pinned: new Set(names) };
  const demand = demandOf(subject, subject.profile, sampling);
  const room = new Room(demand, wish.options.horizon);
  const odds = { room, misses: missesFor(recommendedShare) };
  const { nodes: _, ...arrangement } = candidate;
  const other = yield* new Proposer(
    withOdds({ ...wish, grade: wantedGrade(wish) }, odds),
    arrangement,
  ).cheapest(0);
  return other === undefined ? 0 : machineCost(wish, candidate) - machineCost(wish, other);
}
