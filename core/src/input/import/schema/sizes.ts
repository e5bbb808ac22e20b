/** Tables from the rows of information_schema.TABLES, of MySQL, MariaDB or TiDB. */

import { type Message, message, type Template } from '../../../base/messages/message';
import type { ImportedTable, Read } from '../inventory';
import { isSystemSchema } from './system-schemas';

type Row = ReadonlyMap<string, string>;

const messages = {
  notNumber: {
    en: '{column} of the table {table} is “{text}”, which is not a count. Select the column as it is, without a unit.',
    'zh-cn': '表 {table} 的 {column} 为“{text}”，不是有效的数值。请直接查询该列，不要换算单位。',
  },
  noIndexLength: {
    en: 'The sizes lack INDEX_LENGTH, so indexes are not counted. Select that column too.',
    'zh-cn': '表大小缺少 INDEX_LENGTH 列，因此未计入索引。请同时查询该列。',
  },
  compressed: {
    en: 'The sizes of compressed tables, such as {table}, are too small. Put their size before compression into the plan.',
    'zh-cn': '压缩表（如 {table}）的大小偏小。请在规划文件中改用压缩前的大小。',
  },
} satisfies Record<string, Template>;

const countColumns = ['table_rows', 'avg_row_length', 'data_length', 'index_length'];
const keyColumns = ['tidb_pk_type', 'tidb_row_id_sharding_info'];

/** Column names are in lower case. Leaves out views and system schemas. Undefined for the rows of another table. */
export function readTableSizes(rows: readonly Row[]): Read {
  const [first] = rows;
  if (!first?.has('table_name') || ![...countColumns, ...keyColumns].some((column) => first.has(column)))
    return undefined;
  const own = rows.filter(holdsData);
  const countedBy = counterOf(own);
  const tables = new Map<string, ImportedTable>();
  for (const row of own) {
    const name = nameOf(row);
    const counts = countColumns.map((column) => countOf(cell(row, column)));
    const column = countColumns[counts.findIndex(Number.isNaN)];
    if (column !== undefined) {
      const args = { column: column.toUpperCase(), table: name, text: cell(row, column) ?? '' };
      return { ok: false, problem: message(messages.notNumber, args) };
    }
    const [count, rowBytes, data, index = 0] = counts;
    // A name comes again for each partition, or where TABLE_SCHEMA was not selected.
    const before = tables.get(name);
    const meanBytes = rowBytes ?? (data !== undefined && count ? Math.round(data / count) : undefined);
    tables.set(name, {
      name,
      ...(meanBytes === undefined ? {} : { rowBytes: meanBytes || (before?.rowBytes ?? 0) }),
      ...(count === undefined ? {} : { rows: count + (before?.rows ?? 0) }),
      ...(data === undefined ? {} : { dataBytes: data + index + (before?.dataBytes ?? 0) }),
      ...keyOf(row),
      ...policyOf(row),
      countedBy,
    });
  }
  const warnings: Message[] = [];
  if (first.has('data_length') && !first.has('index_length')) warnings.push(message(messages.noIndexLength));
  const compressed = own.find(isCompressed);
  if (compressed !== undefined) warnings.push(message(messages.compressed, { table: nameOf(compressed) }));
  return { ok: true, result: [{ tables: [...tables.values()], warnings }] };
}

function cell(row: Row, column: string): string | undefined {
  const text = row.get(column)?.trim();
  return text === undefined || /^(?:|NULL|\\N|\(null\)|<null>)$/i.test(text) ? undefined : text;
}

function nameOf(row: Row): string {
  const [database, table] = [row.get('table_schema'), row.get('table_name') ?? ''];
  return database ? `${database}.${table}` : table;
}

/** Without TABLE_TYPE, a view shows by having no counts. MariaDB has a type of its own for tables with a history. */
function holdsData(row: Row): boolean {
  if (!row.get('table_name') || isSystemSchema(cell(row, 'table_schema'))) return false;
  const type = cell(row, 'table_type');
  if (type !== undefined) return /^(?:BASE TABLE|SYSTEM VERSIONED)$/i.test(type);
  return [...countColumns, ...keyColumns].some((column) => cell(row, column) !== undefined);
}

/** Also as spreadsheets write it: `3,3471E+11`, `1.234.567`, `412,00`. NaN for anything else. */
function countOf(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const grouped = /^(\d{1,3}([,.'\s])\d{3}(?:\2\d{3})*)(?:(?!\2)[.,]0+)?$/.exec(text)?.[1];
  if (grouped !== undefined) return Number(grouped.replace(/\D/g, ''));
  const count = /^\d+(?:[.,]0+|(?:[.,]\d+)?E\+?\d+)?$/i.test(text)
    ? Number(text.replace(',', '.'))
    : Number.NaN;
  return count <= 1e18 ? Math.round(count) : Number.NaN;
}

/** TiDB calls its engine InnoDB too. Without its own columns it shows by lengths that are not whole pages. */
function counterOf(rows: readonly Row[]): 'innodb' | 'tidb' {
  if ([...(rows[0]?.keys() ?? [])].some((column) => column.startsWith('tidb_'))) return 'tidb';
  const lengths = rows.flatMap((row) => {
    const text = cell(row, 'data_length') ?? '';
    return /^[1-9]\d*$/.test(text) ? [Number(text)] : [];
  });
  const inPages = lengths.filter((bytes) => bytes % 1024 === 0);
  return inPages.length * 2 < lengths.length ? 'tidb' : 'innodb';
}

function keyOf(row: Row): Pick<ImportedTable, 'primary' | 'clustered'> {
  const sharding = cell(row, 'tidb_row_id_sharding_info') ?? '';
  if (sharding.startsWith('PK_AUTO_RANDOM_BITS')) return { primary: 'auto_random', clustered: true };
  if (/^SHARD_BITS=[1-9]/.test(sharding)) return { primary: 'shard_row_id', clustered: false };
  const type = cell(row, 'tidb_pk_type');
  if (type !== undefined) return { clustered: type === 'CLUSTERED' };
  return sharding.includes('PK_IS_HANDLE') ? { clustered: true } : {};
}

function policyOf(row: Row): Pick<ImportedTable, 'policy'> {
  const policy = cell(row, 'tidb_placement_policy_name');
  return policy === undefined ? {} : { policy };
}

function isCompressed(row: Row): boolean {
  return ['row_format', 'create_options', 'engine'].some((column) =>
    /compress|rocksdb|tokudb|archive/i.test(cell(row, column) ?? ''),
  );
}
