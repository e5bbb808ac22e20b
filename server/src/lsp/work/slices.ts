import { Preview } from '#core/base';
import { formatOutcome } from '#core/model';
import type { Host } from '../host';
import { PartialAnswer } from './partial-answer';

/** Reports how much is done, from 0 to 1, and the answer's headline once only extras are left. */
export type OnShare = (share: number, headline?: string) => void;

/** Long work lets go after this time, so that whatever arrives meanwhile is taken up. */
const sliceMs = 20;

/** What an engine comes to, run to its end in slices; nothing where it is given up. `onShare` is told once in a slice how much is done. */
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
      // Whatever it holds is let go.
      steps.return(undefined as T);
      return undefined;
    }
    [fromMs, isReported] = [host.nowMs(), false];
  }
}
