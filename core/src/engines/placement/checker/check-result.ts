import type { Operator } from '../model/operator';
import type { BuildResult } from '../operator/build-result';
import type { FailureCode, Trace } from '../trace';

/**
 * Why PD could not repair a Region. `temporary`: the obstacle will pass, and PD retries on every tick. `no-store`: no
 * store is suitable.
 */
export type WaitReason = 'temporary' | 'no-store';

/** What one of PD's checkers decided for a Region. It is empty if there is nothing to do. */
export interface CheckerResult {
  readonly operator?: Operator;
  readonly waiting?: WaitReason;
  /**
   * The id of the store that receives the leader, if the operator replaces the leader's peer. PD counts these
   * transfers for each store, to spread later ones evenly.
   */
  readonly offlineLeaderTo?: number;
}

/** The result of one repair attempt: an operator, undefined if there is nothing to do, or an error. */
export type RepairAttempt = Operator | undefined | { readonly error: FailureCode };

export function isOperator(attempt: RepairAttempt): attempt is Operator {
  return attempt !== undefined && !('error' in attempt);
}

/** Converts the result of building an operator to an attempt. A failed build fails only the attempt, not the whole check. */
export function attemptOf(result: BuildResult): RepairAttempt {
  return result.ok ? result.operator : { error: result.error.code };
}

/** Adds the attempt to the trace if it failed. `scope` names the checker and the repair. */
export function traceFailure(trace: Trace | undefined, scope: string, attempt: RepairAttempt): void {
  if (attempt !== undefined && 'error' in attempt) {
    trace?.({ what: 'failed', scope, code: attempt.error, figures: {} });
  }
}
