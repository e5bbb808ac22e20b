import type { DocumentSymbol, DocumentSymbolParams, SymbolInformation } from 'vscode-languageserver';
import { absolute, type LineIndex, type Place, sanitizeLine } from '#core/base';
import { type Cluster, type Instance, isIn, type Section } from '#core/input';
import { hull, toRange } from '../convert';
import { SymbolKind } from '../protocol-values';
import type { Session } from '../session';

/** Answers `textDocument/documentSymbol` with a tree of sections, instances and location labels. */
export function documentSymbols(
  session: Session,
  { textDocument }: DocumentSymbolParams,
): DocumentSymbol[] | SymbolInformation[] {
  const document = session.documents.get(textDocument.uri);
  if (document === undefined) return [];
  const { clusters, lines } = session.documents.read(document);
  const symbols = clusters.flatMap((cluster) => clusterSymbols(cluster, document.path, lines));
  return session.client.hasHierarchicalSymbols ? symbols : flatten(symbols, textDocument.uri);
}

function clusterSymbols(cluster: Cluster, path: string, lines: LineIndex): DocumentSymbol[] {
  const sections = cluster.sections
    .filter(({ key }) => isIn(key, path))
    .map((section) => ({
      section,
      // Use the start of the whole section, because an object of TiDB Operator 2 begins above its name.
      from: absolute(section.place).from,
      instances: new Map<string, Instance[]>(),
    }))
    .sort((one, other) => one.from - other.from);
  for (const instance of cluster.instances) {
    if (!isIn(instance.place, path)) continue;
    const { from, to } = absolute(instance.place);
    const home = sections.findLast((candidate) => candidate.from <= from);
    if (home === undefined) continue;
    const key = `${from}-${to}`;
    home.instances.set(key, [...(home.instances.get(key) ?? []), instance]);
  }
  return sections.map(({ section, instances }) => sectionSymbol(section, [...instances.values()], lines));
}

/** Returns the symbol of a section. Instances that share one place, as on Kubernetes, become a single child. */
function sectionSymbol(section: Section, places: readonly Instance[][], lines: LineIndex): DocumentSymbol {
  const children = places.flatMap((instances) => instanceSymbol(instances, lines));
  const count = places.reduce((sum, instances) => sum + instances.length, 0);
  return nested(
    {
      name: section.name,
      detail: String(count),
      kind: SymbolKind.Module,
      at: section.key,
      over: section.place,
    },
    children,
    lines,
  );
}

function instanceSymbol([first, ...more]: readonly Instance[], lines: LineIndex): DocumentSymbol[] {
  if (first === undefined) return [];
  const name = more.length === 0 ? first.id : `${first.id} … ${more[more.length - 1]?.id ?? ''}`;
  const labels = first.labels
    .filter(({ keyAt }) => keyAt.block === first.place.block)
    .map(({ key, value, keyAt, valueAt }) =>
      nested({ name: key || '""', detail: value, kind: SymbolKind.Key, at: keyAt, over: valueAt }, [], lines),
    );
  const detail = first.name?.origin === 'file' ? first.name.value : first.role;
  return [
    nested({ name, detail, kind: SymbolKind.Object, at: first.head, over: first.place }, labels, lines),
  ];
}

interface Named {
  readonly name: string;
  readonly detail: string;
  readonly kind: SymbolKind;
  readonly at: Place;
  readonly over: Place;
}

/** Returns a symbol whose range contains its name and all its children, as LSP requires. */
function nested(
  { name, detail, kind, at, over }: Named,
  children: DocumentSymbol[],
  lines: LineIndex,
): DocumentSymbol {
  const selectionRange = toRange(at, lines);
  const parts = [toRange(over, lines), ...children.map((child) => child.range)];
  const [shownName, shownDetail] = [sanitizeLine(name), sanitizeLine(detail)];
  return {
    name: shownName,
    detail: shownDetail,
    kind,
    range: parts.reduce(hull, selectionRange),
    selectionRange,
    children,
  };
}

/** Flattens the symbols for a client without hierarchical symbols. Each symbol names its parent. */
function flatten(symbols: readonly DocumentSymbol[], uri: string, parent?: string): SymbolInformation[] {
  return symbols.flatMap(({ name, kind, range, children }) => [
    { name, kind, location: { uri, range }, ...(parent === undefined ? {} : { containerName: parent }) },
    ...flatten(children ?? [], uri, name),
  ]);
}
