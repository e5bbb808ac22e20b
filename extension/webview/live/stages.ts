import type { WhatIfAnswer, WhatIfStage } from '../../../server/src/protocol/what-if';
import type { InputsMessage, PageUpdate } from '../messages';

/**
 * The debounce delays of the slow stages. The server cannot interrupt such a stage promptly, so none starts during a
 * drag.
 */
const restMs = { verdict: 120, safeCounts: 400 };

type AskStage = (
  message: InputsMessage,
  stage: WhatIfStage | undefined,
  signal: AbortSignal,
) => Promise<WhatIfAnswer>;

/** Answers the controls of the tab *Capacity* in stages: the bars, then the verdict, and last the safe counts. */
export class StagedRequests {
  private running = new AbortController();
  private stage: WhatIfStage | undefined;
  /** The newest values that arrived while the bars were being computed. */
  private next: InputsMessage | undefined;

  constructor(
    private readonly ask: AskStage,
    private readonly post: (update: PageUpdate) => void,
  ) {}

  /**
   * Handles new values. A running `bars` stage finishes first, so that bars appear during a drag. A later stage is
   * cancelled.
   */
  follow(message: InputsMessage): void {
    if (this.stage === 'bars') this.next = message;
    else void this.answer(message, this.stage === 'verdict');
  }

  /** Cancels the running request, and discards the waiting values. */
  cancel(): void {
    this.running.abort();
    [this.running, this.stage, this.next] = [new AbortController(), undefined, undefined];
  }

  private async answer(message: InputsMessage, isDrag: boolean): Promise<void> {
    this.cancel();
    const { signal } = this.running;
    /** Runs one stage, and returns true if the next stage should follow. */
    const show = async (stage: WhatIfStage | undefined, waitMs = 0): Promise<boolean> => {
      this.stage = stage;
      if (waitMs > 0) await new Promise((resolve) => setTimeout(resolve, waitMs));
      if (signal.aborted) return false;
      const answer = await this.ask(message, stage, signal).catch((error: { readonly message?: string }) => ({
        problem: error.message ?? String(error),
      }));
      if (signal.aborted) return false;
      this.post({ serial: message.serial, ...answer });
      this.stage = undefined;
      if (this.next !== undefined) void this.answer(this.next, true);
      return !signal.aborted && 'html' in answer;
    };
    // Without changed values, skip the early stages, because the page already has the bars of the files.
    if (Object.keys(message.inputs).length === 0) await show(undefined, isDrag ? restMs.verdict : 0);
    else if ((await show('bars')) && (await show('verdict', isDrag ? restMs.verdict : 0)))
      await show(undefined, restMs.safeCounts);
  }
}
