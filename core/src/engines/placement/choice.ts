/**
 * Makes PD's random choices (hash map order, random draws) explicit: a `Choose` function picks among equally valid
 * options. A seeded function makes a run repeatable, and `everyOutcome` lists everything that PD could do.
 */

/** Picks one element of a list. Returns undefined for an empty list. */
export type Choose = <T>(equals: readonly T[]) => T | undefined;

export const takeFirst: Choose = (equals) => equals[0];

/** The limit on enumerated outcomes. No decision about a single Region has this many. */
const maxOutcomes = 10_000;

/** Returns the outcomes of all combinations of choices, in list order. Calls `run` once for each combination. */
export function everyOutcome<T>(run: (choose: Choose) => T): readonly T[] {
  return [...outcomesOf(run)];
}

/** Yields the outcomes of `everyOutcome` lazily. Options with a higher `rank` come first, which speeds up a search. */
export function* outcomesOf<T>(
  run: (choose: Choose) => T,
  rank?: (option: unknown) => number,
): Generator<T, void, undefined> {
  let path: readonly number[] | undefined = [];
  for (let count = 0; path !== undefined && count < maxOutcomes; count++) {
    const taken: { readonly at: number; readonly of: number }[] = [];
    const planned: readonly number[] = path;
    yield run((equals) => {
      const at = planned[taken.length] ?? 0;
      taken.push({ at, of: equals.length });
      if (rank === undefined) return equals[at];
      const ranked = equals.map((option) => ({ option, rank: rank(option) }));
      return ranked.sort((a, b) => b.rank - a.rank)[at]?.option;
    });
    path = nextPath(taken);
  }
}

/** Returns the next combination, by advancing the last choice that has an untried option. Undefined at the end. */
function nextPath(
  taken: readonly { readonly at: number; readonly of: number }[],
): readonly number[] | undefined {
  const last = taken.findLastIndex(({ at, of }) => at + 1 < of);
  if (last < 0) return undefined;
  return taken.slice(0, last + 1).map(({ at }, index) => (index === last ? at + 1 : at));
}
