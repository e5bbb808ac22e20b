/**
 * Computes the results of *What if* in four stages, from quick to slow:
 * - `bars`: how full each resource is;
 * - `verdict`: the verdict;
 * - `undefined` (no stage name): also the remedies, and the new machines that can replace resized ones;
 * - `plan`: the purchase plan.
 *
 * The tab *Design* has stages of its own, which begin with the drawing and end with the change plan.
 * While the user pauses, the values that may come next are requested too. The page keeps their answers.
 */

import {
  type DesignStage,
  designStages,
  hopsStage,
  planPeriods,
  type WhatIfAnswer,
  type WhatIfStage,
} from '../../../server/src/protocol/what-if';
import type { ForeseenMessage, InputsMessage, PageUpdate } from '../messages';

/**
 * The debounce delay of the slow stages. The server cannot interrupt such a stage promptly, so none should start
 * while a slider is dragged.
 */
const debounceMs = 120;

type Stage = WhatIfStage | DesignStage | typeof hopsStage;

type RequestStage = (
  message: Pick<InputsMessage, 'inputs' | 'form' | 'cluster' | 'shown'>,
  stage: Stage | undefined,
  signal: AbortSignal,
  isForeseen?: true,
) => Promise<WhatIfAnswer>;

/** Requests the stages for the values of the controls, and posts each answer to the page. */
export class StagedRequests {
  private runningRequest = new AbortController();
  private foreseenRequests = new AbortController();
  /** The stage in progress. Undefined during the stage without a name, and while idle. */
  private stage: Stage | undefined;
  /** The newest values that arrived while the bars were being computed. */
  private waitingMessage: InputsMessage | undefined;

  /** The stages of *Design* that have no answer yet. */
  private openDesignStages: readonly DesignStage[] = [];

  constructor(
    private readonly requestStage: RequestStage,
    private readonly post: (update: PageUpdate) => void,
  ) {}

  /**
   * Handles new values. If `bars` is running, it may finish, so that bars appear while a slider is dragged. Any other
   * running stage is cancelled. Values that arrive during the `verdict` stage count as dragging.
   */
  handleInputs(message: InputsMessage): void {
    if (this.stage === 'bars' && !message.isAnswered) this.waitingMessage = message;
    else void this.answer(message, this.stage === 'verdict');
  }

  /** Has the server compute the values that may come next. It replaces the list before it, and real values end it. */
  async foresee({ serial, choices, form, cluster }: ForeseenMessage): Promise<void> {
    this.foreseenRequests.abort();
    this.foreseenRequests = new AbortController();
    const { signal } = this.foreseenRequests;
    for (const inputs of choices) {
      // The real request reports a failure, if the user chooses these values.
      const answer = await this.requestStage({ inputs, form, cluster }, 'verdict', signal, true).catch(
        () => undefined,
      );
      if (signal.aborted) return;
      if (answer !== undefined && 'html' in answer)
        this.post({ serial, html: answer.html, foreseen: inputs });
    }
  }

  /** Has the server find the plans of the other periods while the user reads this one. The server keeps them. */
  private async foreseePeriods(message: InputsMessage): Promise<void> {
    this.foreseenRequests.abort();
    this.foreseenRequests = new AbortController();
    const { signal } = this.foreseenRequests;
    for (const months of planPeriods.map(String)) {
      const shown = { ...message.shown, months };
      if (!signal.aborted && months !== message.shown?.months)
        await this.requestStage({ ...message, shown }, 'plan', signal, true).catch(() => undefined);
    }
  }

  /** Cancels the running requests, and discards the waiting values. */
  cancel(): void {
    this.foreseenRequests.abort();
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
      // A switch changes no figure of the table, so the stages go on where they were.
      if (!message.isPlanOnly) this.openDesignStages = designStages;
      else if (!(await runStage(hopsStage))) return;
      for (const stage of this.openDesignStages) {
        if (!(await runStage(stage))) break;
        this.openDesignStages = this.openDesignStages.slice(1);
      }
      return;
    }
    // Without changed values, the page already has the bars. With them, it keeps the remedies of the files.
    const triesValues = Object.keys(message.inputs).some((name) => name !== 'remedy');
    const waitMs = triesValues && !message.isPlanOnly ? debounceMs : 0;
    const runPlan = async () => {
      if ((await runStage('plan', waitMs)) && !triesValues) await this.foreseePeriods(message);
    };
    if (message.isPlanOnly) return runPlan();
    if (!message.isAnswered) {
      if (triesValues && !(await runStage('bars'))) return;
      if (!(await runStage('verdict', isDrag ? debounceMs : 0))) return;
    }
    const { disk, memory, remedy } = message.inputs;
    if ((!triesValues || disk || memory || remedy === 'machines') && !(await runStage(undefined, waitMs)))
      return;
    await runPlan();
  }
}
