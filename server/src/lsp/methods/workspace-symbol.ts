import type { SymbolInformation, WorkspaceSymbolParams } from 'vscode-languageserver';
import { sanitizeLine } from '#core/base';
import { toRange } from '../convert';
import { SymbolKind } from '../protocol-values';
import type { Session } from '../session';

/** The maximum number of symbols in an answer. Further typing narrows the list. */
const symbolsMost = 200;

/** Answers `workspace/symbol` with the instances of the open topologies, matched by address, name or component. */
export function workspaceSymbols(session: Session, { query }: WorkspaceSymbolParams): SymbolInformation[] {
  const wanted = query.toLowerCase();
  const found: SymbolInformation[] = [];
  for (const document of session.documents.all()) {
    const { clusters, lines } = session.documents.read(document);
    for (const { instances, name: cluster } of clusters) {
      const containerName = sanitizeLine(cluster);
      for (const { id, role, name, head } of instances) {
        if (found.length === symbolsMost) return found;
        const title = sanitizeLine([id, role, name?.value ?? ''].filter((part) => part !== '').join(' '));
        if (head.block.path !== document.path || !title.toLowerCase().includes(wanted)) continue;
        const location = { uri: document.uri, range: toRange(head, lines) };
        found.push({ name: title, kind: SymbolKind.Object, location, containerName });
      }
    }
  }
  return found;
}
