/**
 * Makes PD's random choices (hash map order, random draws) explicit: a `Choose` function picks among equally valid
 * options. A seeded function makes a run repeatable, and `everyOutcome` lists everything that PD could do.
 */

/** Picks one element of a list. Returns undefined for an empty list. */
export type Choose = <T>(options: readonly T[]) => T | undefined;

export const takeFirst: Choose = (options) => options[0];

/** The limit on enumerated outcomes. No decision about a single Region has this many. */
const maxOutcomes = 10_000;

interface MadeChoice {
  readonly optionIndex: number;
  readonly optionCount: number;
}

/**
 * Calls `run` once for each combination of the choices that it makes, and returns all results. Earlier options are
 * tried first.
 */
export function everyOutcome<T>(run: (choose: Choose) => T): readonly T[] {
  return [...outcomesOf(run)];
}

/**
 * Yields the outcomes of `everyOutcome` lazily. Options with a higher `rank` are tried first, so a caller that looks
 * for a particular outcome can stop early.
 */
export function* outcomesOf<T>(
  run: (choose: Choose) => T,
  rank?: (option: unknown) => number,
): Generator<T, void, undefined> {
  // A path holds the index of the option to take at each choice. Choices past its end take the first option.
  let path: readonly number[] | undefined = [];
  for (let count = 0; path !== undefined && count < maxOutcomes; count++) {
    const madeChoices: MadeChoice[] = [];
    const currentPath: readonly number[] = path;
    yield run((options) => {
      const optionIndex = currentPath[madeChoices.length] ?? 0;
      madeChoices.push({ optionIndex, optionCount: options.length });
      if (rank === undefined) return options[optionIndex];
      const ranked = options.map((option) => ({ option, rank: rank(option) }));
      return ranked.sort((a, b) => b.rank - a.rank)[optionIndex]?.option;
    });
    path = nextPath(madeChoices);
  }
}

/** Returns the next path, by advancing the last choice that has an untried option. Returns undefined at the end. */
function nextPath(madeChoices: readonly MadeChoice[]): readonly number[] | undefined {
  const last = madeChoices.findLastIndex(({ optionIndex, optionCount }) => optionIndex + 1 < optionCount);
  if (last < 0) return undefined;
  return madeChoices
    .slice(0, last + 1)
    .map(({ optionIndex }, index) => (index === last ? optionIndex + 1 : optionIndex));
}
