import type { LSPClient } from '@codemirror/lsp-client';
import { FormHost, type FormInputs } from '../../../extension/webview/form/host';
import {
  type PlanFormAnswer,
  type PlanFormParams,
  planFormRequest,
} from '../../../server/src/protocol/plan-form';
import {
  type ReportActionAnswer,
  type ReportActionParams,
  reportActionRequest,
} from '../../../server/src/protocol/report-action';
import { areCurrent, showNotice } from './action-host';
import { byId } from './document';
import type { Editors } from './editors';
import { ReportFrame } from './report-frame';

/** The dialog with the form for sizing. The plan is kept in the address like every file, so saving only closes the dialog. */
export class FormDialog {
  private readonly dialog = byId<HTMLDialogElement>('form');
  private readonly frame: ReportFrame;
  /** The inputs that are not in a plan, by topology. */
  private readonly unwritten = new Map<string, FormInputs>();
  private host: FormHost | undefined;

  constructor(
    private readonly client: LSPClient,
    private readonly editors: Editors,
    frameScript: string,
    private readonly failed: () => string,
  ) {
    this.frame = new ReportFrame(byId('form-frames'), frameScript, (message) =>
      this.host?.handleMessage(message),
    );
    byId('form-close').addEventListener('click', () => this.dialog.close());
    this.dialog.addEventListener('close', () => {
      void this.host?.flush();
      this.frame.clear();
      // A dialog gives the focus back by itself, except to a frame.
      byId('frames').querySelector('iframe')?.contentWindow?.focus();
    });
  }

  readonly open = async (uri: string, cluster?: string, keys?: readonly string[]): Promise<void> => {
    const { client, editors, dialog, frame } = this;
    this.host = new FormHost(
      {
        request: async (params) => {
          client.sync();
          const asked = { ...params, uri, cluster };
          const answer = await client.request<PlanFormParams, PlanFormAnswer | null>(planFormRequest, asked);
          return answer ?? { message: this.failed() };
        },
        apply: async (changes) => {
          if (!areCurrent(client, changes)) return 'outdated';
          for (const change of changes) editors.edit(change.uri, change.edits);
          return 'done';
        },
        load: ({ html }) => {
          if (!dialog.open) dialog.showModal();
          frame.show(html, uri);
        },
        post: (update) => frame.post(update),
        storeUnwritten: (inputs) => this.unwritten.set(uri, inputs),
        measureSample: async () => {
          const asked = { uri, action: { kind: 'sample' } } as const;
          const answer = await client.request<ReportActionParams, ReportActionAnswer | null>(
            reportActionRequest,
            asked,
          );
          return answer && 'message' in answer ? answer.message : this.failed();
        },
        save: async () => true,
        close: () => dialog.close(),
      },
      this.unwritten.get(uri) ?? {},
    );
    showNotice((await this.host.show(keys)) ?? '');
  };
}
