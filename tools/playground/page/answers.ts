import type { LSPClient } from '@codemirror/lsp-client';
import type { Actions } from '../../../extension/webview/acts/actions';
import { withParts } from '../../../extension/webview/drawing/down';
import { type Answer, type ReportEditor, ReportHost } from '../../../extension/webview/host';
import type { PageMessage, PageUpdate, ReportUpdate } from '../../../extension/webview/messages';
import {
  type Run,
  type ScenariosAnswer,
  type ShownSimulations,
  scenariosRequest,
} from '../../../server/src/protocol/requests';
import { failedParts, failsParts } from '../../../server/src/protocol/run-name';
import { hintsAt } from '../../../server/src/protocol/run-story';
import {
  type SaveScenarioAnswer,
  type SaveScenarioParams,
  saveScenarioRequest,
} from '../../../server/src/protocol/save-scenario';
import type { Editors } from './editors';
import type { FailureMenu } from './failure-menu';
import type { Word } from './messages';
import { ReportFrame } from './report-frame';

interface Elements {
  readonly region: HTMLElement;
  readonly frames: HTMLElement;
  /** What goes wrong with a question. */
  readonly message: HTMLElement;
}

/** Adds the part that was chosen in the menu to those that are down. Any other run takes their place. */
function withFailure(shown: ShownSimulations | undefined, run: Run): ShownSimulations {
  const isAdded =
    shown !== undefined &&
    failsParts(shown) &&
    failsParts(run) &&
    !run.writes &&
    (run.cluster ?? shown.cluster) === shown.cluster;
  return isAdded ? withParts(shown, failedParts({ fail: [shown, run].flatMap(failedParts) })) : run;
}

/** The playground's side of the report: its frame, the menu of failures, and the lines of the editors. */
export class Answers implements ReportEditor {
  readonly host: ReportHost;
  private readonly frame: ReportFrame;
  /** The entries of the menu for the texts as they are. */
  private choices: Promise<ScenariosAnswer | null> | undefined;

  constructor(
    private readonly client: LSPClient,
    private readonly editors: Editors,
    private readonly menu: FailureMenu,
    private readonly elements: Elements,
    private readonly say: (word: Word) => string,
    frameScript: string,
    actions: Actions,
  ) {
    this.host = new ReportHost(this, actions);
    this.frame = new ReportFrame(elements.frames, frameScript, (message) => this.host.handleMessage(message));
  }

  /** Another cluster is open. The report of the one before must not stand beside it. */
  turn(tab?: 'design'): void {
    this.choices = undefined;
    this.host.discardPage();
    this.frame.clear();
    void this.host.show(this.editors.mainUri, { tab });
  }

  /** A text was `edited`, or the language has changed, or the server knows more of the cluster. */
  changed(how?: 'edited'): void {
    this.choices = undefined;
    if (how === 'edited') this.host.edited();
    else this.host.refreshSoon();
  }

  async request<Answer>(method: string, params: object, signal: AbortSignal): Promise<Answer | null> {
    this.elements.region.ariaBusy = String(!this.isEmpty());
    if (this.isEmpty()) return null;
    this.client.sync();
    signal.addEventListener('abort', () => this.client.cancelRequest(params));
    return this.client.request<object, Answer | null>(method, params).finally(() => {
      if (!signal.aborted) this.elements.region.ariaBusy = 'false';
    });
  }

  load(html: string, uri: string): void {
    this.frame.show(html, uri);
  }

  post(update: ReportUpdate | PageUpdate): void {
    this.frame.post(update);
  }

  explainMissingReport(error?: unknown): string {
    if (error === undefined) return this.say(this.isEmpty() ? 'empty' : 'noCluster');
    return this.say('failed') + String(error instanceof Object && 'message' in error ? error.message : error);
  }

  showNothing(sentence: string): void {
    this.elements.message.textContent = sentence;
    this.menu.offer([], undefined);
  }

  async draw(shown: ShownSimulations | undefined, answer?: Answer): Promise<void> {
    this.editors.draw(hintsAt(answer ?? {}));
    if (answer === undefined) return;
    this.elements.message.textContent = '';
    this.choices ??= this.client.request(scenariosRequest, { uri: this.host.uri });
    const choices = await this.choices;
    if (this.host.page === answer) this.menu.offer(choices?.scenarios ?? [], shown, answer.caption?.name);
  }

  drawStep(index: number): void {
    this.editors.draw(hintsAt(this.host.page ?? {}, index));
  }

  handleMessage(message: PageMessage): void {
    const { host, menu } = this;
    const uri = message.type === 'reveal' && host.uriOf(message.path);
    if (uri) this.editors.reveal(uri, message);
    if (message.type === 'another') menu.focus((run) => void host.simulate(withFailure(host.shown, run)));
    if (message.type === 'scenarios') menu.focus();
    if (message.type === 'compare') menu.focus((compared) => void host.simulate({ ...host.shown, compared }));
    if (message.type === 'save') void this.save();
  }

  isVisible(): boolean {
    return true;
  }

  private async save(): Promise<void> {
    const { compared: _, ...run } = this.host.shown ?? {};
    const uri = this.editors.mainUri;
    this.client.sync();
    const answer = await this.client.request<SaveScenarioParams, SaveScenarioAnswer | null>(
      saveScenarioRequest,
      { uri, run },
    );
    if (answer === null || uri !== this.editors.mainUri) return;
    if ('problem' in answer) this.elements.message.textContent = answer.problem;
    // After a double click, both answers have the same name.
    else if (this.editors.opened().files.every(({ name }) => name !== answer.name)) this.editors.add(answer);
  }

  private isEmpty(): boolean {
    return this.editors.opened().files[0]?.text.trim() === '';
  }
}
