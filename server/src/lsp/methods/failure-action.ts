/** Offers *Show what fails*, which simulates the failure that a finding makes fatal. */

import type { CodeAction, CodeActionParams } from 'vscode-languageserver';
import { absolute, tr, translate } from '#core/base';
import { mayCostQuorum } from '#core/editor';
import { commands } from '../../protocol/requests';
import { toRange, touches } from '../convert';
import type { OpenDocument } from '../documents/document';
import { askOnce } from '../idle-answer';
import { CodeActionKind } from '../protocol-values';
import { languageOf, type Session } from '../session';

export const showWhatFails = tr('Show what fails');

/** The longest time for which the fixes wait for the worker. Its later answer is kept for the next request. */
const patienceMs = 1500;

/** Returns the action for the first finding in the range that costs a quorum. */
export async function failureAction(
  session: Session,
  document: OpenDocument,
  { range, context }: CodeActionParams,
): Promise<CodeAction[]> {
  const { findings, lines, hasSyntaxError } = session.documents.read(document);
  const suspects = findings.filter((one) => mayCostQuorum(one) && touches(toRange(one.at, lines), range));
  if (hasSyntaxError || suspects.length === 0) return [];
  const timeout = new Promise<void>((resume) => session.host.after(patienceMs, resume));
  for (const params of suspects.map(({ code, at }) => ({ code, offset: absolute(at).from }))) {
    const answer = askOnce(session, document, 'findingLoss', params).catch((error: unknown) =>
      session.log.report('findingLoss', error),
    );
    const loss = await Promise.race([answer, timeout]);
    if (loss === null) continue;
    if (!loss) break;
    const title = translate(showWhatFails, languageOf(session, document.uri));
    const command = {
      title,
      command: commands.simulateFailure,
      arguments: failureArguments(document.uri, loss.fail, loss.cluster),
    };
    const diagnostics = context.diagnostics.filter(({ code }) => code === params.code);
    return [{ title, kind: CodeActionKind.QuickFix, diagnostics, command }];
  }
  return [];
}

/** Returns the arguments of the command that simulates only this failure. */
export function failureArguments(uri: string, fail: string, cluster: string): string[] {
  return [uri, fail, cluster, 'alone'];
}
