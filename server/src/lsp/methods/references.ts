import type { Location, ReferenceParams } from 'vscode-languageserver';
import type { Session } from '../session';
import { folderScope } from './name-scope';
import { nameUses, toLocations } from './name-uses';

/**
 * Answers `textDocument/references` for a host, a label's key or value, or a PD member. The search includes placement
 * rules and policies.
 */
export async function references(session: Session, params: ReferenceParams): Promise<Location[]> {
  const document = session.documents.get(params.textDocument.uri);
  if (document === undefined) return [];
  const scope = await folderScope(session, document);
  const uses = nameUses(scope, document, params.position);
  const { includeDeclaration } = params.context;
  const requestedUses = uses?.all.filter(({ defines }) => includeDeclaration || !defines) ?? [];
  return toLocations(scope, requestedUses);
}
