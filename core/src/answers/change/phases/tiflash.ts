/**
 * Writes the steps for TiFlash. No table ever has more replicas than there are nodes, and coupled and disaggregated
 * nodes never run together. Source: docs.pingcap.com, scale-tidb-using-tiup and tiflash-disaggregated-and-s3.
 */

import { message, tr } from '../../../base/messages/message';
import { holdsRegions } from '../../../model/description/stores';
import { setTiflashReplicas } from '../../actions/sql';
import { type Part, tiflashNodes } from '../parts';
import { bucketConditions } from '../procedures/tiflash-bucket';
import type { Phase, RefusalKind, Runbook, StepKind } from '../runbook';
import { leave, redeploy } from './scale-in';
import { join } from './scale-out';

const lowering: StepKind = {
  title: tr('Lower the TiFlash replicas of the tables'),
  before: [tr('You have noted which tables have how many replicas.')],
  waitFor: tr(
    'No table in information_schema.tiflash_replica has more than {most}. Lower any other that the query lists.',
  ),
  ifSkipped: tr('A TiFlash store that leaves stays Offline for ever: its copies have nowhere to go.'),
  undo: tr('Set the old numbers again. The tables are then replicated anew.'),
  effect: tr('Queries on a table without replicas run on TiKV, or fail if they are bound to TiFlash.'),
  minutes: 2,
};

const raising: StepKind = {
  title: tr('Give the tables their TiFlash replicas'),
  before: [tr('All TiFlash nodes are Up.')],
  waitFor: tr('information_schema.tiflash_replica shows AVAILABLE 1 and PROGRESS 1 for each table.'),
  ifSkipped: tr('TiFlash gets none of these copies, and queries cannot use them.'),
  undo: tr('Set the old numbers again.'),
  minutes: 2,
};

const tooFew: RefusalKind = {
  reason: tr(
    'The plan wants {replicas} TiFlash replicas of {subject}, and only {nodes} TiFlash nodes would hold data.',
  ),
  instead: tr(
    'Keep {replicas} nodes, or write tiflash: {nodes} in the plan. ALTER TABLE … SET TIFLASH REPLICA {nodes} is then the first step.',
  ),
};

const noTables = tr(
  'No plan names the tables in TiFlash (workload.tables), so the time to move their data is not counted.',
);

const replicas =
  'SELECT table_schema, table_name, replica_count, available, progress FROM information_schema.tiflash_replica';

export const tiflash: Phase = (book) => {
  const { difference, sides, parts } = book;
  const [joining = [], leaving = []] = [difference.added, difference.removed].map((all) =>
    all.filter(({ role }) => role === 'tiflash'),
  );
  const [had, nodes] = [tiflashNodes(sides.today), tiflashNodes(sides.wanted)];
  for (const { tables, wanted } of nodes > 0 && nodes !== had && sides.wanted.hasOwnPlan ? parts : []) {
    if (wanted.tiflash > nodes && tables.length > 0)
      book.refuse(tooFew, tables.join(', '), { replicas: wanted.tiflash, nodes });
  }
  const isUnknown = parts.every(({ now, wanted }) => now.tiflash + wanted.tiflash === 0);
  const movesData = [...joining, ...leaving].some(({ tiflashMode }) => tiflashMode !== 'compute');
  if (isUnknown && (movesData || difference.redeployed.some(([old]) => old.role === 'tiflash')))
    book.risks.push(message(noTables));
  // A node that is redeployed is absent for a while, so it does not count.
  const redeploys = difference.redeployed.some(([old]) => old.role === 'tiflash' && holdsRegions(old));
  const least = difference.switchesTiflash ? 0 : nodes - Number(redeploys);
  setReplicas(
    book,
    lowering,
    ({ now, wanted }) => Math.min(now.tiflash, wanted.tiflash, least),
    least,
    least < had,
  );
  if (difference.switchesTiflash) leave(book, leaving);
  join(book, joining, had > 0 && leaving.length === 0 && movesData);
  redeploy(book, true);
  if (!difference.switchesTiflash) leave(book, leaving);
  const isFirst = nodes > 0 && (had === 0 || difference.switchesTiflash || (redeploys && isUnknown));
  setReplicas(book, raising, ({ wanted }) => Math.min(wanted.tiflash, nodes), Math.min(2, nodes), isFirst);
};

/** Adds a step that sets TiFlash replicas. `isNeeded` adds it even if no file names a table; such tables get `most`. */
function setReplicas(
  book: Runbook,
  kind: StepKind,
  countOf: (part: Part) => number,
  most: number,
  isNeeded: boolean,
): void {
  // The statement also replaces the labels. New labels are set only after the new nodes have joined.
  const labelsOf = ({ now, wanted }: Part) => (kind === raising ? wanted : now).tiflashLabels;
  const isRelabelled = (part: Part) =>
    countOf(part) > 1 && `${labelsOf(part)}` !== `${part.now.tiflashLabels}`;
  const changed = book.parts.filter((part) => countOf(part) !== part.now.tiflash || isRelabelled(part));
  if (changed.length === 0 && !isNeeded) return;
  const named = tablesToSet(book.parts, changed).map(([table, part]) =>
    setTiflashReplicas(table, countOf(part), part.now.tiflash, labelsOf(part), part.now.tiflashLabels),
  );
  for (const part of changed)
    part.now = { ...part.now, tiflash: countOf(part), tiflashLabels: labelsOf(part) };
  const query = book.sql(kind === lowering ? `${replicas} WHERE replica_count > ${most}` : replicas);
  const isCovered = changed.length === 0 && book.parts.some(({ now }) => now.tiflash > 0);
  // Without TiFlash no table had a replica. A rollback must restore that before the new nodes can leave.
  const old = kind === raising && tiflashNodes(book.sides.today) === 0 ? 0 : undefined;
  const unnamed = isCovered ? [] : [setTiflashReplicas(undefined, most, old)];
  book.add({
    kind,
    args: { most },
    before: kind === lowering ? bucketConditions(book) : [],
    commands: named.length > 0 ? [...named, query] : [query, ...unnamed],
    operations: [book.configured(kind === lowering && isNeeded ? 'set' : 'apply')],
    at:
      book.sides.wanted.plan?.workload.tables
        .filter(({ name }) => changed.some(({ tables }) => tables.includes(name?.value ?? '')))
        .map(({ place }) => place) ?? [],
  });
}

/**
 * Returns the tables that need a statement. ALTER DATABASE overwrites the setting of each of its tables, so databases
 * come first, and their tables that the files name are set again.
 */
function tablesToSet(parts: readonly Part[], changed: readonly Part[]): (readonly [string, Part])[] {
  const all = parts.flatMap((part) => part.tables.map((table) => [table, part] as const));
  const databases = all.filter(([table, part]) => table.endsWith('.*') && changed.includes(part));
  const isOverwritten = (table: string) =>
    databases.some(([name]) => table.toLowerCase().startsWith(name.slice(0, -1).toLowerCase()));
  return [
    ...databases,
    ...all.filter(
      ([table, part]) => !table.endsWith('.*') && (changed.includes(part) || isOverwritten(table)),
    ),
  ];
}
