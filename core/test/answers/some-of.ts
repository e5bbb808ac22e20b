import { runs } from '../../../tools/mocha/runs';

/** Returns `usualCount` evenly spaced rows of a generated sweep. A deep run gets all of them. */
export function someOf<Row>(rows: readonly Row[], usualCount: number): Row[] {
  const { numRuns } = runs(rows.length, usualCount);
  return rows.filter((_, at) => (at * numRuns) % rows.length < numRuns);
}
