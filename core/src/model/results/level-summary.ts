import type { FailureResult, LevelResult } from './results';
import { type FailureState, failureState, failureStates } from './state';

/** The worst of several failures. */
export interface WorstFailure {
  readonly state: FailureState;
  /** One of the failures with the worst state. */
  readonly example: FailureResult;
  /** `count` is the number of failures, and `bad` the number that overload or interrupt the service. */
  readonly count: number;
  readonly bad: number;
}

export interface LevelSummary extends Pick<LevelResult, 'level' | 'ofPods'> {
  readonly count: number;
  /** The worst loss of one domain, and of two. Undefined if the level has no such failure. */
  readonly one: WorstFailure | undefined;
  readonly two: WorstFailure | undefined;
}

/** Returns the worst effect of losing any one, and any two, domains of a level. */
export function levelSummary({ failures, ...level }: LevelResult): LevelSummary {
  return {
    ...level,
    one: worst(failures.filter(({ domains }) => domains.length === 1)),
    two: worst(failures.filter(({ domains }) => domains.length === 2)),
  };
}

function worst(failures: readonly FailureResult[]): WorstFailure | undefined {
  let found: FailureResult | undefined;
  let count = 0;
  let bad = 0;
  for (const failure of failures) {
    count += failure.count;
    if (rank(failure) > rankOf('unknown')) bad += failure.count;
    if (found === undefined || compare(failure, found) > 0) found = failure;
  }
  return found && { state: failureState(found), example: found, count, bad };
}

function compare(a: FailureResult, b: FailureResult): number {
  return rank(a) - rank(b) || a.lost - b.lost || a.unavailable - b.unavailable;
}

function rank(failure: FailureResult): number {
  return rankOf(failureState(failure));
}

function rankOf(state: FailureState): number {
  return failureStates.indexOf(state);
}
