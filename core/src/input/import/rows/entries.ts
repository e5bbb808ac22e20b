/**
 * Builds the keys and values that TiDB writes for a row and its indexes. A handle identifies a row: it is an integer,
 * or else the columns of a clustered primary key (a common handle). Source: pingcap/tidb, pkg/tablecodec.
 */

import { type Definition, summarizeKeys } from '../schema/definition';
import type { Index } from '../schema/script';
import { type Bytes, byte, littleEndian, sortable } from './bytes';
import type { Codec, RowCell } from './cells';

export type KeyValue = readonly [key: Bytes, value: Bytes];

export interface EncodedColumn extends Codec {
  readonly name: string;
  /** The position of the column's cell in a row. */
  readonly position: number;
  readonly isVirtual: boolean;
}

/** The cells of a row. NULL is undefined. */
export type DataRow = readonly (RowCell | undefined)[];

const tablePrefix = `t${sortable(100n)}`;

function clusteredKeyOf(definition: Definition): Index | undefined {
  return summarizeKeys(definition).clustered === false
    ? undefined
    : definition.indexes.find(({ kind }) => kind === 'primary');
}

/** Returns the indexes that have entries of their own. TiKV holds no full-text, spatial or vector index. */
export function storedIndexesOf(definition: Definition): Index[] {
  const clusteredKey = clusteredKeyOf(definition);
  return definition.indexes.filter((index) => index !== clusteredKey && index.kind !== 'search');
}

/** Returns a function that gives the entry of a row, followed by one entry for each index. */
export function entryEncoder(
  definition: Definition,
  columns: readonly EncodedColumn[],
): (row: DataRow, rowId: number) => KeyValue[] {
  const partsOf = (index: Index | undefined) =>
    index?.parts.flatMap(({ column, prefix }) =>
      columns.filter(({ name }) => name === column).map((one) => ({ prefix, ...one })),
    ) ?? [];
  const clusteredKey = clusteredKeyOf(definition);
  const handleParts = partsOf(clusteredKey);
  const isCommon = handleParts.length > 1 || handleParts.some(({ isInteger }) => !isInteger);
  const stored = columns.filter(
    ({ name, isVirtual, loses }) =>
      !isVirtual && (loses || !handleParts.some((part) => part.name === name && part.prefix === 0)),
  );
  const indexes = storedIndexesOf(definition).map((index, at) => {
    const parts = partsOf(index);
    const lossy = columns.filter(
      ({ name, loses }) => loses && [...parts, ...handleParts].some((part) => part.name === name),
    );
    return {
      start: `${tablePrefix}_i${sortable(BigInt(at + 1))}`,
      parts,
      isUnique: index.kind === 'unique' || index.kind === 'primary',
      restored: isCommon || lossy.length === 0 ? lossy : parts,
    };
  });
  return (row, rowId) => {
    const keyOf = (parts: typeof handleParts) =>
      parts.map(({ position, prefix }) => row[position]?.inKey(prefix) ?? '\0').join('');
    const handleInKey = clusteredKey ? keyOf(handleParts) : `\x03${sortable(BigInt(rowId))}`;
    const handle = isCommon ? handleInKey : handleInKey.slice(1);
    const indexEntries = indexes.map(({ start, parts, isUnique, restored }): KeyValue => {
      const isDistinct = isUnique && parts.every(({ position }) => row[position]);
      // Beside a common handle, a column that loses only trailing spaces stores just their number.
      const restoring =
        restored.length === 0
          ? ''
          : rowValue(restored, ({ position, loses }) =>
              isCommon && loses === 'spaces'
                ? '\0'
                : row[position]?.inRow.slice(
                    0,
                    parts.find((part) => part.position === position)?.prefix || undefined,
                  ),
            );
      return [
        [start, keyOf(parts), isDistinct ? '' : handleInKey].join(''),
        indexValue(isDistinct ? handle : '', restoring, isCommon),
      ];
    });
    return [
      [`${tablePrefix}_r${handle}`, rowValue(stored, ({ position }) => row[position]?.inRow)],
      ...indexEntries,
    ];
  };
}

/** Returns the value of an index entry. `handle` is empty if the key has it. */
function indexValue(handle: Bytes, restoring: Bytes, isCommon: boolean): Bytes {
  if (isCommon)
    return `\0\x7d\x01${handle && byte(0x7f, handle.length >> 8, handle.length & 255) + handle}${restoring}`;
  if (restoring === '') return handle || '0';
  const tail = handle || '\0'.repeat(Math.max(0, 9 - restoring.length));
  return byte(tail.length) + restoring + tail;
}

/** Returns TiDB's row format 2. A NULL is left out, as in a column whose default is NULL. */
function rowValue(
  columns: readonly EncodedColumn[],
  bytesOf: (column: EncodedColumn) => Bytes | undefined,
): Bytes {
  const cells = columns.map(bytesOf);
  const contents = cells.join('');
  const isLarge = contents.length > 65_535 || (columns.at(-1)?.position ?? 0) >= 255;
  let [ids, offsets, end, count] = ['', '', 0, 0];
  columns.forEach(({ position }, at) => {
    const cell = cells[at];
    if (cell === undefined) return;
    end += cell.length;
    count++;
    ids += littleEndian(position + 1, isLarge ? 4 : 1);
    offsets += littleEndian(end, isLarge ? 4 : 2);
  });
  return [byte(0x80, isLarge ? 1 : 0), littleEndian(count, 4), ids, offsets, contents].join('');
}
