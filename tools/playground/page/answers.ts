import type { LSPClient } from '@codemirror/lsp-client';
import type { Actions } from '../../../extension/webview/acts/actions';
import { runAfter } from '../../../extension/webview/drawing/down';
import type { PageMessage } from '../../../extension/webview/messages';
import {
  type ReportAnswer,
  reportRequest,
  type ScenariosAnswer,
  type Shown,
  type SimulateAnswer,
  scenariosRequest,
  simulateRequest,
} from '../../../server/src/protocol/requests';
import {
  type SaveScenarioAnswer,
  type SaveScenarioParams,
  saveScenarioRequest,
} from '../../../server/src/protocol/save-scenario';
import type { Editors } from './editors';
import type { FailureMenu } from './failure-menu';
import type { Word } from './messages';
import { ReportFrame } from './report-frame';

/** The answers wait until the typing pauses for so long. */
const settleMs = 250;

interface Elements {
  readonly region: HTMLElement;
  readonly frames: HTMLElement;
  /** What goes wrong with a question. */
  readonly message: HTMLElement;
}

type Answer = Partial<SimulateAnswer> | null;

/** What the page shows of the cluster: its report, with a failure in it where one is played. */
export class Answers {
  private readonly frame: ReportFrame;
  private timer: number | undefined;
  private played: Shown | undefined;
  private isStale = false;
  private files: Readonly<Record<string, string>> = {};
  /** The question under way; a newer one gives it up. */
  private asked: { readonly uri: string } = { uri: '' };

  constructor(
    private readonly client: LSPClient,
    private readonly editors: Editors,
    private readonly menu: FailureMenu,
    private readonly elements: Elements,
    private readonly say: (word: Word) => string,
    frameScript: string,
    private readonly actions: Actions,
  ) {
    this.frame = new ReportFrame(elements.frames, frameScript, (message) => this.hear(message));
  }

  refreshSoon(): void {
    clearTimeout(this.timer);
    this.timer = window.setTimeout(() => void this.refresh(), settleMs);
  }

  /** Shows the report with this failure, or without any. */
  play(failure: Shown | undefined): void {
    this.played = failure;
    this.editors.draw([]);
    void this.refresh();
  }

  /** Another cluster is open. The report of the one before must not stand beside it. */
  turn(): void {
    this.frame.clear();
    this.play(undefined);
  }

  /** The server knows more of the cluster, such as another file of it: what it was asked before counts no more. */
  learned(): void {
    if (this.elements.region.ariaBusy === 'true') this.isStale = true;
    else this.refreshSoon();
  }

  private async refresh(): Promise<void> {
    clearTimeout(this.timer);
    this.isStale = false;
    const { client, elements, played } = this;
    client.cancelRequest(this.asked);
    client.sync();
    const asked = { uri: this.editors.mainUri, ...played };
    this.asked = asked;
    const texts = this.editors.opened().files;
    elements.region.ariaBusy = 'true';
    const answer = await this.ask(asked).catch((error: { readonly message?: string }): Answer => {
      return { problem: `${this.say('failed')}${error.message}` };
    });
    if (this.asked !== asked) return;
    elements.region.ariaBusy = 'false';
    elements.message.textContent =
      answer === null ? this.say(this.isEmpty() ? 'empty' : 'noCluster') : (answer.problem ?? '');
    if (this.isStale) this.refreshSoon();
    if (this.editors.opened().files.every(({ text }, at) => text === texts[at]?.text))
      this.editors.draw(answer?.lines ?? []);
    if (answer === null) {
      this.frame.clear();
      this.menu.offer([], undefined);
    }
    if (!answer?.html) return;
    this.files = answer.files ?? {};
    this.frame.show(answer.html, asked.uri);
    const choices = await client.request<object, ScenariosAnswer | null>(scenariosRequest, {
      uri: asked.uri,
    });
    if (this.asked === asked) this.menu.offer(choices?.scenarios ?? [], played, answer.caption?.name);
  }

  private async ask(asked: { readonly uri: string }): Promise<Answer> {
    const report = () => this.client.request<object, ReportAnswer | null>(reportRequest, asked);
    if (this.isEmpty()) return null;
    if (this.played === undefined) return report();
    const answer = await this.client.request<object, SimulateAnswer | null>(simulateRequest, asked);
    // The domain may be gone from the text for now.
    return answer?.problem === undefined ? answer : { ...(await report()), problem: answer.problem };
  }

  private async save(): Promise<void> {
    const { compared: _, ...run } = this.played ?? {};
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

  private hear(message: PageMessage): void {
    const { type } = message;
    if (type === 'reveal') {
      const { path } = message;
      const uri = path === undefined ? this.editors.mainUri : this.files[path];
      if (uri !== undefined) this.editors.reveal(uri, message);
    } else if (type === 'act') {
      void this.actions
        .run(this.editors.mainUri, message)
        .then((isDone) => (isDone ? this.refresh() : undefined));
    } else if (type === 'simulate') {
      const { type: _, ...run } = message;
      this.play(run);
    } else if (type === 'down') {
      this.frame.outdate();
      this.play(runAfter(this.played, message));
    } else if (type === 'another' || type === 'scenarios') this.menu.focus();
    else if (type === 'compare') this.menu.focus((compared) => this.play({ ...this.played, compared }));
    else if (type === 'save') void this.save();
    else this.play(undefined);
  }
}
