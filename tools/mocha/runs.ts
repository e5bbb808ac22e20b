/**
 * The share of their cases that properties try. `npm test` and `.ci/run` take a tenth, `npm run test:all` and
 * `.ci/run --deep` all of them, and `PROPERTY_FACTOR=50 npx mocha FILE` fifty times as many.
 */
const factor = Number(process.env.PROPERTY_FACTOR) > 0 ? Number(process.env.PROPERTY_FACTOR) : 0.1;

/** True in a full run. Let it decide which tests and inputs there are, and never what a test asserts. */
export const isExhaustive = factor >= 1;

/** Declares a test that only a full run has. */
export function fullRunIt(title: string, body: Mocha.Func): Mocha.Test | undefined {
  return isExhaustive ? it(title, body) : undefined;
}

/** How often a property with `count` cases is tried. A costly property names fewer cases for the usual run. */
export function runs(count: number, usualCount = count * factor): { readonly numRuns: number } {
  return { numRuns: Math.max(1, Math.round(isExhaustive ? count * factor : usualCount)) };
}

interface PartOptions<Row> {
  /** The index of an outer loop, so that each of its passes takes other rows. */
  readonly turn?: number;
  /** Returns true for the rows that always run, such as those of fixed bugs. */
  readonly keeps?: (row: Row) => boolean;
}

/** Returns all rows in a full run, and otherwise one row in every `step`. The part depends only on the order of the rows. */
export function partOf<Row>(
  rows: Iterable<Row>,
  step: number,
  { turn = 0, keeps }: PartOptions<Row> = {},
): Row[] {
  const all = [...rows];
  const first = turn % Math.min(step, all.length);
  return all.filter((row, at) => isExhaustive || at % step === first || keeps?.(row));
}
