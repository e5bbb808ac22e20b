/** Reads information_schema.TIKV_STORE_STATUS, which is PD's list of stores. */

import { message } from '../../../base/messages/message';
import { isObject, parseJsonValue } from '../../../base/text/json/value';
import { parseReadableSize } from '../../../base/units/bytes';
import { hasTiflashPort } from '../../formats/pd/stores';
import type { ImportedLabels, ImportedNode, InventoryResult } from '../inventory';
import { isAddress, storeNode, versionOf } from '../node';
import { parseCount } from '../schema/size-cells';
import { cellOf, type DecimalMark, isNull, numberOf, type PastedTable } from '../tables/table';
import { mysqlTimes } from '../tables/times';
import { importedResult, importProblem, type TerminalRow } from '../terminal/block';
import { messages } from '../terminal/messages';

/** The numeric columns, such as `leader_count`, that have the same name in a dump. */
const numericColumns = ['leader', 'region'].flatMap((prefix) =>
  ['count', 'weight', 'score', 'size'].map((suffix) => `${prefix}_${suffix}`),
);
/** The other columns have whole numbers, in which `6.000` can only be six thousand. */
const isDecimal = (column: string) => /_(?:weight|score)$/.test(column);
/** The columns by which `why` compares the stores. */
const comparedColumns = ['leader_count', 'region_count', 'region_size', 'capacity', 'available'];
const heartbeatColumn = 'last_heartbeat_ts';
const isSize = (text: string) => /B$/i.test(text) && parseReadableSize(text) !== undefined;
const validatorByColumn: Readonly<Record<string, (text: string) => boolean>> = {
  store_id: (text) => !/E/i.test(text) && Number.isInteger(parseCount(text)),
  address: isAddress,
  store_state_name: (text) => /^(?:up|offline|tombstone|disconnected|down)$/i.test(text),
  label: (text) => labelsIn(text) !== undefined,
  capacity: isSize,
  available: isSize,
};

/** Returns whether the columns are those of TIKV_STORE_STATUS. A query may have selected only some of them. */
export function isStoreStatus(columns: readonly string[]): boolean {
  const distinctiveColumns = ['store_id', 'store_state', 'store_state_name', 'leader_count', 'region_count'];
  const has = (column: string) => columns.includes(column);
  // An application's table may have a `store_id` too, so without an address only TiDB's own names count.
  if (!has('address')) return has('store_state_name') || (has('store_id') && numericColumns.some(has));
  return (
    !has('region_id') &&
    (distinctiveColumns.some(has) || has('label') || (has('capacity') && has('available')))
  );
}

/** Returns the stores as nodes, and also as a dump if they have ids. The dump has only the fields that the table has. */
export function readStoreStatus({ columns, rows }: PastedTable): InventoryResult {
  if (!columns.includes('address')) return importedResult({ warnings: [message(messages.noAddressColumn)] });
  const decimalMark = decimalMarkOf(rows);
  for (const { cells, line } of rows) {
    const badNumber = numericColumns.find(
      (column) => cellOf(cells, column) !== undefined && figureOf(cells, column, decimalMark) === undefined,
    );
    if (badNumber !== undefined) return badValue(badNumber, cells, line);
    for (const [column, isValid] of Object.entries(validatorByColumn)) {
      const value = cells.get(column);
      if (value !== undefined && !isValid(value)) return badValue(column, cells, line);
    }
  }
  const heartbeats = mysqlTimes(rows.map(({ cells }) => cellOf(cells, heartbeatColumn) ?? ''));
  const stores = rows.map(({ cells }, index) => storeOf(cells, decimalMark, heartbeats[index]));
  // Only its heartbeat shows whether an Offline store still answers.
  const unclear = rows.find(
    ({ cells }, index) =>
      stores[index]?.node.state?.toLowerCase() === 'offline' &&
      cellOf(cells, heartbeatColumn) !== undefined &&
      heartbeats[index] === undefined,
  );
  if (unclear !== undefined) {
    const value = unclear.cells.get(heartbeatColumn) ?? '';
    return importProblem(message(messages.unclearTime, { value }), unclear.line);
  }
  const nonTombstones = stores.filter(({ node }) => node.state?.toLowerCase() !== 'tombstone');
  const warningsIfMissing = [
    ['store_state_name', messages.noStateColumn],
    ['label', messages.noLabelColumn],
    ['store_id', messages.noIdColumn],
  ] as const;
  const dump = { count: stores.length, stores: stores.map(({ entry }) => entry) };
  const text = `${JSON.stringify(dump, undefined, 2)}\n`;
  return importedResult({
    ...versionOf(nonTombstones.find(({ node }) => node.component === 'tikv')?.entry.store.version),
    nodes: nonTombstones.map(({ node }) => node),
    ...(columns.includes('store_id') ? { dumps: [{ kind: 'stores', text, isDerived: true }] } : {}),
    lackingColumns: comparedColumns.flatMap((column) =>
      columns.includes(column) ? [] : column.toUpperCase(),
    ),
    warnings: warningsIfMissing
      .filter(([column]) => !columns.includes(column))
      .map(([, template]) => message(template)),
  });
}

function badValue(column: string, cells: TerminalRow, line: number): InventoryResult {
  return importProblem(
    message(messages.badValue, { column: column.toUpperCase(), value: cells.get(column) ?? '' }),
    line,
  );
}

/** Returns a comma if some number of the table has a form such as `6.000` Regions, `0,5` or `1.234,567`. */
function decimalMarkOf(rows: PastedTable['rows']): DecimalMark {
  const showsComma = (column: string, text = '') =>
    isDecimal(column)
      ? /(?:^0|\d{4}|\.\d{3}),\d+$|,(?:\d\d?|\d{4,})$/.test(text)
      : /^\d+(?:\.\d{3})+$/.test(text);
  const columns = ['store_id', ...numericColumns];
  return rows.some(({ cells }) => columns.some((column) => showsComma(column, cells.get(column))))
    ? ','
    : '.';
}

/** Returns the number in a cell, or undefined if it has none. */
function figureOf(cells: TerminalRow, column: string, decimalMark: DecimalMark): number | undefined {
  const value = isDecimal(column) ? numberOf(cells, column, decimalMark) : parseCount(cellOf(cells, column));
  return Number.isNaN(value) ? undefined : value;
}

/** Converts a row to a node, and to the store's entry in the output of `pd-ctl store`. */
function storeOf(cells: TerminalRow, decimalMark: DecimalMark, heartbeat: string | undefined) {
  const address = cells.get('address') ?? '';
  const labels = cells.has('label') ? labelsIn(cells.get('label') ?? '') : undefined;
  // Without STORE_STATE_NAME, the state comes from the number in STORE_STATE: 1 is Offline and 2 is Tombstone. The
  // number 0 gives no state, because it stands for Up, Down and Disconnected alike.
  const state =
    cellOf(cells, 'store_state_name') ??
    [undefined, 'Offline', 'Tombstone'][numberOf(cells, 'store_state') ?? 0];
  const [capacity, available] = [cellOf(cells, 'capacity'), cellOf(cells, 'available')];
  const diskBytes = parseReadableSize(capacity ?? '');
  const node: ImportedNode = {
    ...storeNode(address, labels ?? (hasTiflashPort(address) ? { engine: 'tiflash' } : {})),
    ...(state === undefined ? {} : { state }),
    ...(diskBytes ? { diskBytes } : {}),
  };
  const store = {
    id: figureOf(cells, 'store_id', decimalMark),
    address,
    // PD omits this key for a store without labels, so unknown labels need another form.
    labels: labels ? Object.entries(labels).map(([key, value]) => ({ key, value })) : 'unknown',
    version: cellOf(cells, 'version'),
    state: numberOf(cells, 'store_state'),
    state_name: state,
  };
  const status = {
    capacity,
    available,
    ...Object.fromEntries(numericColumns.map((column) => [column, figureOf(cells, column, decimalMark)])),
    last_heartbeat_ts: heartbeat,
    uptime: cellOf(cells, 'uptime'),
  };
  return { node, entry: { store, status } };
}

/** Parses `[{"key": "zone", "value": "a"}]` or `null`. Returns undefined for any other text. */
function labelsIn(text: string): ImportedLabels | undefined {
  // DBeaver's text puts JSON in quotes, and a backslash before each quote within. A CSV with bars doubles them.
  const json = /^".*"$/.test(text) ? text.slice(1, -1).replace(/["\\]"/g, '"') : text;
  if (isNull(json)) return {};
  const list = parseJsonValue(json);
  if (!Array.isArray(list) || !list.every(isObject)) return undefined;
  const pairs = list.map(({ key, value = '' }) => [key, value]);
  return pairs.flat().every((word) => typeof word === 'string') ? Object.fromEntries(pairs) : undefined;
}
