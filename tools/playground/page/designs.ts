import type { LSPClient } from '@codemirror/lsp-client';
import {
  type DesignAnswer,
  type DesignPage,
  type DesignParams,
  designRequest,
} from '../../../server/src/protocol/design';
import { byId } from './document';
import type { Word } from './messages';
import { ReportFrame } from './report-frame';
import type { TextFile } from './sample';

/** The dialog with the search for designs, and then their page. Closing it cancels the search. */
export class Designs {
  private readonly dialog = byId<HTMLDialogElement>('designs');
  private readonly progress = byId<HTMLProgressElement>('design-progress');
  private readonly message = byId('design-message');
  private readonly frame: ReportFrame;
  private asked: DesignParams | undefined;
  private designs: DesignPage['designs'] = [];

  constructor(
    private readonly client: LSPClient,
    private readonly say: (word: Word) => string,
    frameScript: string,
    onChosen: (files: readonly TextFile[]) => void,
  ) {
    this.frame = new ReportFrame(byId('design-frames'), frameScript, (message) => {
      const chosen = message.type === 'design' ? this.designs[message.index] : undefined;
      if (chosen === undefined) return;
      this.dialog.close();
      onChosen(chosen.files);
    });
    byId('design-cancel').addEventListener('click', () => this.dialog.close());
    this.dialog.addEventListener('close', () => {
      if (this.asked !== undefined) client.cancelRequest(this.asked);
      this.asked = undefined;
      this.frame.clear();
    });
  }

  async show(wish: DesignParams): Promise<void> {
    const asked = { ...wish, workDoneToken: `design-${performance.now()}` };
    this.asked = asked;
    Object.assign(this.progress, { hidden: false, value: 0 });
    this.message.textContent = this.say('searching');
    this.dialog.showModal();
    this.client.sync();
    const answer = await this.client
      .request<DesignParams, DesignAnswer | null>(designRequest, asked)
      .catch((error: { readonly message?: string }) => ({
        problem: `${this.say('failed')}${error.message}`,
      }));
    if (this.asked !== asked) return;
    if (answer === null) return this.dialog.close();
    this.progress.hidden = true;
    this.message.textContent = 'problem' in answer ? answer.problem : '';
    if ('problem' in answer) return;
    this.designs = answer.designs;
    this.frame.show(answer.html, 'design');
  }

  /** Takes in a `$/progress` of the server. */
  reached(token: unknown, percent: number | undefined): void {
    if (token === this.asked?.workDoneToken && percent !== undefined) this.progress.value = percent;
  }
}
