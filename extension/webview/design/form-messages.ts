/** The messages with which a page opens and sends a form of the tab *Design*. */

import {
  type EditFormAnswer,
  type EditFormParams,
  editFormRequest,
} from '../../../server/src/protocol/edit-form';

export interface EditFormMessage {
  readonly type: 'edit-form';
  readonly serial: number;
  readonly params: Omit<EditFormParams, 'uri'>;
}

/** The answer to the message with the same `serial`. */
export interface EditFormUpdate {
  readonly type: 'edit-form';
  readonly serial: number;
  readonly answer: EditFormAnswer;
}

/** Validates the message. The server validates the proposal and the values. */
export function readEditForm({
  serial,
  params,
}: Readonly<Record<string, unknown>>): EditFormMessage | undefined {
  const { cluster, wanted, kind, subject, submit, values, confirmed, pasted } = Object(params);
  return typeof serial === 'number' && [cluster, kind, subject].every((text) => typeof text === 'string')
    ? {
        type: 'edit-form',
        serial,
        params: { cluster, wanted, kind, subject, submit, values, confirmed, pasted },
      }
    : undefined;
}

interface FormHost {
  request<Answer>(
    method: string,
    params: { readonly uri: string },
    signal: AbortSignal,
  ): Promise<Answer | null>;
  post(update: EditFormUpdate): void;
  explainMissingReport(error?: unknown): string;
}

/** Passes a message on to the server, and its answer back. A newer request replaces this one there. */
export async function answerEditForm(
  host: FormHost,
  uri: string,
  { serial, params }: EditFormMessage,
): Promise<void> {
  const missing = (error?: unknown) => ({ problem: host.explainMissingReport(error) });
  const answer = await host
    .request<EditFormAnswer>(editFormRequest, { ...params, uri }, new AbortController().signal)
    .catch(missing);
  host.post({ type: 'edit-form', serial, answer: answer ?? missing() });
}
