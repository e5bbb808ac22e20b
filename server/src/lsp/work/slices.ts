import { Preview } from '#core/base';
import { formatOutcome } from '#core/model';
import type { Host } from '../host';
import { PartialAnswer } from './partial-answer';

/** Reports the completed fraction, from 0 to 1. The answer's headline is included once it is known. */
export type OnProgress = (fraction: number, headline?: string) => void;

/** The length of a time slice. After it, the computation pauses so that new messages can be handled. */
const sliceMs = 20;

/**
 * Runs a generator to its end in time slices and returns its value, or undefined if it is cancelled. The generator may
 * yield:
 *
 * - a number: its progress, which is reported once per slice;
 * - a `Preview`: an early result, whose headline is reported;
 * - a `PartialAnswer`, which goes to `onPartial`;
 * - a promise, which is awaited.
 */
export async function runInSlices<T>(
  host: Pick<Host, 'defer' | 'nowMs'>,
  steps: Generator<unknown, T>,
  isCancelled: () => boolean,
  onProgress: OnProgress,
  onPartial?: (answer: unknown) => void,
): Promise<T | undefined> {
  let sliceStartMs = host.nowMs();
  let hasReportedInSlice = false;
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done === true) return step.value;
    if (typeof step.value === 'number' && !hasReportedInSlice) {
      onProgress(step.value);
      hasReportedInSlice = true;
    }
    if (step.value instanceof Preview) onProgress(0, formatOutcome(step.value.result.outcome));
    if (step.value instanceof PartialAnswer) onPartial?.(step.value.answer);
    const yieldedPromise = step.value instanceof Promise;
    if (!yieldedPromise && host.nowMs() - sliceStartMs < sliceMs) continue;
    await (yieldedPromise ? step.value : new Promise<void>(host.defer));
    if (isCancelled()) {
      // Run the generator's `finally` blocks, so that it releases what it holds.
      steps.return(undefined as T);
      return undefined;
    }
    [sliceStartMs, hasReportedInSlice] = [host.nowMs(), false];
  }
}
