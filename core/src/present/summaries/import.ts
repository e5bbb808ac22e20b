/**
 * Builds the summary of the `import` command: what was found, what is missing, and the next command. An import finds
 * either the nodes of a cluster, or the tables of a database.
 */

import { statusAdvice, statusFile } from '../../answers/actions/measuring/status-command';
import { shellWord } from '../../answers/actions/shell';
import { groupBy } from '../../base/collections/maps';
import { roleName } from '../../base/facts/roles';
import { formatIn, type Language, render, tr } from '../../base/messages/message';
import { printBytes, printDuration, printNumber, printShare } from '../../base/units/print';
import { sizeKeys } from '../../input/formats/plan/other-sizes';
import type { ImportResult } from '../../model/results/import-result';
import { legacyStatements } from '../legacy';
import type { Section, Summary, SummaryFigure } from '../summary';
import { historySummary } from './import-history';
import { assumptionSection, leftColumn, rightColumn } from './parts';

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
  missing: tr('Missing: {what}. {how}'),
  survive: tr('Ask what the cluster survives.'),
  design: tr('Find a cluster for this workload. Without a measured load, give your QPS with --qps.'),
  designForLoad: tr('Find a cluster for this workload.'),
  period: tr('Measured over'),
  reads: tr('Share of reads'),
  prepared: tr('Prepared statements'),
  preparedShare: tr('reused by {share} of the queries'),
  rowsRead: tr('Rows read'),
  rowsPerQuery: tr('{rows} for each query'),
  order: tr('See what to buy, and when.'),
  removed: tr('deleted'),
  write: tr('Nothing was written. Add --output DIR for the files.'),
};

/** The number of database tables that are shown outside the folded section, the largest first. */
const maxTablesShown = 5;

/** Returns the summary of an import. `isWritten` is true if the result's files were written to disk. */
export function importSummary(result: ImportResult, language: Language, isWritten: boolean): Summary {
  const { outcome, nodes, measured, missing, files, version, changes } = result;
  const format = formatIn(language);
  const databaseTables = result.tables.toSorted((a, b) => (b.dataBytes ?? 0) - (a.dataBytes ?? 0));
  const hasSamples = databaseTables.some(({ diskPerRow }) => diskPerRow);
  const overviewOf = (listedTables: typeof databaseTables) => ({
    columns: [
      leftColumn(format(messages.table)),
      rightColumn(format(messages.rows)),
      rightColumn(format(messages.size)),
      ...(hasSamples ? [rightColumn(format(messages.diskPerRow)), rightColumn(format(messages.loaded))] : []),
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
  const [mainFile = ''] = files;
  // The first file is the topology, unless only tables were imported. Then it is a plan.
  const hasTopology = !mainFile.endsWith('.plan.yaml');
  // If no table size is known, the `design` command needs the total size as a flag.
  const missingFrom = (source: RegExp) => missing.find(({ command }) => source.test(command));
  const hasSize =
    !missingFrom(/information_schema\.tables/) || measured.some(({ key }) => sizeKeys.includes(key));
  const missingLoad = missingFrom(/SHOW GLOBAL STATUS/);
  const hasQps = !missingLoad && !missingFrom(/--prometheus/);
  const sizeFlag = hasTopology || hasSize ? '' : ` --${hasSamples ? 'data' : 'innodb-size'} SIZE`;
  // The dump of the Regions is read only with `--state`, so the next command gets that flag if there is such a dump.
  const stateFolder = files
    .find((path) => /state[\\/]region\.json$/.test(path))
    ?.replace(/.region\.json$/, '');
  const stateFlag = hasTopology && stateFolder !== undefined ? ` --state ${shellWord(stateFolder)}` : '';
  const next = {
    title: format(hasTopology ? messages.survive : hasQps ? messages.designForLoad : messages.design),
    commands: [
      `regionwise ${hasTopology ? 'survive' : 'design'} ${shellWord(mainFile)}${sizeFlag}${stateFlag}`,
    ],
  };
  const folder = mainFile.replace(/[\\/]?[^\\/]*$/, '') || '.';
  const measureLoad = missingLoad && {
    title: format(statusAdvice),
    commands: [
      missingLoad.command,
      ...(isWritten && files.length > 0
        ? [`regionwise import ${statusFile} --output ${shellWord(folder)} --update`]
        : []),
    ],
  };
  const history = result.history && historySummary(result.history, language);
  const sizeStep = { title: format(messages.order), commands: [`regionwise size ${shellWord(folder)}`] };
  // An update without a topology has no limit, and so nothing to size.
  const isSized = changes !== undefined && (result.history?.limit !== undefined || !history);
  const changeLines = (changes ?? [])
    // The table has these values already.
    .filter(({ key }) => !(history && /^asOf$|OnDisk$/.test(key)))
    .map(({ key, before, after }) => ({
      text: `${key}: ${before ? `${before} → ` : ''}${after || format(messages.removed)}`,
    }));
  return {
    outcome,
    subject: [...(version === undefined ? [] : [version]), ...(isWritten ? files.slice(0, 1) : [])],
    ...(nodes.length > 0
      ? { table: componentTable }
      : databaseTables.length > 0 && { table: overviewOf(databaseTables.slice(0, maxTablesShown)) }),
    ...(history?.table && { table: history.table }),
    statements: legacyStatements({
      figures: [...(history?.figures ?? []), ...(result.load ? loadFigures(result.load, language) : [])],
      notes: [
        ...(result.notes ?? []).map((text) => ({ text, isEssential: true })),
        ...changeLines,
        ...missing
          .filter((one) => one !== missingLoad && changes === undefined)
          .map(({ what, how }) => ({
            text: format(messages.missing, { what: what.replace(/^The /, 'the '), how }),
          })),
        ...(isWritten ? [] : [{ text: format(messages.write) }]),
      ],
      next: [
        ...(measureLoad ? [measureLoad] : []),
        ...(isWritten && files.length > 0 ? [isSized ? sizeStep : next] : []),
      ],
    }),
    sections: () =>
      [
        { id: 'nodes', title: format(messages.nodes), contents: format(messages.allNodes), table: nodeTable },
        {
          id: 'tables',
          title: format(messages.tables),
          contents: format(messages.allTables),
          table: overviewOf(databaseTables),
        },
        {
          id: 'measured',
          title: format(messages.measured),
          contents: format(messages.allMeasured),
          items: measured.map(({ key, value, source }) => ({ text: `${key}: ${value}`, note: source })),
        },
        assumptionSection(result.assumptions ?? [], language),
      ].filter(({ table, items }: Section) => (table?.rows ?? items ?? []).length > 0),
  };
}

function loadFigures(
  { seconds, reads, prepared, rowsRead }: NonNullable<ImportResult['load']>,
  language: Language,
): SummaryFigure[] {
  const format = formatIn(language);
  const rows = [
    [messages.period, render(printDuration(seconds * 1000), language)],
    [messages.reads, reads !== undefined && render(printShare(reads), language)],
    [
      messages.prepared,
      prepared !== undefined && format(messages.preparedShare, { share: printShare(prepared) }),
    ],
    [
      messages.rowsRead,
      rowsRead !== undefined && format(messages.rowsPerQuery, { rows: printNumber(rowsRead) }),
    ],
  ] as const;
  return rows.flatMap(([label, text]) => (text ? { label: format(label), text } : []));
}
