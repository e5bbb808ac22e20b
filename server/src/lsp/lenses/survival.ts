import type { CancellationToken } from 'vscode-languageserver';
import type { OpenDocument } from '../documents/document';
import { answerAtRest } from '../idle-answer';
import type { Session } from '../session';
import type { Survival } from '../work/survival';

/** What a cluster of a document survives; of a template only that it is one. */
export function survivalOf(
  session: Session,
  document: OpenDocument,
  cluster: number,
  token: CancellationToken,
): Promise<Survival | undefined> {
  return answerAtRest(session, document, 'survival', { cluster }, token);
}
