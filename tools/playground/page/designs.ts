import type { LSPClient } from '@codemirror/lsp-client';
import { PageRequests } from '../../../extension/webview/live/requests';
import {
  type ChosenDesign,
  chosenDesign,
  type DesignAnswer,
  type DesignPage,
  type DesignParams,
  designRequest,
} from '../../../server/src/protocol/design';
import { byId } from './document';
import type { Word } from './messages';
import { ReportFrame } from './report-frame';

/** The dialog with the answers and their designs. Closing it cancels the search. */
export class Designs {
  private readonly dialog = byId<HTMLDialogElement>('designs');
  private readonly message = byId('design-message');
  private readonly frame: ReportFrame;
  private wish: DesignParams = {};
  /** Of the search under way. */
  private partial: { readonly token: string; readonly show: (answer: DesignAnswer) => void } | undefined;

  constructor(
    private readonly client: LSPClient,
    private readonly say: (word: Word) => string,
    frameScript: string,
    onChosen: (design: ChosenDesign) => void,
  ) {
    const requests = new PageRequests<DesignPage>(
      ({ inputs }, show, signal) => {
        this.partial = { token: `design-${performance.now()}`, show };
        const asked = { ...this.wish, inputs, partialResultToken: this.partial.token };
        signal.addEventListener('abort', () => client.cancelRequest(asked));
        return this.request(asked);
      },
      (update) => this.frame.post(update),
    );
    this.frame = new ReportFrame(byId('design-frames'), frameScript, (message) => {
      if (message.type === 'inputs') void requests.answer(message);
      const chosen = message.type === 'design' && chosenDesign(requests.current, message.index);
      if (!chosen) return;
      this.dialog.close();
      onChosen(chosen);
    });
    byId('design-cancel').addEventListener('click', () => this.dialog.close());
    this.dialog.addEventListener('close', () => {
      requests.cancel();
      this.frame.clear();
    });
  }

  async show(wish: DesignParams): Promise<void> {
    this.wish = wish;
    this.message.textContent = '';
    this.dialog.showModal();
    this.client.sync();
    const form = await this.request({ ...wish, inputs: {}, onlyForm: true });
    if (this.wish !== wish || !this.dialog.open) return;
    if ('problem' in form) this.message.textContent = form.problem;
    else this.frame.show(form.html, 'design');
  }

  /** Takes in a `$/progress` of the server. */
  progressed(token: unknown, answer: DesignAnswer): void {
    const { partial } = this;
    if (partial !== undefined && token === partial.token) partial.show(answer);
  }

  private request(params: DesignParams): Promise<DesignAnswer> {
    return this.client.request<DesignParams, DesignAnswer | null>(designRequest, params).then(
      (answer) => answer ?? { problem: this.say('stopped') },
      (error: { readonly message?: string }) => ({ problem: `${this.say('failed')}${error.message}` }),
    );
  }
}
