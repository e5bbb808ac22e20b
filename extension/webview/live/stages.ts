import type { WhatIfAnswer, WhatIfStage } from '../../../server/src/protocol/what-if';
import type { InputsMessage, PageUpdate } from '../messages';

/** A control rests when it has not moved for so long. The server cannot interrupt a slow stage at once, so a drag starts none. */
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
  /** The newest values that came while bars were drawn. */
  private next: InputsMessage | undefined;

  constructor(
    private readonly ask: AskStage,
    private readonly post: (update: PageUpdate) => void,
  ) {}

  /** Takes new values. Bars that are under way are finished first, or none would come until a drag ends. A later stage is cancelled. */
  follow(message: InputsMessage): void {
    if (this.stage === 'bars') this.next = message;
    else void this.answer(message, this.stage === 'verdict');
  }

  /** Ends the request that is under way, and forgets the values that wait. */
  cancel(): void {
    this.running.abort();
    [this.running, this.stage, this.next] = [new AbortController(), undefined, undefined];
  }

  private async answer(message: InputsMessage, isDrag: boolean): Promise<void> {
    this.cancel();
    const { signal } = this.running;
    /** Returns whether the next stage is still wanted. */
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
    // The page has the bars of the files already.
    if (Object.keys(message.inputs).length === 0) await show(undefined, isDrag ? restMs.verdict : 0);
    else if ((await show('bars')) && (await show('verdict', isDrag ? restMs.verdict : 0)))
      await show(undefined, restMs.safeCounts);
  }
}
