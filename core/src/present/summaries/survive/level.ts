/** Defines a level of failures, as the table and the statements of `survive` read it. */

import type { WorstFailure } from '../../../model/results/level-summary';
import type { FailureResult } from '../../../model/results/results';

/**
 * The failures of one level across all data classes. `one` is the worst loss of a single domain, and `two` is the worst
 * loss of two domains.
 */
export interface LevelFailures<Failure = FailureResult> {
  readonly name: string;
  readonly failures: readonly Failure[];
  readonly one: WorstFailure<Failure> | undefined;
  readonly two: WorstFailure<Failure> | undefined;
}
