/** Proposes the SQL that spreads the writes of a hot table. The proposal is simulated before it is shown. */

import { atLeast } from '../../base/facts/versions';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { printBytes, printShare } from '../../base/units/print';
import type { NextStep } from '../../model/results/next-step';
import { isClustered } from '../../model/sizing/tables/bytes';
import type { Operation, Script } from '../../simulator/simulation/script/script';
import { mysql } from '../actions/mysql';
import type { Ending } from './ending';

const messages = {
  autoRandom: tr('Change the key of {table} to AUTO_RANDOM.'),
  autoRandomUnless: tr(
    'The key must be a BIGINT that TiDB fills in, and its values no longer rise. Write UNSIGNED too if it has that. This cannot be undone.',
  ),
  shard: tr('Shard the row IDs of {table}.'),
  shardUnless: tr('An index on a rising column stays hot.'),
  partition: tr('Partition {table} by the hash of its key.'),
  partitionUnless: tr(
    'This copies the table. Every unique key must include the column, and range scans then read all partitions.',
  ),
  split: tr('Split {table} before the writes begin.'),
  splitUnless: tr('Do it at most an hour before: PD merges Regions that stay empty.'),
  spreads: tr('{step} Simulated, the busiest store then leads {after} of the writes instead of {before}.'),
  takesMore: tr('{step} Simulated, the cluster then accepts {after} instead of {before}.'),
};

/** A change to a table, and the script that simulates the changed table. */
export interface Cure {
  readonly step: Message;
  readonly unless: Template;
  readonly statement: string;
  readonly script: Script;
}

/** `ALTER TABLE … PARTITION BY` is generally available from this version on. Source: TiDB 7.5.0 release notes. */
const repartitionsSince = 'v7.5.0';

/**
 * Returns a cure, or undefined if no table is hot or no statement would spread it. Source: TiDB documentation,
 * troubleshoot-hot-spot-issues.
 */
export function cureOf({ stage, script }: Ending): Cure | undefined {
  const { part } = stage.writing?.writes.record.hot?.range ?? {};
  const { tables } = script.start.demand.subject.workload;
  const hot = tables.find(({ name }) => name === part?.table);
  const { writing } = script;
  if (hot === undefined || writing === undefined || part?.isRows !== true) return undefined;
  const { table, name } = hot;
  // The statement is in double quotes so that the shell expands the column. An unusual name must become a variable.
  const quoted = /^[a-z_]\w*(?:\.[a-z_]\w*)?$/i.test(name) ? name : `\${TABLE}`;
  const cure = (
    kind: 'autoRandom' | 'shard' | 'partition' | 'split',
    statement: string,
    changed: Partial<Script>,
  ) => ({
    step: message(messages[kind], { table: name }),
    unless: messages[`${kind}Unless`],
    statement,
    script: { ...script, expectations: [], ...changed },
  });
  const sharded = (shards: number) => ({ writing: { ...writing, sharded: { table: name, shards } } });
  if (part.tails > part.partitions) {
    const regions = Math.min(1000, 8 * script.start.stores.length);
    const statement = `SPLIT TABLE ${quoted} BETWEEN (\${LOWEST_KEY}) AND (\${HIGHEST_KEY}) REGIONS ${regions}`;
    return cure('split', statement, { steps: withSplit(script, name, regions) });
  }
  if (!isClustered(table)) return cure('shard', `ALTER TABLE ${quoted} SHARD_ROW_ID_BITS = 4`, sharded(16));
  if (table.primary?.value === 'auto_increment') {
    const statement = `SET tidb_allow_remove_auto_inc = 1; ALTER TABLE ${quoted} MODIFY COLUMN \${KEY_COLUMN} BIGINT AUTO_RANDOM(5)`;
    return cure('autoRandom', statement, sharded(32));
  }
  if (part.partitions > 1 || !atLeast(script.start.version, repartitionsSince)) return undefined;
  return cure(
    'partition',
    `ALTER TABLE ${quoted} PARTITION BY KEY (\${KEY_COLUMN}) PARTITIONS 16`,
    sharded(16),
  );
}

/** Returns the steps with a split inserted just before the first write to the table. */
function withSplit({ steps }: Script, table: string, regions: number): Script['steps'] {
  const first = Math.max(
    0,
    steps.findIndex((step) => step.kind === 'do' && step.what === 'write' && step.data?.table === table),
  );
  const atMs = steps[first]?.kind === 'do' ? steps[first].atMs : 0;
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
  return steps.toSpliced(first, 0, split);
}

/** Returns the cure as a next step with its simulated gain, or an empty list if the cure brings no gain. */
export function cureStep(cure: Cure, before: Ending, after: Ending): Unrendered<NextStep>[] {
  const [was, now] = [before, after].map(({ stage }) => stage.writing?.writes.record);
  if (was === undefined || now === undefined || now.accepted < 0.99 * was.accepted) return [];
  const { cluster } = before;
  const { step } = cure;
  const takesMore = now.accepted > 1.1 * was.accepted;
  if (!takesMore && now.meanHottest > 0.9 * was.meanHottest) return [];
  const title = takesMore
    ? message(messages.takesMore, { step, before: printBytes(was.accepted), after: printBytes(now.accepted) })
    : message(messages.spreads, {
        step,
        before: printShare(was.meanHottest),
        after: printShare(now.meanHottest),
      });
  const tidb = cluster.nodes.find(({ role }) => role === 'tidb')?.id;
  return [{ title, commands: [mysql(tidb, cure.statement)], unless: message(cure.unless) }];
}
