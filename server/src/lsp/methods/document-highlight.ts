import type { DocumentHighlight, DocumentHighlightParams } from 'vscode-languageserver';
import type { Session } from '../session';
import { analysisScope } from './name-scope';
import { nameUses, toLocations } from './name-uses';

/** Answers `textDocument/documentHighlight` with the uses, in this file, of the name under the cursor. */
export function documentHighlights(
  session: Session,
  { textDocument, position }: DocumentHighlightParams,
): DocumentHighlight[] {
  const document = session.documents.get(textDocument.uri);
  if (document === undefined) return [];
  const scope = analysisScope(session, document);
  const uses = nameUses(scope, document, position);
  if (uses === undefined) return [];
  const locationsInFile = toLocations(scope, uses.all).filter(({ uri }) => uri === document.uri);
  return locationsInFile.map(({ range }) => ({ range }));
}
