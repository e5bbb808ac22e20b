/**
 * Keeps the report's page in step with the files and with the user's clicks.
 * - A *run* is a failure, an operation or a scenario to simulate.
 * - `shown` is the run that the report displays, possibly with a second run to compare.
 * - The *frame* is the webview or iframe that holds the page.
 */

import { reviewSlot } from '../../server/src/protocol/import';
import {
  type LossVerdict,
  type LossVerdictParams,
  lossVerdictRequest,
} from '../../server/src/protocol/loss-verdict';
import type { ReportPage } from '../../server/src/protocol/report-page';
import { type ReportPlace, tabOf } from '../../server/src/protocol/report-place';
import {
  reportRequest,
  type ShownSimulations,
  type SimulateAnswer,
  simulateRequest,
} from '../../server/src/protocol/requests';
import type { ToldRun } from '../../server/src/protocol/run-story';
import { type WhatIfAnswer, type WhatIfParams, whatIfRequest } from '../../server/src/protocol/what-if';
import type { Actions } from './acts/actions';
import { answerEditForm } from './design/form-messages';
import { runAfter, runSwitched } from './drawing/down';
import type { Histories } from './live/history';
import { type ProposalStorage, Proposals } from './live/proposals';
import { StagedRequests } from './live/stages';
import type {
  PageMessage,
  PageUpdate,
  ProposalUpdate,
  ReportUpdate,
  StepMessage,
  VersionMessage,
} from './messages';

/** The debounce delay between an edit and the refresh of the report. */
const debounceMs = 250;

/** The operations that `ReportHost` needs from its environment: VS Code, or the playground, which is the web version. */
export interface ReportEditor {
  /** Sends a request about the current texts to the language server. */
  request<Answer>(
    method: string,
    params: { readonly uri: string },
    signal: AbortSignal,
  ): Promise<Answer | null>;
  /** Replaces the displayed page with a new one. */
  load(html: string, uri: string): void;
  /** Sends an update to the displayed page. */
  post(update: ReportUpdate | PageUpdate | ProposalUpdate | StepMessage): void;
  /** Returns a sentence that says why there is no report: the document has no cluster, or `error` occurred. */
  explainMissingReport(error?: unknown): string;
  /** The label of the button that requests a missing report again. Without it, there is no such button. */
  readonly retryLabel?: string;
  /** Shows a sentence instead of a page. */
  showNothing(sentence: string): void;
  /**
   * Annotates the lines of the topology file with the outcome of the run. It is called when the run changes, and again
   * when `answer` arrives.
   */
  draw(shown: ShownSimulations | undefined, answer?: Answer): void;
  /** Makes those annotations show the step with this index. */
  drawStep(index: number): void;
  /** Handles the page's messages that `ReportHost` does not handle itself. */
  handleMessage(message: PageMessage): void;
  /** Returns true if the page is visible. No requests are sent for a hidden page. */
  isVisible(): boolean;
}

/**
 * The server's answer. Besides the page, it may have the run's outcome for each line of the topology, or the reason why
 * the run could not be simulated.
 */
export type Answer = ReportPage & ToldRun & Pick<SimulateAnswer, 'caption' | 'problem'>;

/** What a report should show. */
export interface ShowOptions {
  readonly shown?: ShownSimulations | undefined;
  /** The tab to open, scrolled to its top. */
  readonly tab?: ReportPlace | undefined;
  /** The id of the cluster whose tab that is, if the report has several. */
  readonly cluster?: string | undefined;
  /** The answer to use, if the run has just been simulated. */
  readonly answer?: Answer | undefined;
  /** What a history that has just been read says. *Capacity* shows it until a file changes. */
  readonly review?: string | undefined;
}

/** Keeps one report up to date. The latest request wins, and the page is marked as stale until its answer arrives. */
export class ReportHost {
  /** The URI of the report's document. */
  uri = '';
  /** The run that the report simulates. */
  shown: ShownSimulations | undefined;
  /** The displayed answer. */
  page: Answer | undefined;
  /** Why the page is stale, if it is, and the notice to show above the page. */
  private status: Pick<ReportUpdate, 'stale' | 'notice'> = {};
  /** The tab to open with the next answer, and its cluster. */
  private tab: ReportPlace | undefined;
  private cluster: string | undefined;
  private review: string | undefined;
  /** The costly folds that are open in the page. */
  private folds: readonly string[] = [];
  /** The HTML that the frame was loaded with. */
  private loadedHtml = '';
  /**
   * The frame's current HTML, and how often the user has clicked in its drawing of the cluster. Undefined until the
   * frame's script has started.
   */
  private frame: { html: string; clicks: number } | undefined;
  /** The index of the step that the page shows. */
  private step: number | undefined;
  private runningRequest: AbortController | undefined;
  private timer: ReturnType<typeof setTimeout> | undefined;
  /** True if a refresh is needed. The refresh starts once the page is visible and no request is running. */
  private isRefreshDue = false;
  /** Answers the controls of *What if*, and the tab *Design*. */
  private readonly whatIfRequests = new StagedRequests(
    async ({ inputs: wanted, form, cluster, shown }, stage, signal, isForeseen) => {
      const params: WhatIfParams = { uri: this.uri, cluster, wanted, form, stage, shown, isForeseen };
      const answer = await this.editor.request<WhatIfAnswer>(whatIfRequest, params, signal);
      return answer ?? { problem: this.editor.explainMissingReport() };
    },
    (update) => this.editor.post(update),
  );
  private readonly proposals: Proposals;

  constructor(
    private readonly editor: ReportEditor,
    private readonly actions: Pick<Actions, 'run'>,
    storage?: ProposalStorage,
  ) {
    this.proposals = new Proposals(storage);
  }

  /** Shows the report of a document, with today's version of its clusters. */
  show(uri: string, options: ShowOptions = {}): Promise<void> {
    this.proposals.triedCluster = undefined;
    return this.update(uri, options);
  }

  private async update(uri: string, { shown, tab, cluster, answer, review }: ShowOptions): Promise<void> {
    if (uri !== this.uri) this.discardPage();
    else if (JSON.stringify(shown) !== JSON.stringify(this.shown)) this.markStale('run');
    [this.uri, this.shown, this.tab, this.cluster] = [uri, shown, tab, cluster];
    this.review = review ?? this.review;
    this.cancel();
    if (answer === undefined) await this.refresh();
    else this.showAnswer(answer);
  }

  /** Simulates a run in the report, or clears the simulation if `shown` is undefined. */
  simulate(shown: ShownSimulations | undefined): Promise<void> {
    this.leaveProposalFor(shown);
    this.editor.draw(this.proposals.tried ? undefined : shown);
    return this.update(this.uri, { shown, tab: shown && 'failures' });
  }

  /** Handles an edit of one of the report's files. The page fades immediately, and is refreshed once typing pauses. */
  edited(): void {
    this.review = undefined;
    this.whatIfRequests.cancel();
    this.cancel();
    this.markStale('files');
    this.refreshSoon();
  }

  /**
   * Schedules a refresh. The answer can also change without an edit, for example when a setting changes or another file
   * is read.
   */
  refreshSoon(): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      this.isRefreshDue = true;
      this.refreshIfDue();
    }, debounceMs);
  }

  /** Starts a refresh that is due. The editor calls this when the page becomes visible. */
  refreshIfDue(): void {
    if (this.isRefreshDue && this.runningRequest === undefined) void this.refresh();
  }

  /** Discards the displayed page, so that the next answer is loaded as a new page. */
  discardPage(): void {
    this.whatIfRequests.cancel();
    this.cancel();
    this.markStale('files');
    [this.page, this.frame, this.step, this.review] = [undefined, undefined, undefined, undefined];
    this.folds = [];
  }

  /** Cancels the running request and the scheduled refresh. */
  cancel(): void {
    clearTimeout(this.timer);
    this.runningRequest?.abort();
    [this.runningRequest, this.isRefreshDue] = [undefined, false];
  }

  handleMessage(message: PageMessage): void {
    if (message.type === 'retry') {
      this.markStale('files');
      void this.refresh();
      return;
    }
    if (message.type === 'ready' && message.uri === this.uri && this.page !== undefined) {
      this.frame = { html: this.loadedHtml, clicks: 0 };
      this.proposals.load(this.uri);
      const { histories } = this.proposals;
      if (histories.length > 0) this.editor.post({ type: 'proposals', histories });
      this.publish();
    }
    // Until the new page reports `ready`, any message comes from the page of another document.
    if (this.frame === undefined || message.type === 'ready') return;
    if (message.type === 'down') {
      // The user clicked in the drawing to take nodes down or bring them back. The page has already changed itself to
      // show the click, so its HTML must be replaced even if the next answer equals the last. An empty `html` forces
      // that.
      this.frame = { html: '', clicks: this.frame.clicks + 1 };
      [this.shown, this.tab] = [runAfter(this.shown, message), undefined];
      this.leaveProposalFor(this.shown);
      this.markStale('run');
      void this.refresh('headline first');
      this.draw();
    } else if (message.type === 'simulate') {
      const { type: _, ...run } = message;
      void this.simulate(run);
    } else if (message.type === 'act') {
      const [{ uri }, { action, cluster = '' }] = [this, message];
      void this.actions.run(uri, message).then((hasChangedFiles) => {
        if (!hasChangedFiles) return;
        // An edit would be made again on the new text.
        if ('wanted' in action) {
          this.proposals.finish(uri, cluster, action.wanted);
          // The files now are the proposal, so its run goes on with them, unless machines got their addresses.
          if (action.kind === 'what-if' && !action.edits && cluster === this.proposals.triedCluster)
            this.proposals.triedCluster = undefined;
          if (uri === this.uri) this.editor.post({ type: 'done', cluster, wanted: action.wanted });
        }
        this.markStale('files');
        return this.refresh();
      });
    } else if (message.type === 'folds') {
      this.folds = message.folds;
      this.isRefreshDue ||= message.lacksContent;
      this.refreshIfDue();
    } else if (message.type === 'inputs') this.whatIfRequests.handleInputs(message);
    else if (message.type === 'edit-form') void answerEditForm(this.editor, this.uri, message);
    else if (message.type === 'foreseen') void this.whatIfRequests.foresee(message);
    else if (message.type === 'proposals') this.onProposals(message.histories);
    else if (message.type === 'version') void this.showVersion(message);
    else if (message.type === 'step') this.showStep(message.index);
    else if (message.type === 'switch') void this.simulate(this.shown && runSwitched(this.shown, message));
    else if (message.type === 'clear') void this.simulate(undefined);
    else this.editor.handleMessage(message);
  }

  /** Makes the page show a step that the user has chosen in the file. */
  chooseStep(index: number): void {
    this.step = index;
    this.editor.post({ type: 'step', index });
  }

  /** Returns the URI of a file that the page links to, or undefined if the server did not list that path. */
  uriOf(path: string | undefined): string | undefined {
    return path === undefined ? this.uri : this.page?.files?.[path];
  }

  /** Stores the proposals, and keeps the report in step if it shows one of them. */
  private onProposals(histories: Histories): void {
    const before = JSON.stringify(this.proposals.tried);
    this.proposals.save(this.uri, histories);
    if (JSON.stringify(this.proposals.tried) === before) return;
    // The run may name a machine that the proposal no longer has.
    this.shown = undefined;
    this.cancel();
    this.markStale('run');
    this.refreshSoon();
  }

  /** Shows the proposal for a cluster, or today's version. The same parts stay down. */
  private async showVersion({ cluster, tab, edit }: VersionMessage): Promise<void> {
    if (cluster !== undefined && edit !== undefined) {
      this.proposals.addEdit(this.uri, cluster, edit);
      this.editor.post({ type: 'proposals', histories: this.proposals.histories });
    }
    // The page already shows the choice, so it needs the next answer even if that equals the last.
    if (this.frame) this.frame.html = '';
    this.proposals.triedCluster = cluster;
    const shown = cluster === undefined || this.proposals.canRun(this.shown) ? this.shown : undefined;
    this.markStale('run');
    await this.update(this.uri, { shown, tab });
    // The run ends if this version lacks one of its parts.
    if (shown && this.shown === shown && this.page?.problem !== undefined) await this.simulate(undefined);
  }

  private leaveProposalFor(shown: ShownSimulations | undefined): void {
    if (!this.proposals.canRun(shown)) this.proposals.triedCluster = undefined;
  }

  /** Annotates the files with the run, unless that is about a proposal. */
  private draw(answer?: Answer): void {
    this.editor.draw(this.proposals.tried ? undefined : this.shown, answer);
    if (this.step !== undefined) this.showStep(this.step);
  }

  /** Makes the annotations follow a step. Those of a stale page belong to another text or run. */
  private showStep(index: number): void {
    this.step = index;
    if (this.page?.stepLines?.[index] && this.status.stale === undefined) this.editor.drawStep(index);
  }

  private async refresh(mode?: 'headline first'): Promise<void> {
    this.cancel();
    this.isRefreshDue = !this.editor.isVisible();
    if (this.isRefreshDue) return;
    this.runningRequest = new AbortController();
    const { signal } = this.runningRequest;
    // Ignore an error of this request, because the full answer reports the same problem.
    if (mode !== undefined && !this.proposals.tried) this.sendHeadline(signal).catch(() => undefined);
    const answer = await this.requestAnswer(signal).catch((error: unknown) => ({ error }));
    if (signal.aborted) return;
    this.runningRequest = undefined;
    if (answer === null || 'error' in answer)
      this.showProblem(this.editor.explainMissingReport(answer?.error));
    else this.showAnswer(answer);
    this.refreshIfDue();
  }

  /** Shows the headline for crashed nodes and cut links early, while the report is still being built. */
  private async sendHeadline(signal: AbortSignal): Promise<void> {
    const { uri, shown } = this;
    if (shown?.fail === undefined || (shown.how ?? 'crash') !== 'crash' || shown.writes) return;
    const { compared: _, ...run } = shown;
    const params: LossVerdictParams = { uri, ...run };
    const earlyVerdict = await this.editor.request<LossVerdict>(lossVerdictRequest, params, signal);
    if (
      earlyVerdict === null ||
      this.runningRequest?.signal !== signal ||
      this.status.stale !== 'run' ||
      !this.frame
    )
      return;
    this.editor.post({ type: 'report', uri, clicks: this.frame.clicks, stale: 'run', early: earlyVerdict });
  }

  /** Requests the report with its simulation, or else without one. */
  private async requestAnswer(signal: AbortSignal): Promise<Answer | null> {
    const { editor, uri, shown, tab, folds } = this;
    const { tried } = this.proposals;
    const target = { uri, folds, ...(tried && { proposal: tried }) };
    const simulation =
      shown && (await editor.request<SimulateAnswer>(simulateRequest, { ...target, ...shown }, signal));
    if (simulation?.html) return simulation;
    signal.throwIfAborted();
    // If the run cannot be simulated, fall back to the plain report. Keep the run: a node that it names may reappear in
    // the file once the user has finished typing.
    const params = { ...target, tab: tab && tabOf(tab) };
    const page = await editor.request<ReportPage>(reportRequest, params, signal);
    return page && { ...page, ...(simulation?.problem !== undefined && { problem: simulation.problem }) };
  }

  private showAnswer(plain: Answer): void {
    const { page, tab, review = '' } = this;
    const answer = { ...plain, html: plain.html.replace(reviewSlot, () => reviewSlot + review) };
    const { broken, problem } = answer;
    // `broken` describes a syntax error. A file with such an error may describe only a part of the cluster, so keep
    // the last good page unless the user asked for a tab.
    if (broken && page && !page.broken && tab === undefined) {
      this.page = { ...page, files: { ...page.files, ...answer.files } };
      this.status = { stale: 'files', notice: broken };
      this.publish();
      this.draw({ title: page.title, html: '' });
      return;
    }
    this.page = answer;
    this.status = { notice: broken ?? (problem === undefined ? undefined : { sentence: problem }) };
    if (page === undefined) {
      this.loadedHtml = answer.html;
      this.editor.load(answer.html, this.uri);
    } else this.publish();
    this.draw(answer);
  }

  /** Shows why there is no answer. The last page stays, with the values that were typed into it. */
  private showProblem(sentence: string): void {
    this.status = { stale: 'files', notice: { sentence, retryLabel: this.editor.retryLabel } };
    if (this.page === undefined) this.editor.showNothing(sentence);
    else this.publish();
    this.draw(this.page && { title: this.page.title, html: '' });
  }

  /** Flags the page as stale. The reason `files` takes precedence over `run`. */
  private markStale(reason: 'run' | 'files'): void {
    // A short run has no steps on its page, so nothing would lead on from the step before its failure.
    if (reason === 'run' && this.step === 0) this.step = undefined;
    const { stale, notice } = this.status;
    if (stale === 'files' && notice === undefined) return;
    this.status = { stale: stale === 'files' ? stale : reason };
    this.publish();
  }

  /** Sends the status to the frame. If the page is current, also sends its HTML, unless the frame has it already. */
  private publish(): void {
    const { uri, frame, page, status, tab, cluster } = this;
    if (frame === undefined || page === undefined) return;
    const isCurrent = status.stale === undefined;
    const html = page.html === frame.html ? undefined : page.html;
    if (isCurrent) [frame.html, this.tab] = [page.html, undefined];
    this.editor.post({
      type: 'report',
      uri,
      clicks: frame.clicks,
      ...status,
      ...(isCurrent && { html, tab, ...(tab && cluster && { cluster }) }),
    });
  }
}
