import type { DefinitionParams, Location } from 'vscode-languageserver';
import type { Session } from '../session';
import { readScope } from './name-scope';
import { nameUses, toLocations } from './name-uses';

/**
 * Answers `textDocument/definition`. A label's key leads to its level, and a host leads to its entry in the plan. A
 * name without a definition leads to its first use.
 */
export function definition(session: Session, { textDocument, position }: DefinitionParams): Location[] {
  const document = session.documents.get(textDocument.uri);
  if (document === undefined) return [];
  const scope = readScope(session, document);
  const uses = nameUses(scope, document, position);
  if (uses === undefined) return [];
  const given = uses.all.filter(({ defines }) => defines);
  return toLocations(scope, given.length > 0 ? given : uses.all.slice(0, 1));
}
