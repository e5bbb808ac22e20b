/** Builds the summary of `import`: what was found, what is missing, and the next command. */

import { shellWord } from '../../answers/actions/shell';
import { groupBy } from '../../base/collections/maps';
import { roleName } from '../../base/facts/roles';
import { formatIn, type Language, tr } from '../../base/messages/message';
import { printBytes, printNumber } from '../../base/units/print';
import type { ImportResult } from '../../model/results/import-result';
import type { Summary } from '../summary';
import { left, right } from './parts';

const messages = {
  component: tr('Component'),
  count: tr('Count'),
  state: tr('State'),
  address: tr('Address'),
  labels: tr('Labels'),
  table: tr('Table'),
  rows: tr('Rows'),
  size: tr('Size'),
  key: tr('Key'),
  nodes: tr('Nodes'),
  allNodes: tr('all nodes'),
  tables: tr('Tables'),
  allTables: tr('all tables'),
  measured: tr('Measured'),
  allMeasured: tr('the measured values'),
  missing: tr('Missing: {what}. {how}'),
  survive: tr('Ask what the cluster survives.'),
  design: tr('Find a cluster for these tables. Give your QPS with --qps.'),
  write: tr('Nothing was written. Add --output DIR for the files.'),
};

/** The number of tables that are shown unfolded, the largest first. */
const tablesMost = 5;

/** Returns the summary of an import. `isWritten` is true if the result's files were written to disk. */
export function importSummary(result: ImportResult, language: Language, isWritten: boolean): Summary {
  const { outcome, nodes, measured, missing, files, version } = result;
  const format = formatIn(language);
  const tables = result.tables.toSorted((a, b) => (b.dataBytes ?? 0) - (a.dataBytes ?? 0));
  const tableOf = (shown: typeof tables) => ({
    columns: [
      left(format(messages.table)),
      right(format(messages.rows)),
      right(format(messages.size)),
      left(format(messages.key)),
    ],
    rows: shown.map(({ name, rows, dataBytes, primary = '' }) => [
      name,
      rows === undefined ? '' : printNumber(rows),
      dataBytes === undefined ? '' : printBytes(dataBytes),
      primary,
    ]),
  });
  const components = {
    columns: [left(format(messages.component)), right(format(messages.count)), left(format(messages.state))],
    rows: [...groupBy(nodes, ({ component }) => component)].map(([component, own]) => [
      roleName(component),
      `${own.length}`,
      [...groupBy(own, ({ state = '' }) => state)]
        .flatMap(([state, { length }]) => (state ? `${length} ${state}` : []))
        .join(', '),
    ]),
  };
  const all = {
    columns: [messages.component, messages.address, messages.state, messages.labels].map((title) =>
      left(format(title)),
    ),
    rows: nodes.map(({ component, address, state = '', labels = {} }) => [
      roleName(component),
      address,
      state,
      Object.entries(labels)
        .map(([key, value]) => `${key.split('/').at(-1)}=${value}`)
        .join(' '),
    ]),
  };
  const [first = ''] = files;
  const hasTopology = !first.endsWith('.plan.yaml');
  // If no table size is known, `design` needs the total size as a flag.
  const hasSize =
    measured.length > 0 || tables.some(({ rows, dataBytes }) => (rows ?? dataBytes) !== undefined);
  const size = hasTopology || hasSize ? '' : ' --innodb-size SIZE';
  // The dump of the Regions is read only with `--state`.
  const folder = files.find((path) => /state[\\/]region\.json$/.test(path))?.replace(/.region\.json$/, '');
  const state = hasTopology && folder !== undefined ? ` --state ${shellWord(folder)}` : '';
  const next = {
    title: format(hasTopology ? messages.survive : messages.design),
    commands: [`regionwise ${hasTopology ? 'survive' : 'design'} ${shellWord(first)}${size}${state}`],
  };
  return {
    outcome,
    subject: [...(version === undefined ? [] : [version]), ...(isWritten ? [first] : [])],
    figures: [],
    ...(nodes.length > 0
      ? { table: components }
      : tables.length > 0 && { table: tableOf(tables.slice(0, tablesMost)) }),
    notes: [
      ...missing.map(({ what, how }) => ({
        text: format(messages.missing, { what: what.replace(/^The /, 'the '), how }),
      })),
      ...(isWritten ? [] : [{ text: format(messages.write) }]),
    ],
    next: isWritten ? [next] : [],
    sections: [
      { id: 'nodes', title: format(messages.nodes), contents: format(messages.allNodes), table: all },
      {
        id: 'tables',
        title: format(messages.tables),
        contents: format(messages.allTables),
        table: tableOf(tables),
      },
      {
        id: 'measured',
        title: format(messages.measured),
        contents: format(messages.allMeasured),
        items: measured.map(({ key, value, source }) => ({ text: `${key}: ${value}`, note: source })),
      },
    ].filter(({ table, items }) => (table?.rows ?? items ?? []).length > 0),
  };
}
