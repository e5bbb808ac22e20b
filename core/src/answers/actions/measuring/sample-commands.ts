/** Writes the shell commands that sample the rows of a MySQL or a TiDB, and import them. */

import { groupBy } from '../../../base/collections/maps';
import { tr, type Wording } from '../../../base/messages/message';
import type { Plan } from '../../../input/formats/plan/plan';
import { maxSample } from '../../../input/import/rows/measure';
import { splitTableName } from '../../../input/import/schema/schema';
import { tableBytes } from '../../../model/sizing/tables/bytes';
import { saveInOneCommand } from '../save-output';
import { shellWord, wordOrVariable } from '../shell';

export const sampleAdvice = tr('Measure the compression from a sample of rows in MySQL.');

const maxSampledTables = 10;

/** The dump takes no lock. `--single-transaction` would fail on TiDB with error 1305, at its second savepoint. */
const dump = 'mysqldump --skip-lock-tables';

/** mysqldump writes this comment last. */
const endOfDump = '^-- Dump completed';

/**
 * With these primary keys, the first rows are the oldest, and may lack columns that were filled later. The key is
 * normally the first column, so the newest rows can be read from the end of its index.
 */
const risingKeys = ['auto_increment', 'sequential'];

/** Returns the commands for the plan's largest tables, or for all tables if it names none. */
export function sampleCommands(plan: Plan | undefined): Wording[] {
  // The client would read a name that starts with a dash as an option.
  const names = (plan?.workload.tables ?? [])
    .toSorted((a, b) => (tableBytes(b)?.mid ?? 0) - (tableBytes(a)?.mid ?? 0))
    .flatMap(({ name, primary }) =>
      name && !/(?:^|\.)-/.test(name.value)
        ? { ...splitTableName(name.value), isRising: risingKeys.includes(primary?.value ?? '') }
        : [],
    );
  const wordOf = (database?: string) => wordOrVariable('DATABASE', database);
  const byDatabase = (tables: typeof names) =>
    [...groupBy(tables, ({ database }) => wordOf(database))].map(([database, own]) =>
      [database, ...own.map(({ table }) => shellWord(table))].join(' '),
    );
  const largest = byDatabase(names.slice(0, maxSampledTables));
  const rising = byDatabase(names.slice(0, maxSampledTables).filter(({ isRising }) => isRising));
  const databases = [...new Set(names.map(({ database }) => wordOf(database)))];
  if (names.length === 0) for (const list of [databases, largest]) list.push(wordOf());
  const rowsOf = (order: string) => (tables: string) =>
    `${dump} -t --hex-blob -w '1 ${order}LIMIT ${maxSample.rows}' ${tables}`;
  const sizes = databases.map(
    (database) =>
      `mysql -Be 'SELECT * FROM information_schema.tables WHERE table_schema=schema()' ${database}`,
  );
  const schema = `${dump} --no-data --databases ${databases.join(' ')}`;
  return [
    saveInOneCommand('sample.tsv', sizes, 'TABLE_NAME'),
    saveInOneCommand('sample.sql', [schema, ...largest.map(rowsOf(''))], endOfDump),
    ...(rising.length > 0
      ? [saveInOneCommand('newest.sql', rising.map(rowsOf('ORDER BY 1 DESC ')), endOfDump)]
      : []),
    `regionwise import sample.sql sample.tsv ${rising.length > 0 ? 'newest.sql ' : ''}--output sampled`,
  ];
}

/** Returns the commands as a key of a result, if the data is still in MySQL and a sample would settle the plan's `key`. */
export function commandsToMeasure(plan: Plan | undefined, key: string): { commands?: Wording[] } {
  const isInMysql = plan?.workload.dataFrom === 'innodbSize' || plan?.workload.dataFrom === 'exportSize';
  const isGuessed =
    isInMysql && !plan.observed.storeUsed && plan.formulas.every(({ name }) => name !== 'compression_ratio');
  const isSettled = ['workload.data', 'formulas.compression_ratio', 'observed.storeUsed'].includes(key);
  return isGuessed && isSettled ? { commands: sampleCommands(plan) } : {};
}
