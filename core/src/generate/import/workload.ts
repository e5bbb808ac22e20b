/** Writes imported tables as the plan's `workload`. */

import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { compressedShare, compressionExpression } from '../../base/facts/compression';
import {
  formatIn,
  type Language,
  type Message,
  message,
  type Template,
  tr,
  trAs,
} from '../../base/messages/message';
import { stringText } from '../../base/text/edit/render';
import { printBytes } from '../../base/units/print';
import type { Interval } from '../../base/units/quantity';
import { dataPerByteOf } from '../../input/formats/plan/other-sizes';
import type { ImportedTable } from '../../input/import/inventory';
import { sumIntervals } from '../../model/sizing/intervals';
import { isClustered, type TableKey } from '../../model/sizing/tables/bytes';
import { shardsOf } from '../../model/sizing/tables/hot-table';
import { compressionOf, logicalBytes, typicalSampleOf } from './table-sizes';

const messages = {
  innodb: tr(
    'DATA_LENGTH + INDEX_LENGTH of all tables. InnoDB’s pages are partly empty, so the answers give a range.',
  ),
  estimated: tr('Estimated from information_schema.TABLES, plus the keys and versions that TiKV adds.'),
  sampled: tr('Rows of {sampled} of {count} tables were sampled. The range allows for estimated row counts.'),
  compression: tr('The size on disk as a share of workload.data. It does not fit innodbSize or exportSize.'),
  unsized: tr('Tables without a size are not in this sum: {count}.'),
  noSize: tr('The size is unknown. Add one of data, innodbSize, exportSize and sizeOnDisk here.'),
  largest: tr('The {listed} largest of {count} tables. The size above is of all of them.'),
  first: tr('The first {listed} of {count} tables.'),
  more: trAs('tables', '{names} and {count} more'),
  autoIncrement: tr(
    'Inserts into {tables} go to one Region of each table or partition, because the key is AUTO_INCREMENT. AUTO_RANDOM spreads them.',
  ),
  sequential: tr(
    'Inserts into {tables} likely go to one Region of each table or partition, because the key starts with a time or a sequence. Put another column first.',
  ),
  rowId: tr(
    'Inserts into {tables} go to one Region of each table or partition, because rows without a clustered primary key get rising IDs. SHARD_ROW_ID_BITS spreads them.',
  ),
};

/**
 * The maximum number of tables in a plan. A longer list would slow down `design`, which reads the plan again for each
 * cluster that it tries. Small tables matter little.
 */
const maxListedTables = 500;
/** The maximum number of table names in one warning. */
const maxNamedTables = 5;

/**
 * Returns the YAML lines below `workload:`, and then the `formulas` that belong to them. Empty if there are no tables.
 * If the size `isMeasured`, the lines only list the tables.
 */
export function workloadLines(
  tables: readonly ImportedTable[],
  language: Language,
  isMeasured = false,
): string[] {
  if (tables.length === 0) return [];
  const format = formatIn(language);
  const bytes = tables.map(logicalBytes);
  const sizedTables = tables.filter((_, index) => bytes[index] !== undefined);
  const totalBytes = sumIntervals(bytes.filter((one) => one !== undefined));
  const lines: string[] = [];
  const sampled = tables.filter(({ sample }) => sample).length;
  const isInnodb =
    sampled === 0 &&
    sizedTables.every(({ countedBy, dataBytes }) => countedBy === 'innodb' && dataBytes !== undefined);
  if (!isMeasured && totalBytes.mid === 0) lines.push(`# ${format(messages.noSize)}`);
  if (!isMeasured && totalBytes.mid > 0) {
    const source = isInnodb ? messages.innodb : sampled > 0 ? messages.sampled : messages.estimated;
    lines.push(`# ${format(source, { sampled, count: tables.length })}`);
    if (sizedTables.length < tables.length)
      lines.push(`# ${format(messages.unsized, { count: tables.length - sizedTables.length })}`);
    lines.push(
      isInnodb
        ? `innodbSize: ${printBytes(sum(sizedTables.map(({ dataBytes = 0 }) => dataBytes)))}`
        : `data: ${rangeYaml(totalBytes, printBytes)}`,
    );
  }
  if (tables.length > maxListedTables) {
    const args = { listed: maxListedTables, count: tables.length };
    lines.push(
      `# ${format(totalBytes.mid === 0 ? messages.first : messages.largest, args)}`,
      `tableCount: ${tables.length}`,
    );
  }
  lines.push('tables:', ...largestFirst(tables).slice(0, maxListedTables).map(tableLine));
  return [
    ...lines.map((line) => `  ${line}`),
    ...(isInnodb || isMeasured ? [] : compressionLines(tables, language)),
  ];
}

/** Returns the plan's `formulas`, unless the tables compress as sizing assumes anyway. */
function compressionLines(tables: readonly ImportedTable[], language: Language): string[] {
  const yaml = compressionYaml(compressionOf(tables));
  return yaml === compressionYaml(compressedShare)
    ? []
    : ['formulas:', `  # ${formatIn(language)(messages.compression)}`, `  compression_ratio: ${yaml}`];
}

/** Returns a range as a plan writes it. */
export function rangeYaml({ low, mid, high }: Interval, print: (value: number) => string): string {
  return `{ low: ${print(low)}, mid: ${print(mid)}, high: ${print(high)} }`;
}

/** Returns the value of `formulas.compression_ratio` for the shares that Zstandard leaves. */
export function compressionYaml(shares: Interval): string {
  return rangeYaml(shares, (share) => compressionExpression(Number(share.toPrecision(3))));
}

const largestFirst = remembered((tables: readonly ImportedTable[]): readonly ImportedTable[] =>
  tables
    .map((table) => ({ table, bytes: logicalBytes(table)?.mid ?? 0 }))
    .sort((a, b) => b.bytes - a.bytes)
    .map(({ table }) => table),
);

function tableLine(table: ImportedTable): string {
  const { name, rows, rowBytes, primary, keyType, clustered, indexes, partitions, tiflash, countedBy } =
    table;
  const row =
    typicalSampleOf(table)?.rowBytes ??
    Math.round((rowBytes ?? 0) * (countedBy === 'innodb' ? dataPerByteOf('innodbSize') : 1));
  // The caps are the largest values that a plan accepts. Defaults are left out.
  const values = {
    name: stringText(name),
    rows: rows === undefined ? undefined : Math.min(rows, 1e15),
    row: row > 0 || rows === 0 ? `${Math.min(row, 120 * 2 ** 20)} B` : undefined,
    primary,
    keyType: clustered === false ? undefined : keyType,
    clustered: clustered === false && primary !== 'shard_row_id' ? false : undefined,
    indexes: indexes ? Math.min(indexes, 512) : undefined,
    partitions: partitions ? Math.min(partitions, 8192) : undefined,
    tiflash: tiflash ? Math.min(tiflash, 32) : undefined,
  };
  const pairs = Object.entries(values).flatMap(([key, value]) =>
    value === undefined ? [] : `${key}: ${value}`,
  );
  return `  - { ${pairs.join(', ')} }`;
}

/** Returns one warning for each cause of a hot Region. Each warning names the largest affected tables. */
export function hotKeyWarnings(tables: readonly ImportedTable[]): Message[] {
  const sorted = largestFirst(tables);
  return [messages.autoIncrement, messages.sequential, messages.rowId].flatMap((template) => {
    const hotTables = sorted.filter((table) => hotWarningFor(table) === template).map(({ name }) => name);
    if (hotTables.length === 0) return [];
    const names = hotTables.slice(0, maxNamedTables).join(', ');
    const unnamedCount = hotTables.length - maxNamedTables;
    return [
      message(template, {
        tables: unnamedCount > 0 ? message(messages.more, { names, count: unnamedCount }) : names,
      }),
    ];
  });
}

/** Returns the warning for a table whose inserts all go to one Region, or undefined if they are spread. */
function hotWarningFor({ primary, clustered }: ImportedTable): Template | undefined {
  const key: TableKey = {
    ...(primary === undefined ? {} : { primary: { value: primary } }),
    ...(clustered === undefined ? {} : { clustered: { value: clustered } }),
  };
  if (shardsOf(key) !== 1) return undefined;
  if (!isClustered(key)) return messages.rowId;
  return primary === 'auto_increment' ? messages.autoIncrement : messages.sequential;
}
