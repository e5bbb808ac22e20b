/** Lays out the figures of `size` in one table for each subject. Equal stores, machines and zones share a row. */

import { groupBy } from '../../../../base/collections/maps';
import {
  formatIn,
  type Language,
  message,
  render,
  type Template,
  tr,
} from '../../../../base/messages/message';
import { paragraph } from '../../../../base/messages/punctuation';
import type { Figure } from '../../../../model/results/size-result';
import { componentNames } from '../../../../model/sizing/components';
import type { Section } from '../../../summary';
import { leftColumn, rightColumn } from '../../parts';
import { printEstimate } from './estimate';

const messages = {
  figure: tr('Figure'),
  value: tr('Value'),
  range: tr('Range'),
  explain: tr('Name for --explain'),
  scoped: tr('{title} ({scope})'),
  ofLimit: tr('share of the limit'),
  machine: tr('machine {name}'),
  table: tr('table {name}'),
  each: tr('each of {count} {role}'),
  eachMachine: tr('each of {count} machines'),
  eachDomain: tr('each of {count} {level}s'),
  eachNode: tr('each of {count} nodes'),
  example: tr('{each}, such as {scope}'),
  whole: tr('All TiKV disks together'),
  byFormula: tr('What the formulas give'),
  differs: tr(
    'The formulas count for the data and the load alone, so the need at the top can differ. The last row includes all other roles, and counts a shared machine once.',
  ),
  role: tr('Role'),
  nodes: tr('Nodes'),
  cores: tr('Cores'),
  memory: tr('Memory'),
  disk: tr('Disk'),
  total: tr('All machines'),
  origin: tr('How a figure is calculated'),
  howTo: tr('`--explain FIGURE` shows how a figure is calculated.'),
  further: tr('Beside the names in the tables, it takes {names}.'),
};

/** The tables, each with the names that it takes. The first that matches wins, and the last takes the rest. */
const subjects = {
  storage: [tr('Space on the disks'), /^(?:storage\.|tikv\.diskUse|tiflash\.(?:perRe|firstDisk|cacheSh))/],
  io: [tr('Reads and writes of the disks'), /^tikv\.(?:disk[A-Z]|backgroundTraffic|writeLimit)/],
  memory: [tr('Caches and limits of memory'), /^(?:memory\.|pd\.regionMemory|tiflash\.hotCacheShare)/],
  regions: [tr('Regions'), /^(?:regions\.|table\.|pd\.heartbeats|tikv\.(?:regionUse|hotWrites))/],
  load: [tr('CPU use and latency'), /^(?:latency\.|pd\.timestamp|\w+\.(?:coresNeeded|cpuUse|use)$)/],
  network: [tr('Network'), /\.traffic$/],
  cost: [tr('Cost'), /\.cost$/],
  backups: [tr('Backup, restore and import'), /^(?:backup|restore|import)\./],
  other: [tr('Further figures'), /./],
} as const satisfies Record<string, readonly [Template, RegExp]>;

export type FigureSubject = keyof typeof subjects;

const roles = ['tikv', 'tidb', 'tiflash', 'pd', 'total'] as const;
const totals = { count: messages.nodes, cores: messages.cores, memory: messages.memory, disk: messages.disk };

/** Returns true for a figure that the table of the roles or that of the formulas' totals shows. */
export function isTotal({ name }: Figure): boolean {
  const [role, kind = ''] = name.split('.');
  return roles.some((one) => one === role) && (kind in totals || kind === 'present');
}

/** Returns the table of each subject. It has no rows if no figure belongs to it. */
export function figureSections(figures: readonly Figure[], language: Language) {
  const format = formatIn(language);
  const bySubject = groupBy(
    figures,
    ({ name }) => Object.entries(subjects).find(([, [, names]]) => names.test(name))?.[0],
  );
  return (subject: FigureSubject): Section => {
    const kinds = groupBy(
      bySubject.get(subject) ?? [],
      (one) => `${one.name} ${one.title} ${levelOf(one.scope)}`,
    );
    const rows = [...kinds.values()].flatMap((kind) => rowsOf(kind, language));
    const hasRanges = rows.some(({ range }) => range);
    return {
      id: `figures-${subject}`,
      title: format(subjects[subject][0]),
      table: {
        columns: [
          leftColumn(format(messages.figure)),
          rightColumn(format(messages.value)),
          ...(hasRanges ? [leftColumn(format(messages.range))] : []),
          { ...leftColumn(format(messages.explain)), isForFlag: true },
        ],
        rows: rows.map(({ title, value, range, name }) => [
          title,
          value,
          ...(hasRanges ? [range] : []),
          name,
        ]),
      },
    };
  };
}

/** Returns one row for each distinct value of a figure. */
function rowsOf(kind: readonly Figure[], language: Language) {
  const format = formatIn(language);
  // Each table of the database keeps its name.
  const groups = groupBy(kind, ({ text, scope }) => (levelOf(scope) === 'table' ? scope : text));
  return [...groups.values()].map((equal) => {
    const [first] = equal;
    const { name } = first;
    const isWhole = name === 'storage.capacity' && first.scope === 'cluster';
    const title = isWhole ? format(messages.whole) : first.title;
    const isOfLimit = name === 'tikv.cpuUse' || name === 'tidb.use';
    const scope = isOfLimit ? format(messages.ofLimit) : scopeText(equal, groups.size === 1, language);
    return {
      name,
      title: scope ? format(messages.scoped, { title, scope }) : title,
      ...estimateOf(first, language),
    };
  });
}

function estimateOf({ low, value, high, unit, family }: Figure, language: Language) {
  return printEstimate({ low, mid: value, high }, unit, family ?? 'decimal', language);
}

/** Returns the last label of a scope such as `zone=z1`, or `node` for a node. Empty for the cluster or a component. */
function levelOf(scope: string): string {
  if (scope === 'cluster' || scope in componentNames) return '';
  return [...scope.matchAll(/([\w.-]+)=/g)].at(-1)?.[1] ?? 'node';
}

/** Names what has these equal figures. With `isAll`, no other has a different one. */
function scopeText(equal: readonly [Figure, ...Figure[]], isAll: boolean, language: Language): string {
  const format = formatIn(language);
  const [{ name: figure, scope }] = equal;
  const level = levelOf(scope);
  if (level === '') return '';
  const count = equal.length;
  const name = scope.slice(scope.indexOf('=') + 1);
  const isNamed = level === 'machine' || level === 'table';
  if (count === 1) return isNamed ? format(messages[level], { name }) : scope.replaceAll('=', ' ');
  // The title of a memory limit names the role, and only TiKV has the other figures of a node.
  const ofNodes = figure === 'memory.process' ? messages.eachNode : messages.each;
  const template =
    level === 'node' ? ofNodes : level === 'machine' ? messages.eachMachine : messages.eachDomain;
  const each = format(template, { count, level, role: componentNames.tikv });
  return isAll ? each : format(messages.example, { each, scope: name });
}

/** Returns the nodes and the hardware that the formulas ask for, with one row for each role. */
export function totalsSection(figures: readonly Figure[], language: Language): Section {
  const format = formatIn(language);
  const cell = (name: string) => {
    const figure = figures.find((one) => one.name === name);
    if (figure === undefined) return '';
    // The hardware follows from the count, so only the count has a range.
    const isCount = figure.unit === 'count';
    const exact = { ...figure, low: figure.value, high: figure.value };
    const { value } = estimateOf(figure.unit === 'cores' ? { ...exact, unit: 'count' } : exact, language);
    const scope = isCount && estimateOf(figure, language).range;
    return scope ? format(messages.scoped, { title: value, scope }) : value;
  };
  const rows = roles.flatMap((role) => {
    const cells = Object.keys(totals).map((kind) => cell(`${role}.${kind}`));
    return cells.some(Boolean)
      ? [[role === 'total' ? format(messages.total) : componentNames[role], ...cells]]
      : [];
  });
  const columns = [
    leftColumn(format(messages.role)),
    ...Object.values(totals).map((title) => rightColumn(format(title))),
  ];
  return {
    id: 'figures-totals',
    title: format(messages.byFormula),
    text: rows.length > 0 ? format(messages.differs) : '',
    table: { columns, rows },
  };
}

/** Says how to see a derivation, and lists the names that stand in no table. */
export function explainSection(names: readonly string[], language: Language): Section {
  const format = formatIn(language);
  const sentences = [
    message(messages.howTo),
    ...(names.length > 0 ? [message(messages.further, { names: names.join(', ') })] : []),
  ];
  return { id: 'explain', title: format(messages.origin), text: render(paragraph(sentences), language) };
}
