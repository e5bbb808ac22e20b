import type { CancellationToken, Position } from 'vscode-languageserver';
import type { OpenDocument } from '../documents/document';
import { verdictLines } from '../lenses/cluster-row';
import { survivalOf } from '../lenses/survival';
import type { Session } from '../session';

/** On the line of the lens: the summary of the verdict, and how it is calculated. */
export async function survivalHover(
  session: Session,
  document: OpenDocument,
  { line }: Position,
  token: CancellationToken,
): Promise<string[]> {
  const here = verdictLines(session.documents.read(document), document.path).find((one) => one.line === line);
  if (here === undefined) return [];
  const survival = await survivalOf(session, document, here.index, token);
  return survival === undefined ? [] : [survival.markdown];
}
