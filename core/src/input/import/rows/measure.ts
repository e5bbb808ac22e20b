/** Measures the space of a table's rows from a sample. Rows are private, so messages take names only from the schema. */

import { sum } from '../../../base/collections/sum';
import { type Message, message, type Template, tr } from '../../../base/messages/message';
import { textMessages } from '../../../base/messages/syntax';
import { firstBadByte } from '../../../base/text/bad-bytes';
import type { Interval } from '../../../base/units/quantity';
import type { ImportedTable } from '../inventory';
import { isVirtualType, unpackColumns } from '../schema/columns';
import type { Definition } from '../schema/definition';
import { storedBytes } from './blocks';
import { isUtf8 } from './bytes';
import { codecOf } from './cells';
import { type DataRow, type EncodedColumn, entryEncoder, storedIndexesOf } from './entries';
import type { RowExcerpt } from './excerpts';
import { type RowRecord, readingsOf } from './records';
import { withTablesRepeats } from './repeats';

const messages = {
  located: tr('{where}: {problem}'),
  width: tr('{where}: The row has {count} columns, but {expected} are expected.'),
  broken: tr('{where}: The row is cut off, or has a stray quote or an expression.'),
  otherColumns: tr('{where}: The columns are not those of the table. A CSV or TSV needs a header.'),
  lacks: tr('{where}: The rows lack the column {column}.'),
  value: tr('{where}: A value does not fit the type of the column {column}.'),
  order: tr('{where}: After ALTER TABLE, an INSERT must name its columns. Export with --complete-insert.'),
  type: tr('The type {type} of the column {column} is not supported.'),
  expression: tr('An index on an expression is not supported.'),
  noRoom: tr('Too few of its rows were kept, because the memory for samples goes to the largest files.'),
  few: tr('The sample has too few rows. Give at least {count}.'),
};

/** More rows or bytes than this hardly change the result. */
export const maxSample = { rows: 5000, bytes: 750_000 };
/** A sample needs this many rows. A tenth of them is enough if they fill eight blocks. */
export const minSample = { rows: 200, bytes: 256 * 1024 };

/**
 * The bytes that timestamps add to each key on disk: after a physical import, with one transaction a row, and if the
 * rows were rewritten at random times. They were measured with RocksDB.
 */
const timestampBytes: Interval = { low: 0, mid: 11, high: 18 };
/** The first rows of most measured tables were within 15 % of the whole table. */
const sampleError: Interval = { low: 0.85, mid: 1, high: 1.15 };

/** A row with a value that does not fit its column is left out. If more rows have one, the file was misread. */
const maxUnfitShare = 0.05;

/** Why a sample cannot be used. `isDamaged` means that the file is wrong, and not only beyond this reader. */
interface Unusable {
  readonly reason: Message;
  readonly line?: number;
  readonly isDamaged?: boolean;
}

export interface TableExcerpt {
  readonly path: string;
  readonly excerpt: RowExcerpt;
}

interface Sample {
  readonly rows: readonly DataRow[];
  readonly bytes: number;
  /** The rows that were left out, and why the first of them was. */
  readonly unfit?: UnfitRows | undefined;
}

interface UnfitRows {
  readonly count: number;
  readonly reason: Message;
}

type Measurement = Required<Pick<ImportedTable, 'diskPerRow' | 'diskPerLoadedRow' | 'sample'>>;

/** Measures a table. Each excerpt gets an equal part of the sample, so that old and new rows both count. */
export function measureTable(
  definition: Definition,
  excerpts: readonly TableExcerpt[],
  tableRows = 0,
): (Measurement & Pick<Sample, 'unfit'>) | Unusable {
  const columns = columnsOf(definition);
  if ('reason' in columns) return columns;
  let sample: Sample = { rows: [], bytes: 0 };
  for (const [index, { path, excerpt }] of excerpts.entries()) {
    // The first reading without a fault counts. If all have one, the reading that came furthest names it.
    let best: Sample | Unusable | undefined;
    for (const records of readingsOf(excerpt)) {
      if (best && 'rows' in best) break;
      const read = withRows(
        sample,
        records,
        { path, excerpt },
        definition,
        columns,
        (index + 1) / excerpts.length,
      );
      if ('rows' in read || (read.line ?? 0) > (best?.line ?? 0)) best = read;
    }
    if (best && 'reason' in best) return best;
    sample = best ?? sample;
  }
  const { rows, bytes, unfit } = sample;
  if (rows.length < minSample.rows / (bytes < minSample.bytes ? 1 : 10))
    return {
      reason: message(excerpts.some(({ excerpt }) => excerpt.isCut) ? messages.noRoom : messages.few, {
        count: minSample.rows,
      }),
    };
  const parts = partsOf(definition, columns, rows, tableRows);
  const diskBytes = sum(parts.map(({ disk }) => disk)) / rows.length;
  const diskAt = (end: keyof Interval) =>
    Math.round(10 * (diskBytes + parts.length * timestampBytes[end]) * sampleError[end]) / 10;
  const [rowBytes = 0, ...indexBytes] = parts.map(({ counted }) => Math.round(counted / rows.length));
  return {
    diskPerRow: { low: diskAt('low'), mid: diskAt('mid'), high: diskAt('high') },
    diskPerLoadedRow: Math.round(10 * diskBytes) / 10,
    sample: { rows: rows.length, rowBytes, indexBytes: sum(indexBytes) },
    unfit,
  };
}

/** Returns the sizes of the sample's rows, followed by those of each index. */
function partsOf(
  definition: Definition,
  columns: readonly SampledColumn[],
  rows: readonly DataRow[],
  tableRows: number,
): ReturnType<typeof storedBytes>[] {
  const encode = entryEncoder(definition, columns);
  const entriesOf = (some: readonly DataRow[]) => some.map((row, index) => encode(row, index + 1));
  const entries = entriesOf(rows);
  return [undefined, ...storedIndexesOf(definition)].map((index, at) => {
    const first = columns.find(({ name }) => name === index?.parts[0]?.column);
    const repeated = first && withTablesRepeats(rows, first.position, tableRows);
    return storedBytes((repeated ? entriesOf(repeated) : entries).map((ofRow) => ofRow[at] ?? ['', '']));
  });
}

interface SampledColumn extends EncodedColumn {
  /** True if the server numbers the rows in this column where they have no value. */
  readonly isNumbered: boolean;
  /** True if the size is unknown without the column's values. */
  readonly isNeeded: boolean;
}

function columnsOf(definition: Definition): SampledColumn[] | Unusable {
  const indexed = definition.indexes.flatMap(({ parts }) => parts.map(({ column }) => column));
  if (indexed.includes(undefined)) return { reason: message(messages.expression) };
  const columns: SampledColumn[] = [];
  for (const { name, type, pattern } of unpackColumns(definition.columns).values()) {
    const codec = codecOf(type, definition.collation);
    if (codec === undefined)
      return { reason: message(messages.type, { type: type.split(/\s/)[0] ?? '', column: name }) };
    const [isVirtual, isNumbered] = [isVirtualType(type), pattern === 'auto_increment'];
    const isNeeded = !isNumbered && (!isVirtual || indexed.includes(name));
    columns.push({ name, position: columns.length, isVirtual, isNumbered, isNeeded, ...codec });
  }
  return columns;
}

/** Returns the sample with further rows, until it has `share` of its full size. */
function withRows(
  sample: Sample,
  records: Iterable<RowRecord>,
  { path, excerpt }: TableExcerpt,
  definition: Definition,
  columns: readonly SampledColumn[],
  share: number,
): Sample | Unusable {
  const ownNames = columns.map(({ name }) => name);
  const isDelimited = excerpt.name === undefined;
  const rows = [...sample.rows];
  let { bytes } = sample;
  let [firstUnfit, unfitCount]: [Unusable | undefined, number] = [undefined, 0];
  let [lastNames, positions]: [unknown, number[]] = [undefined, []];
  for (const { line, columns: names = ownNames, values } of records) {
    const fault = (template: Template, isDamaged: boolean, args: Message['args'] = {}, at = line) => ({
      reason: message(template, { where: `${path}:${at}`, ...args }),
      line,
      isDamaged,
    });
    const notUtf8 = (at: number) =>
      fault(messages.located, true, { problem: message(textMessages.encoding) }, at);
    if (names === ownNames && definition.isAltered) return fault(messages.order, false);
    if (values === undefined) return fault(messages.broken, isDelimited);
    if (values.length !== names.length)
      return fault(messages.width, true, { count: values.length, expected: names.length });
    if (names !== lastNames) {
      const namesLine = isDelimited ? 1 : line;
      if (firstBadByte(names.join())) return notUtf8(namesLine);
      if (names.some((name) => !ownNames.includes(name)))
        return fault(messages.otherColumns, isDelimited, {}, namesLine);
      const lacking = columns.find(({ name, isNeeded }) => isNeeded && !names.includes(name));
      if (lacking) return fault(messages.lacks, false, { column: lacking.name }, namesLine);
      [lastNames, positions] = [names, ownNames.map((name) => names.indexOf(name))];
    }
    const hasEnoughBytes = bytes >= share * maxSample.bytes && rows.length >= (share * minSample.rows) / 10;
    if (rows.length >= share * maxSample.rows || hasEnoughBytes) continue;
    const cells = [];
    let unfit: SampledColumn | undefined;
    for (const column of columns) {
      const value =
        values[positions[column.position] ?? -1] ?? (column.isNumbered ? `${rows.length + 1}` : null);
      if (value && !column.isBinary && !isUtf8(value)) return notUtf8(line);
      const cell = value === null ? undefined : column.encode(value);
      // Some tools write NULL as an empty cell.
      if (value && cell === undefined) unfit ??= column;
      cells.push(cell);
    }
    if (unfit !== undefined) {
      firstUnfit ??= fault(messages.value, false, { column: unfit.name });
      unfitCount++;
      continue;
    }
    bytes += sum(cells.map((cell) => cell?.inRow.length ?? 0));
    rows.push(cells);
  }
  if (firstUnfit === undefined) return { ...sample, rows, bytes };
  if (unfitCount > maxUnfitShare * (rows.length - sample.rows.length)) return firstUnfit;
  const { count = 0, reason = firstUnfit.reason } = sample.unfit ?? {};
  return { rows, bytes, unfit: { count: count + unfitCount, reason } };
}
