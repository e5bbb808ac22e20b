import type { Operator } from '../model/operator';
import type { BuildResult } from '../operator/build-result';
import type { FailureCode, Trace } from '../trace';

/**
 * Why PD could not repair a Region. `temporary`: the obstacle will pass, and PD retries on every tick. `no-store`: no
 * store is suitable.
 */
export type Waiting = 'temporary' | 'no-store';

export interface CheckResult {
  readonly operator?: Operator;
  readonly waiting?: Waiting;
  /** The store that received the leader from a leaving store. The next choice of a leader takes it into account. */
  readonly offlineLeaderTo?: number;
}

/** The result of one repair attempt: an operator, undefined if there is nothing to do, or an error. */
export type Attempt = Operator | undefined | { readonly error: FailureCode };

export function isOperator(attempt: Attempt): attempt is Operator {
  return attempt !== undefined && !('error' in attempt);
}

/** Converts a build result to an attempt. A failed build fails only the attempt, not the whole check. */
export function attemptOf(result: BuildResult): Attempt {
  return result.ok ? result.operator : { error: result.error.code };
}

export function noteFailure(trace: Trace | undefined, scope: string, attempt: Attempt): void {
  if (attempt !== undefined && 'error' in attempt) {
    trace?.({ what: 'failed', scope, code: attempt.error, figures: {} });
  }
}
