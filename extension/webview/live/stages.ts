/**
 * Computes the results of *What if* in three stages, from quick to slow:
 * - `bars`: how full each resource is;
 * - `verdict`: the verdict;
 * - `undefined` (no stage name): the whole page, including the remedies.
 *
 * The tab *Design* has stages of its own, which begin with the drawing and end with the change plan.
 */

import {
  type DesignStage,
  designStages,
  type WhatIfAnswer,
  type WhatIfStage,
} from '../../../server/src/protocol/what-if';
import type { InputsMessage, PageUpdate } from '../messages';

/**
 * The debounce delay of the slow stages. The server cannot interrupt such a stage promptly, so none should start
 * while a slider is dragged.
 */
const debounceMs = 120;

type Stage = WhatIfStage | DesignStage;

type RequestStage = (
  message: InputsMessage,
  stage: Stage | undefined,
  signal: AbortSignal,
) => Promise<WhatIfAnswer>;

/** Requests the stages for the values of the controls, and posts each answer to the page. */
export class StagedRequests {
  private runningRequest = new AbortController();
  /** The stage in progress. Undefined during the last stage, and while idle. */
  private stage: Stage | undefined;
  /** The newest values that arrived while the bars were being computed. */
  private waitingMessage: InputsMessage | undefined;

  constructor(
    private readonly requestStage: RequestStage,
    private readonly post: (update: PageUpdate) => void,
  ) {}

  /**
   * Handles new values. If `bars` is running, it may finish, so that bars appear while a slider is dragged. Any other
   * running stage is cancelled. Values that arrive during the `verdict` stage count as dragging.
   */
  handleInputs(message: InputsMessage): void {
    if (this.stage === 'bars') this.waitingMessage = message;
    else void this.answer(message, this.stage === 'verdict');
  }

  /** Cancels the running request, and discards the waiting values. */
  cancel(): void {
    this.runningRequest.abort();
    [this.runningRequest, this.stage, this.waitingMessage] = [new AbortController(), undefined, undefined];
  }

  private async answer(message: InputsMessage, isDrag: boolean): Promise<void> {
    this.cancel();
    const { signal } = this.runningRequest;
    /** Runs one stage, and returns true if the next stage should follow. */
    const runStage = async (stage: Stage | undefined, waitMs = 0): Promise<boolean> => {
      this.stage = stage;
      if (waitMs > 0) await new Promise((resolve) => setTimeout(resolve, waitMs));
      if (signal.aborted) return false;
      const answer = await this.requestStage(message, stage, signal).catch(
        (error: { readonly message?: string }) => ({
          problem: error.message ?? String(error),
        }),
      );
      if (signal.aborted) return false;
      this.post({ serial: message.serial, ...answer });
      this.stage = undefined;
      if (this.waitingMessage !== undefined) void this.answer(this.waitingMessage, true);
      return !signal.aborted && 'html' in answer;
    };
    if (message.isDesign) {
      for (const stage of designStages) if (!(await runStage(stage))) break;
      return;
    }
    // Without changed values, the page already has the bars. With them, it keeps the remedies of the files.
    const triesValues = Object.keys(message.inputs).some((name) => name !== 'remedy');
    if (triesValues && !(await runStage('bars'))) return;
    if ((await runStage('verdict', isDrag ? debounceMs : 0)) && !triesValues) await runStage(undefined);
  }
}
