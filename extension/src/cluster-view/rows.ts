import { l10n, ThemeColor, ThemeIcon, TreeItem, TreeItemCollapsibleState } from 'vscode';
import type { TreeRow, WorkspaceCluster } from '../../../server/src/protocol/clusters';
import { commands } from '../../../server/src/protocol/requests';
import type { ClusterFile } from './cluster-files';

/** The commands of the rows. Each takes a `Row`. */
export const rowCommands = {
  fail: 'regionwise.clusters.fail',
  goTo: 'regionwise.clusters.goTo',
  simulate: 'regionwise.clusters.simulate',
} as const;

export interface Row {
  /** An id that is stable across edits, so that expanded rows stay expanded. */
  readonly id: string;
  readonly file: ClusterFile;
  readonly cluster: WorkspaceCluster;
  readonly content: TreeRow;
}

const statusIcons = {
  ok: ['check', 'testing.iconPassed'],
  warning: ['warning', 'list.warningForeground'],
  failed: ['close', 'list.errorForeground'],
  unknown: ['question', 'descriptionForeground'],
} as const;

const kindIcons: Readonly<Record<TreeRow['kind'], string>> = {
  cluster: 'question',
  verdict: 'question',
  domain: 'layers',
  machine: 'server',
  pod: 'package',
  group: 'list-flat',
  scenario: 'beaker',
};

/** Returns a row for each cluster. Clusters with the same name also show their paths. */
export function clusterRows(files: readonly ClusterFile[]): Row[] {
  const all = files.flatMap((file) => (file.answer?.clusters ?? []).map((cluster) => ({ file, cluster })));
  return all.map(({ file, cluster }) => {
    const { uri, name, path, tree } = cluster;
    const hasNamesake = all.some((other) => other.cluster !== cluster && other.cluster.name === name);
    const label = hasNamesake ? `${cluster.cluster ?? name} (${path})` : name;
    const failed = l10n.t('No verdict. The log of Regionwise has the cause.');
    const content: TreeRow =
      tree !== undefined && file.isCurrent
        ? { ...tree, label }
        : { kind: 'cluster', label, detail: file.isCurrent ? failed : '…', children: tree?.children ?? [] };
    return { id: `${uri} ${file.answer?.clusters.indexOf(cluster)}`, file, cluster, content };
  });
}

export function rowsBelow(parent: Row): Row[] {
  const seen = new Map<string, number>();
  return parent.content.children.map((content) => {
    const count = (seen.get(content.label) ?? 0) + 1;
    seen.set(content.label, count);
    return { ...parent, id: `${parent.id}/${count} ${content.label}`, content };
  });
}

/** Returns the tree item of a row. `isAlone` is true if the workspace has one cluster, which is then expanded. */
export function treeItem(row: Row, isAlone: boolean): TreeItem {
  const { kind, label, detail, verdict, fail, at, tab, children } = row.content;
  const isCluster = kind === 'cluster';
  const item = new TreeItem(label);
  item.id = row.id;
  item.description = isCluster ? [detail, row.cluster.detail].filter(Boolean).join(' · ') : detail;
  item.tooltip = [
    label,
    ...(isCluster
      ? [verdict ?? detail, row.cluster.path]
      : [kind === 'scenario' && verdict ? '' : detail, verdict]),
  ]
    .filter(Boolean)
    .join('\n');
  item.iconPath = iconOf(row);
  item.contextValue = [
    ...(isCluster || fail !== undefined ? ['fail'] : []),
    ...(isCluster || at !== undefined ? ['goTo'] : []),
    ...(kind === 'scenario' ? ['simulate'] : []),
  ].join(' ');
  if (isCluster && isAlone) item.collapsibleState = TreeItemCollapsibleState.Expanded;
  else if (isCluster || children.length > 0) item.collapsibleState = TreeItemCollapsibleState.Collapsed;
  else if (tab)
    item.command = { title: label, command: commands.showReport, arguments: [row.cluster.uri, tab] };
  else item.command = { title: label, command: rowCommands.goTo, arguments: [row] };
  return item;
}

function iconOf({ file, content: { kind, status, isSimulated } }: Row): ThemeIcon {
  if (kind === 'cluster' && !file.isCurrent) return new ThemeIcon('loading~spin');
  if (status === undefined) return new ThemeIcon(kindIcons[kind]);
  const [icon, colour] = statusIcons[status];
  return new ThemeIcon(isSimulated ? 'flame' : icon, new ThemeColor(colour));
}
