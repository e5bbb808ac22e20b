import { Preview } from '#core/base';
import { formatOutcome } from '#core/model';
import type { Host } from '../host';
import { PartialAnswer } from './partial-answer';

/** Reports the completed fraction, from 0 to 1. The answer's headline is included once it is known. */
export type OnShare = (share: number, headline?: string) => void;

/** The length of a time slice. After it, long work yields so that new messages can be handled. */
const sliceMs = 20;

/**
 * Runs a generator to its end in time slices and returns its value, or undefined if it is cancelled. `onShare`
 * receives the progress once per slice.
 */
export async function valueInSlices<T>(
  host: Pick<Host, 'defer' | 'nowMs'>,
  steps: Generator<unknown, T>,
  isGivenUp: () => boolean,
  onShare: OnShare,
  onPartial?: (answer: unknown) => void,
): Promise<T | undefined> {
  let fromMs = host.nowMs();
  let isReported = false;
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done === true) return step.value;
    if (typeof step.value === 'number' && !isReported) {
      onShare(step.value);
      isReported = true;
    }
    if (step.value instanceof Preview) onShare(0, formatOutcome(step.value.result.outcome));
    if (step.value instanceof PartialAnswer) onPartial?.(step.value.answer);
    const isWaiting = step.value instanceof Promise;
    if (!isWaiting && host.nowMs() - fromMs < sliceMs) continue;
    await (isWaiting ? step.value : new Promise<void>(host.defer));
    if (isGivenUp()) {
      // Run the generator's `finally` blocks, so that it releases what it holds.
      steps.return(undefined as T);
      return undefined;
    }
    [fromMs, isReported] = [host.nowMs(), false];
  }
}
