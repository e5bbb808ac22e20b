/**
 * Builds the summary of the `import` command: what was found, what is missing, and the next command. An import finds
 * either the nodes of a cluster, or the tables of a database.
 */

import { groupBy } from '../../base/collections/maps';
import { roleName } from '../../base/facts/roles';
import { formatIn, type Language, message, tr } from '../../base/messages/message';
import { printBytes, printNumber } from '../../base/units/print';
import type { ImportResult } from '../../model/results/import-result';
import type { Summary } from '../summary';
import { historySummary } from './import/history';
import { importStatements } from './import/statements';
import { assumptionSection, leftColumn, rightColumn, withoutEmptyColumns } from './parts';

const messages = {
  component: tr('Component'),
  count: tr('Count'),
  state: tr('State'),
  address: tr('Address'),
  labels: tr('Labels'),
  table: tr('Table'),
  rows: tr('Rows'),
  size: tr('Size'),
  diskPerRow: tr('A row on TiKV'),
  loaded: tr('After a bulk load'),
  key: tr('Key'),
  nodes: tr('Nodes'),
  allNodes: tr('all nodes'),
  tables: tr('Tables'),
  allTables: tr('all tables'),
  measured: tr('Measured'),
  allMeasured: tr('the measured values'),
  changes: tr('These values changed in the plan file:'),
  removed: tr('deleted'),
};

/** The number of database tables that are shown outside the folded section, the largest first. */
const maxTablesShown = 5;

/** Returns the summary of an import. `isWritten` is true if the result's files were written to disk. */
export function importSummary(result: ImportResult, language: Language, isWritten: boolean): Summary {
  const { outcome, nodes, measured, files, version, changes = [] } = result;
  const format = formatIn(language);
  const databaseTables = result.tables.toSorted((a, b) => (b.dataBytes ?? 0) - (a.dataBytes ?? 0));
  const hasSamples = databaseTables.some(({ diskPerRow }) => diskPerRow);
  const overviewOf = (listedTables: typeof databaseTables) =>
    withoutEmptyColumns({
      columns: [
        leftColumn(format(messages.table)),
        rightColumn(format(messages.rows)),
        rightColumn(format(messages.size)),
        ...(hasSamples
          ? [rightColumn(format(messages.diskPerRow)), rightColumn(format(messages.loaded))]
          : []),
        leftColumn(format(messages.key)),
      ],
      rows: listedTables.map(
        ({ name, rows, dataBytes, diskPerRow: disk, diskPerLoadedRow: loaded, primary = '' }) => [
          name,
          rows === undefined ? '' : printNumber(rows),
          dataBytes === undefined ? '' : printBytes(dataBytes),
          ...(hasSamples
            ? [
                disk ? `${printBytes(disk.mid)} (${printBytes(disk.low)}–${printBytes(disk.high)})` : '',
                loaded ? printBytes(loaded) : '',
              ]
            : []),
          primary,
        ],
      ),
    });
  const componentTable = {
    columns: [
      leftColumn(format(messages.component)),
      rightColumn(format(messages.count)),
      leftColumn(format(messages.state)),
    ],
    rows: [...groupBy(nodes, ({ component }) => component)].map(([component, componentNodes]) => [
      roleName(component),
      `${componentNodes.length}`,
      [...groupBy(componentNodes, ({ state = '' }) => state)]
        .flatMap(([state, { length }]) => (state ? `${length} ${state}` : []))
        .join(', '),
    ]),
  };
  const nodeTable = {
    columns: [messages.component, messages.address, messages.state, messages.labels].map((title) =>
      leftColumn(format(title)),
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
  // The headline has the counts, so their table is news only if a node is not up.
  const hasOddState = nodes.some(({ state }) => state && !/^(?:Up|Healthy|Running)/i.test(state));
  const history = result.history && historySummary(result.history, language);
  return {
    outcome,
    subject: [...(version === undefined ? [] : [version]), ...(isWritten ? files.slice(0, 1) : [])],
    ...(nodes.length > 0
      ? hasOddState && { table: withoutEmptyColumns(componentTable) }
      : databaseTables.length > 0 && { table: overviewOf(databaseTables.slice(0, maxTablesShown)) }),
    ...(history?.table && { table: history.table }),
    diff: [
      ...(changes.length > 0 ? [{ text: format(messages.changes) }] : []),
      ...changes.map(({ key, before, after }) => ({
        text: `${before ? (after ? '~' : '-') : '+'} ${key}: ${before ? `${before} → ` : ''}${after || format(messages.removed)}`,
      })),
    ],
    statements: importStatements(result, history?.figures ?? [], isWritten),
    more: [
      ...(nodes.length > 0 ? [messages.allNodes] : []),
      ...(databaseTables.length > (nodes.length > 0 || history?.table ? 0 : maxTablesShown)
        ? [messages.allTables]
        : []),
      ...(measured.length > 0 ? [messages.allMeasured] : []),
    ].map((template) => message(template)),
    assumptionCount: result.assumptions?.length ?? 0,
    sections: () => [
      { id: 'nodes', title: format(messages.nodes), table: nodeTable },
      { id: 'tables', title: format(messages.tables), table: overviewOf(databaseTables) },
      {
        id: 'measured',
        title: format(messages.measured),
        items: measured.map(({ key, value, source }) => ({ text: `${key}: ${value}`, note: source })),
      },
      assumptionSection(result.assumptions ?? [], language),
    ],
  };
}
