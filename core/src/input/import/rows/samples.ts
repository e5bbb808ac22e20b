/** Adds the size of a row to the tables of a schema: from TiDB's statistics, and from each table's sample of rows. */

import { cached, groupBy } from '../../../base/collections/maps';
import { type Message, message, tr, wordingKey } from '../../../base/messages/message';
import { abbreviatedList } from '../../../base/messages/name-lists';
import type { Result } from '../../../base/result';
import { whyNotText } from '../../../base/text/bad-bytes';
import { type Catalogue, type CatalogueEntry, isSystemSchema } from '../schema/catalogue';
import { fileName } from '../schema/order';
import { type SqlSchema, splitTableName } from '../schema/schema';
import { textOf } from './bytes';
import type { SplitFile } from './excerpts';
import { measureTable, minSample, type TableExcerpt } from './measure';
import { headerOf } from './records';
import { typicalRowOf } from './typical-row';

const messages = {
  located: tr('{where}: {problem}'),
  empty: tr('{path} is empty. Save or export it again.'),
  noTable: tr(
    '{path} is in no known format, or has rows that fit no single table. Rows need a header and the table’s CREATE TABLE. Name the file after the table.',
  ),
  unmatched: tr('Some rows in {path} are not measured, because their CREATE TABLE is missing.'),
  unused: tr('The size of {tables} remains a rough estimate with a wide range. {reason}'),
  leftOut: tr('Rows of {table} that were left out of the sample: {count}. {reason}'),
  unread: tr(
    '{path} is not read from line {line} on, because it is too long or a quote is not closed. Tables after that line are missing.',
  ),
};

/** Returns the schema with the measurements. Refuses damaged rows, and a CSV or TSV that belongs to no table. */
export function withSamples(schema: SqlSchema, files: readonly SplitFile[]): Result<SqlSchema> {
  const warnings = [...schema.warnings];
  const excerptsByTable = new Map<CatalogueEntry, TableExcerpt[]>();
  for (const { path, excerpts, unreadFrom } of files) {
    let hasUnmatched = false;
    for (const excerpt of excerpts) {
      const entry = tableOf(schema.catalogue, { path, excerpt });
      if (entry?.definition) cached(excerptsByTable, entry, () => []).push({ path, excerpt });
      else if (excerpt.name === undefined) {
        return { ok: false, problem: whyNoTable({ path, excerpt }) };
      } else hasUnmatched ||= !isSystemSchema(excerpt.name.database);
    }
    if (hasUnmatched) warnings.push(message(messages.unmatched, { path }));
    if (unreadFrom !== undefined) warnings.push(message(messages.unread, { path, line: unreadFrom }));
  }
  const tables = [...schema.tables];
  const unused: { name: string; reason: Message }[] = [];
  for (const [index, entry] of [...schema.catalogue.entries].entries()) {
    const [table, excerpts] = [tables[index], excerptsByTable.get(entry)];
    if (!table || !entry.definition) continue;
    const typicalRow = typicalRowOf(entry.definition, table);
    if (typicalRow) tables[index] = { ...table, typicalRow };
    if (!excerpts) continue;
    const measured = measureTable(entry.definition, excerpts, table.rows);
    if ('sample' in measured) {
      const { unfit, ...sizes } = measured;
      tables[index] = { ...table, ...tables[index], ...sizes };
      if (unfit) warnings.push(message(messages.leftOut, { table: table.name, ...unfit }));
    } else if (measured.isDamaged) return { ok: false, problem: measured.reason };
    // A table that is smaller than a sample does not matter for the disks.
    else if ((table.rows ?? Infinity) >= minSample.rows)
      unused.push({ name: table.name, reason: measured.reason });
  }
  for (const group of groupBy(unused, ({ reason }) => wordingKey(reason)).values())
    warnings.push(
      message(messages.unused, {
        tables: abbreviatedList(group.map(({ name }) => name)),
        reason: group[0].reason,
      }),
    );
  return { ok: true, result: { ...schema, tables, warnings } };
}

/** Returns the refusal of a CSV or TSV that belongs to no table. Its header may be in another encoding. */
function whyNoTable({ path, excerpt }: TableExcerpt): Message {
  const fault = whyNotText(headerOf(excerpt).columns.join());
  if (fault) return message(messages.located, { where: `${path}:1`, problem: fault.problem });
  const isEmpty = excerpt.runs.every(({ text }) => textOf(text).trim() === '');
  return message(isEmpty ? messages.empty : messages.noTable, { path });
}

/** Returns whether a file has rows of a table of the schema. */
export function isSampleOf({ catalogue }: SqlSchema, { path, excerpts }: SplitFile): boolean {
  return excerpts.some((excerpt) => tableOf(catalogue, { path, excerpt })?.definition);
}

/** Returns the table that an INSERT or the file's name names, or else the only table with the columns of the header. */
function tableOf(catalogue: Catalogue, { path, excerpt }: TableExcerpt): CatalogueEntry | undefined {
  // Dumpling names a file `shop.orders.000000000.csv`.
  const stem = fileName(path).replace(/(?:\.\d+)?\.(?:[ct]sv|sql|txt)(?:\.gz)?$/i, '');
  const named = splitTableName(stem);
  if (excerpt.name !== undefined) {
    const table = textOf(excerpt.name.table);
    const database = excerpt.name.database && textOf(excerpt.name.database);
    return catalogue.find({
      database: database ?? (named.table === table ? named.database : undefined),
      table,
    });
  }
  const columns = new Set(headerOf(excerpt).columns);
  const withColumns = () => {
    const [only, second] = [...catalogue.entries].filter(({ definition }) => {
      const names = definition?.columns.names.split('\0');
      return names?.length === columns.size && names.every((name) => columns.has(name));
    });
    return second === undefined ? only : undefined;
  };
  return catalogue.find(named) ?? withColumns();
}
