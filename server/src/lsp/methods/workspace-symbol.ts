import type { SymbolInformation, WorkspaceSymbolParams } from 'vscode-languageserver';
import { sanitizeLine } from '#core/base';
import { rangeIn } from '../convert';
import { SymbolKind } from '../protocol-values';
import type { Session } from '../session';

/** The maximum number of symbols in an answer. Further typing narrows the list. */
const maxSymbols = 200;

/** Answers `workspace/symbol` with the instances of the open topologies, matched by address, name or component. */
export function workspaceSymbols(session: Session, { query }: WorkspaceSymbolParams): SymbolInformation[] {
  const lowerQuery = query.toLowerCase();
  const symbols: SymbolInformation[] = [];
  for (const document of session.documents.all()) {
    const { clusters, analysis } = session.documents.read(document);
    for (const { instances, name: clusterName } of clusters) {
      const containerName = sanitizeLine(clusterName);
      for (const { id, role, name, head: instancePlace } of instances) {
        if (symbols.length === maxSymbols) return symbols;
        const title = sanitizeLine([id, role, name?.value ?? ''].filter((part) => part !== '').join(' '));
        const range =
          title.toLowerCase().includes(lowerQuery) && rangeIn(document.path, instancePlace, analysis);
        if (!range) continue;
        const location = { uri: document.uri, range };
        symbols.push({ name: title, kind: SymbolKind.Object, location, containerName });
      }
    }
  }
  return symbols;
}
