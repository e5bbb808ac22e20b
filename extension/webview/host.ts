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

/** A report is drawn anew when the typing pauses for so long. */
const settleMs = 250;

/** What the host needs of the program around it: VS Code, or the playground. */
export interface ReportEditor {
  /** Asks the language server about the texts as they are now. */
  request<Answer>(
    method: string,
    params: { readonly uri: string },
    signal: AbortSignal,
  ): Promise<Answer | null>;
  /** Puts a whole page in the place of the one on show. */
  load(html: string, uri: string): void;
  post(update: ReportUpdate | PageUpdate): void;
  /** The sentence for a document without a report: it has no cluster, or the request ended in an `error`. */
  explain(error?: unknown): string;
  /** Shows that sentence in the place of a page. */
  showNothing(sentence: string): void;
  /** The run has changed, or its `answer` has come. The editor draws the outcome behind the lines. */
  draw(shown: Shown | undefined, answer?: Answer): void;
  /** Takes the messages of the page that the host does not answer itself. */
  hear(message: PageMessage): void;
  /** Nothing is asked for a page that is out of sight. */
  isVisible(): boolean;
}

/** A page, with the outcomes of its run or the reason why the run is not in it. */
export type Answer = ReportPage & Partial<Pick<SimulateAnswer, 'lines' | 'caption' | 'problem'>>;

export interface Showing {
  readonly shown?: Shown | undefined;
  /** The page turns to it, and opens at its top. */
  readonly tab?: ReportPlace | undefined;
  /** Where the run has just been simulated. */
  readonly answer?: Answer | undefined;
}

/** Keeps one report up to date. The last request wins, and the page is marked as stale until its answer is there. */
export class ReportHost {
  /** The document that the report is about. */
  uri = '';
  /** What is simulated in it. */
  shown: Shown | undefined;
  /** The answer on show. */
  page: Answer | undefined;
  private status: Pick<ReportUpdate, 'stale' | 'notice'> = {};
  /** The tab that the next answer turns to. */
  private tab: ReportPlace | undefined;
  /** The page that the frame was loaded with. */
  private loaded = '';
  /** What the frame has, and the clicks that were heard from it. Nothing until its script runs. */
  private frame: { html: string; clicks: number } | undefined;
  private running: AbortController | undefined;
  private timer: ReturnType<typeof setTimeout> | undefined;
  /** An answer is wanted, as soon as the page is in sight and no request is under way. */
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

  /** Simulates a run in the report, or none. */
  simulate(shown: Shown | undefined): Promise<void> {
    this.editor.draw(shown);
    return this.show(this.uri, { shown, tab: shown && 'failures' });
  }

  /** One of its files was edited. The page fades at once, and is drawn anew when the typing pauses. */
  edited(): void {
    this.trials.cancel();
    this.cancel();
    this.outdate('files');
    this.refreshSoon();
  }

  /** The answer may have changed without an edit: with a setting, or a file that the server has read meanwhile. */
  refreshSoon(): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      this.isDue = true;
      this.catchUp();
    }, settleMs);
  }

  /** Asks for an answer that is due. The editor calls it when the page comes into sight. */
  catchUp(): void {
    if (this.isDue && this.running === undefined) void this.refresh();
  }

  /** Gives up the page on show. The next answer is loaded as a new page. */
  leave(): void {
    this.trials.cancel();
    this.cancel();
    this.outdate('files');
    [this.page, this.frame] = [undefined, undefined];
  }

  /** Ends the request that is under way, and the wait for the next. */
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
    // Until then, a message comes from the page of another document.
    if (this.frame === undefined || message.type === 'ready') return;
    if (message.type === 'down') {
      // The page has drawn the click already, so it needs even the same answer again.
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

  /** The URI behind a `data-path` of the page; nothing for a path that the server did not name. */
  uriOf(path: string | undefined): string | undefined {
    return path === undefined ? this.uri : this.page?.files?.[path];
  }

  private async refresh(order?: 'headline first'): Promise<void> {
    this.cancel();
    this.isDue = !this.editor.isVisible();
    if (this.isDue) return;
    this.running = new AbortController();
    const { signal } = this.running;
    // If this request fails, the whole answer says why.
    if (order !== undefined) this.sendHeadline(signal).catch(() => undefined);
    const answer = await this.ask(signal).catch((error: unknown) => ({ error }));
    if (signal.aborted) return;
    this.running = undefined;
    if (answer === null || 'error' in answer) this.refuse(this.editor.explain(answer?.error));
    else this.take(answer);
    this.catchUp();
  }

  /** Shows the judge's verdict on a crash while its simulation is under way. */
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
    // The part that fails may be gone from the text for now. The run stays, because it may come back.
    const params = { uri, tab: readTab(tab) };
    const page = await editor.request<ReportPage>(reportRequest, params, signal);
    return page && { ...page, ...(run?.problem !== undefined && { problem: run.problem }) };
  }

  private take(answer: Answer): void {
    const { page, tab } = this;
    const { broken, problem } = answer;
    // Half a file would give answers about half a cluster. The last whole one stays, unless the reader asks for a tab.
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

  /** The last page stays, with what was typed into it. */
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
