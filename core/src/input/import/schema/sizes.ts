/** Reads table sizes from the rows of information_schema.TABLES in MySQL, MariaDB or TiDB. */

import { type Message, message, tr } from '../../../base/messages/message';
import type { ImportedTable, Read } from '../inventory';
import { cellOf } from '../tables/table';
import type { Row } from '../terminal/block';
import { isSystemSchema } from './catalogue';
import { countOf, isCompressed, listOf, nameOf } from './size-cells';
import { withoutSums } from './size-sums';
import { checkUnits } from './size-units';

const messages = {
  notNumber: tr(
    '{column} of the table {table} is “{text}”, which is not a count. Select the column as it is, without a unit.',
  ),
  noIndexLength: tr('The sizes lack INDEX_LENGTH, so indexes are not counted. Select that column too.'),
  repeated: tr('The sizes repeat the same row for {tables}. It is counted once.'),
  added: tr(
    'The sizes have several rows for {tables}. They are added up, as for partitions or for tables of several databases.',
  ),
  compressed: tr(
    'The sizes of compressed tables, such as {table}, are too small. Put their size before compression into the plan.',
  ),
};

const countColumns = ['table_rows', 'avg_row_length', 'data_length', 'index_length'];
const keyColumns = ['tidb_pk_type', 'tidb_row_id_sharding_info'];

/**
 * Reads rows with lower-case column names, except views, system schemas and totals. Returns undefined for another
 * table's rows.
 */
export function readTableSizes(rows: readonly Row[]): Read {
  const [first] = rows;
  if (!first?.has('table_name') || ![...countColumns, ...keyColumns].some((column) => first.has(column)))
    return undefined;
  const listed = withoutSums(rows);
  const own = listed.rows.filter(holdsData);
  const countedBy = counterOf(own);
  const tables = new Map<string, ImportedTable>();
  const [seen, repeated, added] = [new Set<string>(), new Set<string>(), new Set<string>()];
  for (const row of own) {
    const name = nameOf(row);
    const counts = countColumns.map((column) => countOf(cellOf(row, column)));
    const column = countColumns[counts.findIndex(Number.isNaN)];
    if (column !== undefined) {
      const args = { column: column.toUpperCase(), table: name, text: cellOf(row, column) ?? '' };
      return { ok: false, problem: message(messages.notNumber, args), line: rows.indexOf(row) + 1 };
    }
    const [count, rowBytes, data, index = 0] = counts;
    // A name repeats for each partition, or if TABLE_SCHEMA was not selected.
    const before = tables.get(name);
    const key = `${counts} ${name}`;
    if (seen.has(key) && cellOf(row, 'table_schema') !== undefined) {
      repeated.add(name);
      continue;
    }
    seen.add(key);
    if (before !== undefined) added.add(name);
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
  const units = checkUnits(own);
  if (units?.isCertain) return { ok: false, problem: units.problem, line: rows.indexOf(units.row) + 1 };
  const warnings: Message[] = [...listed.warnings, ...(units === undefined ? [] : [units.problem])];
  if (repeated.size > 0) warnings.push(message(messages.repeated, { tables: listOf([...repeated]) }));
  if (added.size > 0) warnings.push(message(messages.added, { tables: listOf([...added]) }));
  if (first.has('data_length') && !first.has('index_length')) warnings.push(message(messages.noIndexLength));
  const compressed = own.find(isCompressed);
  if (compressed !== undefined) warnings.push(message(messages.compressed, { table: nameOf(compressed) }));
  return { ok: true, result: [{ tables: [...tables.values()], warnings }] };
}

/**
 * Returns whether a row is a user's table. Without TABLE_TYPE, a row without counts is a view. SYSTEM VERSIONED is
 * MariaDB's.
 */
function holdsData(row: Row): boolean {
  if (isSystemSchema(cellOf(row, 'table_schema'))) return false;
  const type = cellOf(row, 'table_type');
  if (type !== undefined) return /^(?:BASE TABLE|SYSTEM VERSIONED)$/i.test(type);
  return [...countColumns, ...keyColumns].some((column) => cellOf(row, column) !== undefined);
}

/**
 * Returns the source of the sizes. TiDB also reports InnoDB, but has its own columns and lengths that are not whole
 * pages.
 */
function counterOf(rows: readonly Row[]): 'innodb' | 'tidb' {
  if ([...(rows[0]?.keys() ?? [])].some((column) => column.startsWith('tidb_'))) return 'tidb';
  const lengths = rows.flatMap((row) => {
    const text = cellOf(row, 'data_length') ?? '';
    return /^[1-9]\d*$/.test(text) ? [Number(text)] : [];
  });
  const inPages = lengths.filter((bytes) => bytes % 1024 === 0);
  return inPages.length * 2 < lengths.length ? 'tidb' : 'innodb';
}

function keyOf(row: Row): Pick<ImportedTable, 'primary' | 'clustered'> {
  const sharding = cellOf(row, 'tidb_row_id_sharding_info') ?? '';
  if (sharding.startsWith('PK_AUTO_RANDOM_BITS')) return { primary: 'auto_random', clustered: true };
  if (/^SHARD_BITS=[1-9]/.test(sharding)) return { primary: 'shard_row_id', clustered: false };
  const type = cellOf(row, 'tidb_pk_type');
  if (type !== undefined) return { clustered: type === 'CLUSTERED' };
  return sharding.includes('PK_IS_HANDLE') ? { clustered: true } : {};
}

function policyOf(row: Row): Pick<ImportedTable, 'policy'> {
  const policy = cellOf(row, 'tidb_placement_policy_name');
  return policy === undefined ? {} : { policy };
}
