// What can become of a planted bug, and how the outcomes are counted.

/** The outcomes, from the one that says most to the one that says least. */
const outcomes = ['caught', 'endless', 'capped', 'survived', 'unreached'];

export const isCaught = ({ outcome }) => outcome === 'caught' || outcome === 'endless';

/** Returns the result that counts, if two kinds of test have tried one bug. It survives only if none was stopped early. */
export function decisive(one, other) {
  return outcomes.indexOf(one.outcome) < outcomes.indexOf(other.outcome) ? one : other;
}

/** Returns how often each outcome occurred in each area. */
export function countsByArea(results) {
  const table = {};
  for (const { area, outcome } of results) {
    table[area] ??= Object.fromEntries(outcomes.map((name) => [name, 0]));
    table[area][outcome] += 1;
  }
  return table;
}

/** Returns the score as a sentence. A capped bug is neither caught nor missed, because some of its tests did not run. */
export function scoreOf(results) {
  const capped = results.filter(({ outcome }) => outcome === 'capped').length;
  const score = `The tests caught ${results.filter(isCaught).length} of ${results.length - capped} bugs.`;
  return capped === 0 ? score : `${score} For ${capped} more, they hit the time cap: raise --cap to decide.`;
}
