/** Writes the shell commands that sample the rows of a MySQL and import them. */

import { groupBy } from '../../base/collections/maps';
import { tr } from '../../base/messages/message';
import type { Plan } from '../../input/formats/plan/plan';
import { maxSample } from '../../input/import/rows/measure';
import { splitTableName } from '../../input/import/schema/schema';
import { tableBytes } from '../../model/sizing/tables/bytes';
import { shellWord, wordOrVariable } from './shell';

export const sampleAdvice = tr('Measure the compression from a sample of rows in MySQL.');

const maxSampledTables = 10;

/** Returns the commands for the plan's largest tables, or for all tables if it names none. */
export function sampleCommands(plan: Plan | undefined): string[] {
  // The client would read a name that starts with a dash as an option.
  const names = (plan?.workload.tables ?? [])
    .toSorted((a, b) => (tableBytes(b)?.mid ?? 0) - (tableBytes(a)?.mid ?? 0))
    .flatMap(({ name }) => (name && !/(?:^|\.)-/.test(name.value) ? splitTableName(name.value) : []));
  const wordOf = (database?: string) => wordOrVariable('DATABASE', database);
  const largest = [...groupBy(names.slice(0, maxSampledTables), ({ database }) => wordOf(database))].map(
    ([database, tables]) => [database, ...tables.map(({ table }) => shellWord(table))].join(' '),
  );
  const databases = [...new Set(names.map(({ database }) => wordOf(database)))];
  if (names.length === 0) for (const list of [databases, largest]) list.push(wordOf());
  const into = (index: number) => (index === 0 ? '>' : '>>');
  return [
    ...databases.map(
      (database, index) =>
        `mysql -Be 'SELECT * FROM information_schema.tables WHERE table_schema=schema()' ${database} ${into(index)} sample.tsv`,
    ),
    `mysqldump --single-transaction --no-data --databases ${databases.join(' ')} > sample.sql`,
    ...largest.map(
      (tables) =>
        `mysqldump --single-transaction -t --hex-blob -w '1 LIMIT ${maxSample.rows}' ${tables} >> sample.sql`,
    ),
    'regionwise import sample.sql sample.tsv --output sampled',
  ];
}

/** Returns the commands as a key of a result, if the data is still in MySQL and a sample would settle the plan's `key`. */
export function commandsToMeasure(plan: Plan | undefined, key: string): { commands?: string[] } {
  const isInMysql = plan?.workload.dataFrom === 'innodbSize' || plan?.workload.dataFrom === 'exportSize';
  const isGuessed =
    isInMysql && !plan.observed.storeUsed && plan.formulas.every(({ name }) => name !== 'compression_ratio');
  const isSettled = ['workload.data', 'formulas.compression_ratio', 'observed.storeUsed'].includes(key);
  return isGuessed && isSettled ? { commands: sampleCommands(plan) } : {};
}
