/** Reads table sizes from the rows of information_schema.TABLES in MySQL, MariaDB or TiDB. */

import { type Message, message, tr } from '../../../base/messages/message';
import type { ImportedTable, InventoryResult } from '../inventory';
import { cellOf } from '../tables/table';
import type { TerminalRow } from '../terminal/block';
import { isSystemSchema } from './catalogue';
import { abbreviateNames, isCompressed, parseCount, rowTableName } from './size-cells';
import { withoutSums } from './size-sums';
import { checkUnits } from './size-units';

const messages = {
  notNumber: tr(
    '{column} of the table {table} is “{text}”, which is not a count. Select the column as it is, without a unit.',
  ),
  noIndexLength: tr('The sizes lack INDEX_LENGTH, so indexes are not counted. Select that column too.'),
  repeated: tr('The sizes repeat the same row for {tables}. It is counted once.'),
  summed: tr(
    'The sizes have several rows for {tables}. They are added up, as for partitions or for tables of several databases.',
  ),
  compressed: tr(
    'The sizes of compressed tables, such as {table}, are too small. Put their size before compression into the plan file.',
  ),
};

const countColumns = ['table_rows', 'avg_row_length', 'data_length', 'index_length'];
const keyColumns = ['tidb_pk_type', 'tidb_row_id_sharding_info'];

/**
 * Reads the table sizes, skipping views, system schemas and totals. The column names must be in lower case. Returns
 * undefined if the rows are not from TABLES. An error has the number of the bad row as its `line`.
 */
export function readTableSizes(rows: readonly TerminalRow[]): InventoryResult {
  const [first] = rows;
  if (!first?.has('table_name') || ![...countColumns, ...keyColumns].some((column) => first.has(column)))
    return undefined;
  const withoutTotals = withoutSums(rows);
  const tableRows = withoutTotals.rows.filter(holdsData);
  const countedBy = countingEngineOf(tableRows);
  const tables = new Map<string, ImportedTable>();
  const [seenRowKeys, duplicatedNames, summedNames] = [
    new Set<string>(),
    new Set<string>(),
    new Set<string>(),
  ];
  for (const row of tableRows) {
    const name = rowTableName(row);
    const counts = countColumns.map((column) => parseCount(cellOf(row, column)));
    const column = countColumns[counts.findIndex(Number.isNaN)];
    if (column !== undefined) {
      const args = { column: column.toUpperCase(), table: name, text: cellOf(row, column) ?? '' };
      return { ok: false, problem: message(messages.notNumber, args), line: rows.indexOf(row) + 1 };
    }
    const [rowCount, rowBytes, dataLength, indexLength = 0] = counts;
    // A table's name repeats for each of its partitions, and for tables of several databases if TABLE_SCHEMA was not
    // selected. Such rows are added up. If a row has a schema and equals an earlier row, it is a duplicate and is
    // skipped.
    const earlier = tables.get(name);
    const rowKey = `${counts} ${name}`;
    if (seenRowKeys.has(rowKey) && cellOf(row, 'table_schema') !== undefined) {
      duplicatedNames.add(name);
      continue;
    }
    seenRowKeys.add(rowKey);
    if (earlier !== undefined) summedNames.add(name);
    const meanBytes =
      rowBytes ?? (dataLength !== undefined && rowCount ? Math.round(dataLength / rowCount) : undefined);
    tables.set(name, {
      name,
      ...(meanBytes === undefined ? {} : { rowBytes: meanBytes || (earlier?.rowBytes ?? 0) }),
      ...(rowCount === undefined ? {} : { rows: rowCount + (earlier?.rows ?? 0) }),
      ...(dataLength === undefined
        ? {}
        : { dataBytes: dataLength + indexLength + (earlier?.dataBytes ?? 0) }),
      ...primaryKeyOf(row),
      ...policyOf(row),
      countedBy,
    });
  }
  const unitFault = checkUnits(tableRows);
  if (unitFault?.isCertain)
    return { ok: false, problem: unitFault.problem, line: rows.indexOf(unitFault.row) + 1 };
  const warnings: Message[] = [
    ...withoutTotals.warnings,
    ...(unitFault === undefined ? [] : [unitFault.problem]),
  ];
  if (duplicatedNames.size > 0)
    warnings.push(message(messages.repeated, { tables: abbreviateNames([...duplicatedNames]) }));
  if (summedNames.size > 0)
    warnings.push(message(messages.summed, { tables: abbreviateNames([...summedNames]) }));
  if (first.has('data_length') && !first.has('index_length')) warnings.push(message(messages.noIndexLength));
  const compressed = tableRows.find(isCompressed);
  if (compressed !== undefined)
    warnings.push(message(messages.compressed, { table: rowTableName(compressed) }));
  return { ok: true, result: [{ tables: [...tables.values()], warnings }] };
}

/**
 * Returns whether a row is a user's table. MariaDB calls some tables SYSTEM VERSIONED. If the column TABLE_TYPE is
 * missing, a row without any figures is taken for a view.
 */
function holdsData(row: TerminalRow): boolean {
  if (isSystemSchema(cellOf(row, 'table_schema'))) return false;
  const type = cellOf(row, 'table_type');
  if (type !== undefined) return /^(?:BASE TABLE|SYSTEM VERSIONED)$/i.test(type);
  return [...countColumns, ...keyColumns].some((column) => cellOf(row, column) !== undefined);
}

/**
 * Returns which engine counted the bytes. The column ENGINE does not help, because TiDB also reports InnoDB there. TiDB
 * is recognized by its `tidb_…` columns or by its lengths: InnoDB counts whole pages, and TiDB does not.
 */
function countingEngineOf(rows: readonly TerminalRow[]): 'innodb' | 'tidb' {
  if ([...(rows[0]?.keys() ?? [])].some((column) => column.startsWith('tidb_'))) return 'tidb';
  const lengths = rows.flatMap((row) => {
    const text = cellOf(row, 'data_length') ?? '';
    return /^[1-9]\d*$/.test(text) ? [Number(text)] : [];
  });
  const wholePageLengths = lengths.filter((bytes) => bytes % 1024 === 0);
  return wholePageLengths.length * 2 < lengths.length ? 'tidb' : 'innodb';
}

function primaryKeyOf(row: TerminalRow): Pick<ImportedTable, 'primary' | 'clustered'> {
  const sharding = cellOf(row, 'tidb_row_id_sharding_info') ?? '';
  if (sharding.startsWith('PK_AUTO_RANDOM_BITS')) return { primary: 'auto_random', clustered: true };
  if (/^SHARD_BITS=[1-9]/.test(sharding)) return { primary: 'shard_row_id', clustered: false };
  const type = cellOf(row, 'tidb_pk_type');
  if (type !== undefined) return { clustered: type === 'CLUSTERED' };
  return sharding.includes('PK_IS_HANDLE') ? { clustered: true } : {};
}

function policyOf(row: TerminalRow): Pick<ImportedTable, 'policy'> {
  const policy = cellOf(row, 'tidb_placement_policy_name');
  return policy === undefined ? {} : { policy };
}
