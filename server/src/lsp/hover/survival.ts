import type { CancellationToken, Position } from 'vscode-languageserver';
import { toRange } from '../convert';
import type { OpenDocument } from '../documents/document';
import { lensSection } from '../lenses/code-lens';
import { survivalOf } from '../lenses/survival';
import type { Session } from '../session';

/** On the line of the lens: the summary of the verdict, and how it is calculated. */
export async function survivalHover(
  session: Session,
  document: OpenDocument,
  { line }: Position,
  token: CancellationToken,
): Promise<string[]> {
  const { clusters, lines } = session.documents.read(document);
  const index = clusters.findIndex((cluster) => {
    const section = lensSection(cluster, document.path);
    return section !== undefined && toRange(section.key, lines).start.line === line;
  });
  if (index < 0) return [];
  const survival = await survivalOf(session, document, index, token);
  return survival === undefined ? [] : [survival.markdown];
}
