/**
 * Estimates what Regions count for a row from TiDB's statistics, which count only the values. It builds a row with the
 * reported widths, and encodes it with its indexes. Source of the widths: pingcap/tidb, FieldType.StorageLength, and
 * GetDataAndIndexLength in pkg/statistics/handle/cache.
 */

import { sum } from '../../../base/collections/sum';
import type { Interval } from '../../../base/units/quantity';
import type { ImportedTable } from '../inventory';
import { isVirtualType, unpackColumns } from '../schema/columns';
import { type Definition, summarizeKeys } from '../schema/definition';
import { countedBytes } from './blocks';
import { codecOf, type RowCell } from './cells';
import { type EncodedColumn, entryEncoder } from './entries';

type End = keyof Interval;

interface TypicalColumn extends EncodedColumn {
  /** The width that the statistics count. Undefined for a text, a binary value or JSON, whose mean they measure. */
  readonly fixedBytes: number | undefined;
  /** The length that the type allows. */
  readonly maxLength: number;
  /** Returns a value with a length, or with a size from the low to the high end of its type. */
  readonly cellOf: (length: number, end: End) => RowCell | undefined;
}

/** The widths of single columns and the share of NULL are unknown, so the range is widened by these assumed factors. */
const margin: Interval = { low: 0.85, mid: 1, high: 1.15 };

/** The assumed length of a value that the statistics lack. It is at most that of its type, and in the middle half of it. */
const uncountedLength: Interval = { low: 0, mid: 200, high: 2000 };

/** Longer values are encoded with this length, and the rest is added. */
const maxEncodedLength = 20_000;

/** Returns undefined if the statistics are not TiDB's or are empty, or if the encoder lacks a type or an index. */
export function typicalRowOf(
  definition: Definition,
  { rows, rowBytes, dataBytes, countedBy }: ImportedTable,
): ImportedTable['typicalRow'] {
  if (countedBy !== 'tidb' || !rows || !rowBytes) return undefined;
  const columns = columnsOf(definition);
  const parts = definition.indexes.flatMap(({ kind, parts }) => (kind === 'search' ? [] : parts));
  if (columns === undefined || parts.some(({ column }) => column === undefined)) return undefined;
  const variable = columns.filter(({ fixedBytes }) => fixedBytes === undefined);
  const variableBytes = Math.max(0, rowBytes - sum(columns.map(({ fixedBytes = 0 }) => fixedBytes)));
  const indexedBytes = dataBytes && indexedVariableBytes(definition, columns, dataBytes / rows - rowBytes);
  const usesOf = ({ name }: TypicalColumn) =>
    parts.filter(({ column, prefix }) => column === name && prefix === 0).length;
  // INDEX_LENGTH gives the indexed values. They are taken to be as long as their types are, relative to each other.
  const indexed = indexedBytes === undefined ? [] : variable.filter((column) => usesOf(column) > 0);
  const others = variable.filter((column) => !indexed.includes(column));
  const indexedWeight = sum(indexed.map((column) => usesOf(column) * column.maxLength));
  const widths = new Map(indexed.map((one) => [one, ((indexedBytes ?? 0) * one.maxLength) / indexedWeight]));
  const otherBytes = Math.max(0, variableBytes - sum([...widths.values()]));
  // A value takes at least one byte, unless it is NULL.
  const lacksColumns = others.length > 0 && otherBytes < 1;
  const otherWeight = sum(others.map(({ maxLength }) => maxLength));
  const encode = entryEncoder(definition, columns);
  const bytesAt = (end: End) => {
    const lengthOf = (column: TypicalColumn) => {
      const width = widths.get(column);
      if (width === undefined && lacksColumns)
        return Math.min(uncountedLength[end], column.maxLength / (end === 'high' ? 1 : 2));
      // The statistics count one byte for the length.
      return Math.max(0, Math.round((width ?? (otherBytes * column.maxLength) / otherWeight) - 1));
    };
    const cells = columns.map((one) => one.cellOf(Math.min(maxEncodedLength, lengthOf(one)), end));
    const unencodedBytes = sum(variable.map((one) => Math.max(0, lengthOf(one) - maxEncodedLength)));
    return Math.round((countedBytes(encode(cells, rows)) + unencodedBytes) * margin[end]);
  };
  return {
    bytes: { low: bytesAt('low'), mid: bytesAt('mid'), high: bytesAt('high') },
    entries: encode([], 1).length,
    lacksColumns,
  };
}

/** Returns the part of a row's INDEX_LENGTH that whole values of variable length take. */
function indexedVariableBytes(
  definition: Definition,
  columns: readonly TypicalColumn[],
  indexBytes: number,
): number {
  const columnOf = (name: string | undefined) => columns.find((column) => column.name === name);
  const isClustered = summarizeKeys(definition).clustered !== false;
  const fixedBytes = definition.indexes.flatMap(({ kind, parts }) => {
    // An integer that is the handle of the row is no index.
    const isHandle =
      kind === 'primary' && isClustered && parts.length === 1 && columnOf(parts[0]?.column)?.isInteger;
    return isHandle || kind === 'search'
      ? []
      : parts.map(({ column, prefix }) => prefix || (columnOf(column)?.fixedBytes ?? 0));
  });
  return Math.max(0, indexBytes - sum(fixedBytes));
}

function columnsOf(definition: Definition): TypicalColumn[] | undefined {
  const columns: TypicalColumn[] = [];
  for (const { name, type } of unpackColumns(definition.columns).values()) {
    const codec = codecOf(type, definition.collation);
    if (codec === undefined) return undefined;
    const [words = '', size] = type.split('\n');
    const isVariable = /^\w*(?:CHAR|TEXT|BINARY|BLOB|JSON)/.test(words);
    const cellOf = (length: number, end: End) => {
      if (!isVariable) return codec.encode(fixedValueOf(words, end));
      const text = 'x'.repeat(length);
      return codec.encode(words.startsWith('JSON') ? `"${text.slice(1)}"` : text);
    };
    // A decimal begins with two bytes for its precision and its scale, which the statistics do not count.
    const fixedBytes = /^(?:DEC|NUMERIC|FIXED)/.test(words) ? (cellOf(0, 'mid')?.inRow.length ?? 2) - 2 : 8;
    columns.push({
      ...{
        name,
        position: columns.length,
        isVirtual: isVirtualType(type),
        cellOf,
      },
      ...{ fixedBytes: isVariable ? undefined : fixedBytes, maxLength: Number(size) || uncountedLength.high },
      ...codec,
    });
  }
  return columns;
}

/** Returns a value of a type of fixed width. A row stores an integer in 1, 2, 4 or 8 bytes, as its value needs. */
function fixedValueOf(words: string, end: End): string {
  if (/^(?:DATE|TIMESTAMP)/.test(words)) return '2020-01-01';
  if (words.startsWith('TIME')) return '12:00:00';
  if (end === 'low' || !/^(?:(?:SMALL|MEDIUM|BIG)?INT|SERIAL)/.test(words)) return '1';
  const bytes = { mid: 2, high: 4 }[end] * (/^(?:BIGINT|SERIAL)/.test(words) ? 2 : 1);
  return `${2n ** BigInt(8 * bytes - 2)}`;
}
