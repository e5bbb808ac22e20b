import {
  type LossVerdict,
  type LossVerdictParams,
  lossVerdictRequest,
} from '../../server/src/protocol/loss-verdict';
import type { ReportPage } from '../../server/src/protocol/report-page';
import {
  type ReportPlace,
  readTab,
  reportRequest,
  type Shown,
  type SimulateAnswer,
  simulateRequest,
} from '../../server/src/protocol/requests';
import { type WhatIfAnswer, type WhatIfParams, whatIfRequest } from '../../server/src/protocol/what-if';
import type { Actions } from './acts/actions';
import { runAfter } from './drawing/down';
import { StagedRequests } from './live/stages';
import type { PageMessage, PageUpdate, ReportUpdate } from './messages';

/** The debounce delay between an edit and the refresh of the report. */
const settleMs = 250;

/** The operations that `ReportHost` needs from its environment, which is VS Code or the playground. */
export interface ReportEditor {
  /** Sends a request about the current texts to the language server. */
  request<Answer>(
    method: string,
    params: { readonly uri: string },
    signal: AbortSignal,
  ): Promise<Answer | null>;
  /** Replaces the displayed page with a new one. */
  load(html: string, uri: string): void;
  post(update: ReportUpdate | PageUpdate): void;
  /** Returns the sentence for a document without a report, either because it has no cluster or because of `error`. */
  explain(error?: unknown): string;
  /** Shows a sentence instead of a page. */
  showNothing(sentence: string): void;
  /** Draws the outcome after the lines of the text. It is called when the run changes, and when its `answer` arrives. */
  draw(shown: Shown | undefined, answer?: Answer): void;
  /** Handles the page's messages that `ReportHost` does not handle itself. */
  hear(message: PageMessage): void;
  /** Returns true if the page is visible. No requests are sent for a hidden page. */
  isVisible(): boolean;
}

/** A page, with the outcomes of its run or the reason why the run could not be simulated. */
export type Answer = ReportPage & Partial<Pick<SimulateAnswer, 'lines' | 'caption' | 'problem'>>;

export interface Showing {
  readonly shown?: Shown | undefined;
  /** The tab to open, scrolled to its top. */
  readonly tab?: ReportPlace | undefined;
  /** The answer to use, if the run has just been simulated. */
  readonly answer?: Answer | undefined;
}

/** Keeps one report up to date. The latest request wins, and the page is marked as stale until its answer arrives. */
export class ReportHost {
  /** The URI of the report's document. */
  uri = '';
  /** The runs that the report simulates. */
  shown: Shown | undefined;
  /** The displayed answer. */
  page: Answer | undefined;
  private status: Pick<ReportUpdate, 'stale' | 'notice'> = {};
  /** The tab to open with the next answer. */
  private tab: ReportPlace | undefined;
  /** The HTML that the frame was loaded with. */
  private loaded = '';
  /** The frame's current HTML, and the number of clicks received from it. Undefined until the frame's script has started. */
  private frame: { html: string; clicks: number } | undefined;
  private running: AbortController | undefined;
  private timer: ReturnType<typeof setTimeout> | undefined;
  /** True if a refresh is needed. It starts once the page is visible and no request is running. */
  private isDue = false;
  /** The requests of *What if*. */
  private readonly trials = new StagedRequests(
    async ({ inputs: wanted, form, cluster }, stage, signal) => {
      const params: WhatIfParams = { uri: this.uri, cluster, wanted, form, stage };
      const answer = await this.editor.request<WhatIfAnswer>(whatIfRequest, params, signal);
      return answer ?? { problem: this.editor.explain() };
    },
    (update) => this.editor.post(update),
  );

  constructor(
    private readonly editor: ReportEditor,
    private readonly actions: Pick<Actions, 'run'>,
  ) {}

  /** Shows the report of a document. */
  async show(uri: string, { shown, tab, answer }: Showing = {}): Promise<void> {
    if (uri !== this.uri) this.leave();
    else if (JSON.stringify(shown) !== JSON.stringify(this.shown)) this.outdate('run');
    [this.uri, this.shown, this.tab] = [uri, shown, tab];
    this.cancel();
    if (answer === undefined) await this.refresh();
    else this.take(answer);
  }

  /** Simulates a run in the report, or clears the simulation if `shown` is undefined. */
  simulate(shown: Shown | undefined): Promise<void> {
    this.editor.draw(shown);
    return this.show(this.uri, { shown, tab: shown && 'failures' });
  }

  /** Handles an edit of one of the report's files. The page fades immediately, and is refreshed once typing pauses. */
  edited(): void {
    this.trials.cancel();
    this.cancel();
    this.outdate('files');
    this.refreshSoon();
  }

  /** Schedules a refresh. The answer can change without an edit, as after a new setting or a newly read file. */
  refreshSoon(): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      this.isDue = true;
      this.catchUp();
    }, settleMs);
  }

  /** Starts a refresh that is due. The editor calls this when the page becomes visible. */
  catchUp(): void {
    if (this.isDue && this.running === undefined) void this.refresh();
  }

  /** Discards the displayed page, so that the next answer is loaded as a new page. */
  leave(): void {
    this.trials.cancel();
    this.cancel();
    this.outdate('files');
    [this.page, this.frame] = [undefined, undefined];
  }

  /** Cancels the running request and the scheduled refresh. */
  cancel(): void {
    clearTimeout(this.timer);
    this.running?.abort();
    [this.running, this.isDue] = [undefined, false];
  }

  hear(message: PageMessage): void {
    if (message.type === 'ready' && message.uri === this.uri && this.page !== undefined) {
      this.frame = { html: this.loaded, clicks: 0 };
      this.publish();
    }
    // Until the new page reports `ready`, any message comes from the page of another document.
    if (this.frame === undefined || message.type === 'ready') return;
    if (message.type === 'down') {
      // The page has already drawn the click, so it needs the next answer even if that is unchanged.
      this.frame = { html: '', clicks: this.frame.clicks + 1 };
      [this.shown, this.tab] = [runAfter(this.shown, message), undefined];
      this.outdate('run');
      void this.refresh('headline first');
      this.editor.draw(this.shown);
    } else if (message.type === 'simulate') {
      const { type: _, ...run } = message;
      void this.simulate(run);
    } else if (message.type === 'act') {
      void this.actions.run(this.uri, message).then((isDone) => {
        if (!isDone) return;
        this.outdate('files');
        return this.refresh();
      });
    } else if (message.type === 'inputs') this.trials.follow(message);
    else if (message.type === 'clear') void this.simulate(undefined);
    else this.editor.hear(message);
  }

  /** Returns the URI for a `data-path` of the page, or undefined for a path that the server did not list. */
  uriOf(path: string | undefined): string | undefined {
    return path === undefined ? this.uri : this.page?.files?.[path];
  }

  private async refresh(order?: 'headline first'): Promise<void> {
    this.cancel();
    this.isDue = !this.editor.isVisible();
    if (this.isDue) return;
    this.running = new AbortController();
    const { signal } = this.running;
    // Ignore an error of this request, because the full answer reports the same problem.
    if (order !== undefined) this.sendHeadline(signal).catch(() => undefined);
    const answer = await this.ask(signal).catch((error: unknown) => ({ error }));
    if (signal.aborted) return;
    this.running = undefined;
    if (answer === null || 'error' in answer) this.refuse(this.editor.explain(answer?.error));
    else this.take(answer);
    this.catchUp();
  }

  /** Shows the headline of a crash while its simulation is still running. */
  private async sendHeadline(signal: AbortSignal): Promise<void> {
    const { uri, shown } = this;
    if (shown?.fail === undefined || (shown.how ?? 'crash') !== 'crash' || shown.writes) return;
    const params: LossVerdictParams = {
      uri,
      fail: shown.fail,
      ...(shown.cluster && { cluster: shown.cluster }),
    };
    const early = await this.editor.request<LossVerdict>(lossVerdictRequest, params, signal);
    if (early === null || this.running?.signal !== signal || this.status.stale !== 'run' || !this.frame)
      return;
    this.editor.post({ type: 'report', uri, clicks: this.frame.clicks, stale: 'run', early });
  }

  private async ask(signal: AbortSignal): Promise<Answer | null> {
    const { editor, uri, shown, tab } = this;
    const run = shown && (await editor.request<SimulateAnswer>(simulateRequest, { uri, ...shown }, signal));
    if (run?.html) return run;
    signal.throwIfAborted();
    // Fall back to the plain report but keep the run, because the failed part may be only temporarily missing from
    // the text.
    const params = { uri, tab: readTab(tab) };
    const page = await editor.request<ReportPage>(reportRequest, params, signal);
    return page && { ...page, ...(run?.problem !== undefined && { problem: run.problem }) };
  }

  private take(answer: Answer): void {
    const { page, tab } = this;
    const { broken, problem } = answer;
    // A file with a syntax error may describe a partial cluster, so keep the last good page unless the user asked for
    // a tab.
    if (broken && page && !page.broken && tab === undefined) {
      this.page = { ...page, files: { ...page.files, ...answer.files } };
      this.status = { stale: 'files', notice: broken };
      this.publish();
      this.editor.draw(this.shown);
      return;
    }
    this.page = answer;
    this.status = { notice: broken ?? (problem === undefined ? undefined : { sentence: problem }) };
    if (page === undefined) {
      this.loaded = answer.html;
      this.editor.load(answer.html, this.uri);
    } else this.publish();
    this.editor.draw(this.shown, answer);
  }

  /** Shows why there is no answer. The last page stays, with the values that were typed into it. */
  private refuse(sentence: string): void {
    this.status = { stale: 'files', notice: { sentence } };
    if (this.page === undefined) this.editor.showNothing(sentence);
    else this.publish();
    this.editor.draw(this.shown);
  }

  private outdate(why: 'run' | 'files'): void {
    const { stale, notice } = this.status;
    if (stale === 'files' && notice === undefined) return;
    this.status = { stale: stale === 'files' ? stale : why };
    this.publish();
  }

  private publish(): void {
    const { uri, frame, page, status, tab } = this;
    if (frame === undefined || page === undefined) return;
    const isCurrent = status.stale === undefined;
    const html = page.html === frame.html ? undefined : page.html;
    if (isCurrent) [frame.html, this.tab] = [page.html, undefined];
    this.editor.post({
      type: 'report',
      uri,
      clicks: frame.clicks,
      ...status,
      ...(isCurrent && { html, tab }),
    });
  }
}
