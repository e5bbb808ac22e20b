/** Proposes the SQL that spreads the writes of a hot table. The proposal is simulated before it is shown. */

import { atLeast } from '../../base/facts/versions';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { printBytes, printShare } from '../../base/units/print';
import { isPlaceholder } from '../../model/description/tables';
import type { NextStep } from '../../model/results/next-step';
import { isClustered } from '../../model/sizing/tables/bytes';
import type { Operation, Script } from '../../simulator/simulation/script/script';
import { mysqlCommand } from '../actions/mysql';
import { withAnswers } from '../actions/questions';
import type { Ending } from './ending';

const messages = {
  autoRandom: tr('Change the key of table {table} to AUTO_RANDOM.'),
  autoRandomUnless: tr(
    'The command works only for a key of one column whose values TiDB generates. For another key, set the table’s keyType in the plan file to get other advice. After the change, the ids no longer rise, and this cannot be undone. Pause the inserts until the command has set AUTO_RANDOM_BASE, or new ids can repeat old ones.',
  ),
  shard: tr('Shard the row IDs of table {table}.'),
  shardUnless: tr('An index on a rising column stays hot.'),
  partition: tr('Partition table {table} by the hash of its key.'),
  partitionUnless: tr(
    'This copies the table. Every unique key must include the column, and range scans then read all partitions.',
  ),
  split: tr('Split table {table} before the writes begin.'),
  splitUnless: tr('Do it at most an hour before, because PD merges Regions that stay empty.'),
  spreads: tr(
    '{step} In a simulation, the busiest store then takes {after} of the writes instead of {before}.',
  ),
  takesMore: tr(
    '{step} In a simulation, the cluster then accepts {after} of the writes instead of {before}.',
  ),
};

/**
 * A change to a table that spreads its writes. `step` says what to do, `caveat` what to watch out for, and `script`
 * simulates the changed table.
 */
export interface HotTableCure {
  readonly step: Message;
  readonly caveat: Template;
  readonly statement: string;
  readonly script: Script;
}

/** `ALTER TABLE … PARTITION BY` is generally available from this version on. Source: TiDB 7.5.0 release notes. */
const repartitionsSince = 'v7.5.0';

/** The ids that are skipped above the largest one, for rows that are inserted while the statements run. */
const idMargin = 1_000_000_000;

/**
 * Returns a cure, or undefined if no table is hot or no statement would spread it. Source: TiDB documentation,
 * troubleshoot-hot-spot-issues.
 */
export function hotTableCureOf({ stage, script }: Ending): HotTableCure | undefined {
  // `part` is what is hot: either a table's rows or one of its indexes.
  const { part } = stage.writing?.writes.record.hot?.range ?? {};
  const { tables } = script.start.demand.subject.workload;
  const hotTable = tables.find(({ name }) => name === part?.table);
  const { writing } = script;
  if (hotTable === undefined || writing === undefined || part?.isRows !== true) return undefined;
  const { table, name } = hotTable;
  // The statement is printed in double quotes, so that the shell expands variables such as `KEY_COLUMN`. A table name
  // with special characters is unsafe there, so it becomes a variable too. So does the name of a form's placeholder.
  const tableInSql = /^[a-z_]\w*(?:\.[a-z_]\w*)?$/i.test(name) && !isPlaceholder(table) ? name : `\${TABLE}`;
  const cure = (
    kind: 'autoRandom' | 'shard' | 'partition' | 'split',
    statement: string,
    scriptChanges: Partial<Script>,
  ) => ({
    step: message(messages[kind], { table: name }),
    caveat: messages[`${kind}Unless`],
    statement,
    script: { ...script, expectations: [], ...scriptChanges },
  });
  const withShards = (shards: number) => ({ writing: { ...writing, sharded: { table: name, shards } } });
  // `tails` counts the insertion points in the key range. A plain rising key has one per partition. With more, the keys
  // are already spread and the table only lacks Regions, so the cure is to split it.
  if (part.tails > part.partitions) {
    const regions = Math.min(1000, 8 * script.start.stores.length);
    const statement = `SPLIT TABLE ${tableInSql} BETWEEN (\${LOWEST_KEY}) AND (\${HIGHEST_KEY}) REGIONS ${regions}`;
    return cure('split', statement, { steps: withSplit(script, name, regions) });
  }
  if (!isClustered(table))
    return cure('shard', `ALTER TABLE ${tableInSql} SHARD_ROW_ID_BITS = 4`, withShards(16));
  // Every unique key includes the columns that partition its table. So the key of a partitioned table has several
  // columns, or is the partitioning column. TiDB refuses to change either to AUTO_RANDOM.
  if (part.partitions > 1) return undefined;
  const keyType = table.keyType?.value ?? 'bigint';
  if (table.primary?.value === 'auto_increment' && keyType !== 'other')
    return cure(
      'autoRandom',
      autoRandomStatements(tableInSql, keyType.replace('_', ' ').toUpperCase()),
      withShards(32),
    );
  if (!atLeast(script.start.version, repartitionsSince)) return undefined;
  return cure(
    'partition',
    `ALTER TABLE ${tableInSql} PARTITION BY KEY (\${KEY_COLUMN}) PARTITIONS 16`,
    withShards(16),
  );
}

/**
 * Returns the SQL that changes a key to AUTO_RANDOM. On a table with `AUTO_ID_CACHE=1`, TiDB then restarts the counter at
 * 1, and inserts fail with duplicate keys (measured on v8.5.0). So the base is set above the largest id. That statement is
 * prepared first, so that a mistake in it stops the command before the change that cannot be undone.
 */
function autoRandomStatements(table: string, type: string): string {
  return [
    `SET @rebase = (SELECT CONCAT('ALTER TABLE ${table} AUTO_RANDOM_BASE = ', IFNULL(MAX(\${KEY_COLUMN}), 0) + ${idMargin}) FROM ${table})`,
    'PREPARE rebase FROM @rebase',
    'SET tidb_allow_remove_auto_inc = 1',
    `ALTER TABLE ${table} MODIFY COLUMN \${KEY_COLUMN} ${type} AUTO_RANDOM(5)`,
    'EXECUTE rebase',
  ].join('; ');
}

/** Returns the steps with a split inserted just before the first write to the table. */
function withSplit({ steps }: Script, table: string, regions: number): Script['steps'] {
  const firstWriteIndex = Math.max(
    0,
    steps.findIndex((step) => step.kind === 'do' && step.what === 'write' && step.data?.table === table),
  );
  const atMs = steps[firstWriteIndex]?.kind === 'do' ? steps[firstWriteIndex].atMs : 0;
  const split: Operation = {
    kind: 'do',
    atMs,
    what: 'split',
    subject: table,
    joins: [],
    leaves: [],
    nodes: [],
    data: { kind: 'split', table, regions },
  };
  return steps.toSpliced(firstWriteIndex, 0, split);
}

/**
 * Returns the cure as a recommended step, with its simulated gain. Returns nothing unless the cure helps in one of two
 * ways:
 * - The cluster accepts 10 % more writes.
 * - It accepts as many as before, and the busiest store's share of them falls by 10 %.
 */
export function cureStep(cure: HotTableCure, before: Ending, after: Ending): Unrendered<NextStep>[] {
  const [recordBefore, recordAfter] = [before, after].map(({ stage }) => stage.writing?.writes.record);
  if (
    recordBefore === undefined ||
    recordAfter === undefined ||
    recordAfter.accepted < 0.99 * recordBefore.accepted
  )
    return [];
  const { described } = before;
  const { step } = cure;
  const takesMore = recordAfter.accepted > 1.1 * recordBefore.accepted;
  if (!takesMore && recordAfter.meanBusiestShare > 0.9 * recordBefore.meanBusiestShare) return [];
  const title = takesMore
    ? message(messages.takesMore, {
        step,
        before: printBytes(recordBefore.accepted),
        after: printBytes(recordAfter.accepted),
      })
    : message(messages.spreads, {
        step,
        before: printShare(recordBefore.meanBusiestShare),
        after: printShare(recordAfter.meanBusiestShare),
      });
  const tidb = described.nodes.find(({ role }) => role === 'tidb')?.id;
  return [
    { title, commands: withAnswers([mysqlCommand(tidb, cure.statement)]), unless: message(cure.caveat) },
  ];
}
