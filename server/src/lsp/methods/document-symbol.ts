import type { DocumentSymbol, DocumentSymbolParams, SymbolInformation } from 'vscode-languageserver';
import { absolute, asMap, find, type LineIndex, type Place, sanitizeLine } from '#core/base';
import { type Cluster, type FileSection, filesOf, type Instance, isIn } from '#core/input';
import { enclosingRange, toRange } from '../convert';
import { SymbolKind } from '../protocol-values';
import type { Session } from '../session';

/** The sections of a TiUP topology that hold settings instead of instances. */
const settingSections = ['global', 'monitored', 'server_configs'];

/** Answers `textDocument/documentSymbol` with a tree of sections (such as `tikv_servers`), instances and location labels. */
export function documentSymbols(
  session: Session,
  { textDocument }: DocumentSymbolParams,
): DocumentSymbol[] | SymbolInformation[] {
  const document = session.documents.get(textDocument.uri);
  if (document === undefined) return [];
  const { analysis, lines } = session.documents.read(document);
  // A patch shows what it has itself, and not what its overlay renders.
  const clusters = analysis.clusters.filter((cluster) => filesOf(cluster).includes(document.path));
  const symbols = clusters.flatMap((cluster) =>
    [...settingSymbols(cluster, document.path, lines), ...clusterSymbols(cluster, document.path, lines)].sort(
      (one, other) => one.range.start.line - other.range.start.line,
    ),
  );
  return session.client.hasHierarchicalSymbols ? symbols : flatten(symbols, textDocument.uri);
}

/** Returns a symbol for each section of settings in this file. */
function settingSymbols({ root }: Cluster, path: string, lines: LineIndex): DocumentSymbol[] {
  return settingSections.flatMap((name) => {
    const pair = find(asMap(root), name);
    if (pair === undefined || !isIn(pair.key, path)) return [];
    return makeSymbol(
      { name, detail: '', kind: SymbolKind.Module, selection: pair.key, extent: pair },
      [],
      lines,
    );
  });
}

/**
 * Returns a symbol for each section of a cluster in this file. An instance belongs to the last section that starts
 * before it.
 */
function clusterSymbols(cluster: Cluster, path: string, lines: LineIndex): DocumentSymbol[] {
  const sections = cluster.sections
    .filter(({ key }) => isIn(key, path))
    .map((section) => ({
      section,
      // A section can start before its `key`. With TiDB Operator v2, the section is a whole manifest and `key` is the
      // object's name inside it.
      from: absolute(section.place).from,
      // The section's instances, grouped by their range in the file.
      instances: new Map<string, Instance[]>(),
    }))
    .sort((one, other) => one.from - other.from);
  for (const instance of cluster.instances) {
    if (!isIn(instance.place, path)) continue;
    const { from, to } = absolute(instance.place);
    const enclosingSection = sections.findLast((candidate) => candidate.from <= from);
    if (enclosingSection === undefined) continue;
    const rangeKey = `${from}-${to}`;
    enclosingSection.instances.set(rangeKey, [...(enclosingSection.instances.get(rangeKey) ?? []), instance]);
  }
  return sections.map(({ section, instances }) => sectionSymbol(section, [...instances.values()], lines));
}

/** Returns the symbol of a section. Instances that share one place, as on Kubernetes, become a single child. */
function sectionSymbol(
  section: FileSection,
  instanceGroups: readonly Instance[][],
  lines: LineIndex,
): DocumentSymbol {
  const children = instanceGroups.flatMap((instances) => instanceSymbol(instances, lines));
  const count = instanceGroups.reduce((sum, instances) => sum + instances.length, 0);
  return makeSymbol(
    {
      name: section.name,
      detail: String(count),
      kind: SymbolKind.Module,
      selection: section.key,
      extent: section.place,
    },
    children,
    lines,
  );
}

/** Returns one symbol for instances that share a place. Its children are the labels that are written in the same block. */
function instanceSymbol([first, ...others]: readonly Instance[], lines: LineIndex): DocumentSymbol[] {
  if (first === undefined) return [];
  const name = others.length === 0 ? first.id : `${first.id} … ${others[others.length - 1]?.id ?? ''}`;
  const labels = first.labels
    .filter(({ keyAt }) => keyAt.block === first.place.block)
    .map(({ key, value, keyAt, valueAt }) =>
      makeSymbol(
        { name: key || '""', detail: value, kind: SymbolKind.Key, selection: keyAt, extent: valueAt },
        [],
        lines,
      ),
    );
  const detail = first.name?.origin === 'file' ? first.name.value : first.role;
  return [
    makeSymbol(
      { name, detail, kind: SymbolKind.Object, selection: first.head, extent: first.place },
      labels,
      lines,
    ),
  ];
}

interface SymbolSpec {
  readonly name: string;
  readonly detail: string;
  readonly kind: SymbolKind;
  /** The place that the editor selects when the user picks the symbol. */
  readonly selection: Place;
  /** The place that the symbol covers. */
  readonly extent: Place;
}

/** Returns a symbol whose range contains its name and all its children, as LSP requires. */
function makeSymbol(
  { name, detail, kind, selection, extent }: SymbolSpec,
  children: DocumentSymbol[],
  lines: LineIndex,
): DocumentSymbol {
  const selectionRange = toRange(selection, lines);
  const coveredRanges = [toRange(extent, lines), ...children.map((child) => child.range)];
  const [shownName, shownDetail] = [sanitizeLine(name), sanitizeLine(detail)];
  return {
    name: shownName,
    detail: shownDetail,
    kind,
    range: coveredRanges.reduce(enclosingRange, selectionRange),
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
