import { window } from 'vscode';
import type { EditQuestion, ReportActionParams } from '../../../server/src/protocol/report-action';
import { type ActionHost, Actions } from '../../webview/acts/actions';

/** Asks for the values of an edit of the cluster, tries it while the user types, and then makes it. */
export async function askEdit(host: ActionHost, question: EditQuestion): Promise<void> {
  const { uri, cluster, title, prompt, before, example, after } = question;
  const paramsOf = (kind: 'steps' | 'what-if', text: string): ReportActionParams => ({
    uri,
    cluster,
    action: { kind, wanted: { edits: before + text.trim() + after } },
  });
  const answer = await window.showInputBox({
    title,
    prompt,
    placeHolder: example,
    // Pairs are easier to change than to type. A mere name is never filled in, because only the user knows it.
    value: example.includes('=') ? example : '',
    ignoreFocusOut: true,
    validateInput: async (text) => {
      const tried = text.trim() === '' ? undefined : await host.request(paramsOf('steps', text));
      return tried && 'message' in tried ? tried.message : undefined;
    },
  });
  if (answer?.trim()) await new Actions(host).carryOut(paramsOf('what-if', answer));
}
