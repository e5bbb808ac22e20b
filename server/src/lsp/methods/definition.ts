import type { DefinitionParams, Location } from 'vscode-languageserver';
import type { Session } from '../session';
import { analysisScope } from './name-scope';
import { nameUses, toLocations } from './name-uses';

/**
 * Answers `textDocument/definition`. A label's key leads to its entry in `location-labels`, and a host leads to its
 * entry in the plan. A name without a definition leads to its first use.
 */
export function definition(session: Session, { textDocument, position }: DefinitionParams): Location[] {
  const document = session.documents.get(textDocument.uri);
  if (document === undefined) return [];
  const scope = analysisScope(session, document);
  const uses = nameUses(scope, document, position);
  if (uses === undefined) return [];
  const definitions = uses.all.filter(({ defines }) => defines);
  return toLocations(scope, definitions.length > 0 ? definitions : uses.all.slice(0, 1));
}
