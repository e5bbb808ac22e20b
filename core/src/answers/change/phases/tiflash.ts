/**
 * Writes the steps for TiFlash. Their order ensures two things. No table ever has more replicas than there are nodes.
 * And nodes with local storage never run together with disaggregated nodes, which use S3. Source: docs.pingcap.com,
 * scale-tidb-using-tiup and tiflash-disaggregated-and-s3.
 */

import { message, tr } from '../../../base/messages/message';
import { holdsRegions } from '../../../model/description/stores';
import { setTiflashReplicas } from '../../actions/sql';
import { type DataPart, tiflashStoreCount } from '../parts';
import { bucketConditions } from '../procedures/tiflash-bucket';
import type { Phase, RefusalKind, Runbook, StepKind } from '../runbook';
import { addScaleInSteps, redeploy } from './scale-in';
import { addScaleOutSteps } from './scale-out';

const lowerReplicasStep: StepKind = {
  title: tr('Lower the TiFlash replicas of the tables'),
  before: [tr('You have noted which tables have how many replicas.')],
  waitFor: tr(
    'No table in information_schema.tiflash_replica has a replica_count above {most}. If the query still lists such a table, lower its replicas too.',
  ),
  ifSkipped: tr('A TiFlash store that leaves stays Offline for ever: its replicas have nowhere to go.'),
  undo: tr('Set the old numbers again. The tables are then replicated anew.'),
  effect: tr('Queries on a table without replicas run on TiKV, or fail if they are bound to TiFlash.'),
  minutes: 2,
};

const raiseReplicasStep: StepKind = {
  title: tr('Give the tables their TiFlash replicas'),
  before: [tr('All TiFlash nodes are Up.')],
  waitFor: tr('information_schema.tiflash_replica shows AVAILABLE 1 and PROGRESS 1 for each table.'),
  ifSkipped: tr('TiFlash gets none of these replicas, and queries cannot use them.'),
  undo: tr('Set the old numbers again.'),
  minutes: 2,
};

const tooFew: RefusalKind = {
  reason: tr(
    'The plan file asks for {replicas} TiFlash replicas of {subject}, and only {nodes} TiFlash nodes would hold data.',
  ),
  instead: tr(
    'Keep {replicas} nodes, or write tiflash: {nodes} in the plan file. ALTER TABLE … SET TIFLASH REPLICA {nodes} is then the first step.',
  ),
};

const noTables = tr(
  'No plan file names the tables in TiFlash (workload.tables), so the time to move their data is not counted.',
);

const replicasQuery =
  'SELECT table_schema, table_name, replica_count, available, progress FROM information_schema.tiflash_replica';

/**
 * Lowers the replicas, adds and removes nodes, and raises the replicas again. Each of the runbook's `parts` is a group
 * of tables with the same placement. `now.tiflash` and `wanted.tiflash` are its numbers of TiFlash replicas.
 */
export const tiflashPhase: Phase = (runbook) => {
  const { difference, sides, parts } = runbook;
  const [joining = [], leaving = []] = [difference.added, difference.removed].map((instances) =>
    instances.filter(({ role }) => role === 'tiflash'),
  );
  const [oldNodeCount, newNodeCount] = [tiflashStoreCount(sides.today), tiflashStoreCount(sides.wanted)];
  const checksReplicas = newNodeCount > 0 && newNodeCount !== oldNodeCount && sides.hasNewPlan;
  for (const { tables, wanted } of checksReplicas ? parts : []) {
    if (wanted.tiflash > newNodeCount && tables.length > 0)
      runbook.refuse(tooFew, tables.map(({ name }) => name).join(', '), {
        replicas: wanted.tiflash,
        nodes: newNodeCount,
      });
  }
  const areTablesUnknown = parts.every(({ now, wanted }) => now.tiflash + wanted.tiflash === 0);
  const movesData = [...joining, ...leaving].some(({ tiflashMode }) => tiflashMode !== 'compute');
  if (
    areTablesUnknown &&
    (movesData || difference.redeployed.some(([oldNode]) => oldNode.role === 'tiflash'))
  )
    runbook.risks.push(message(noTables));
  const redeploys = difference.redeployed.some(
    ([oldNode]) => oldNode.role === 'tiflash' && holdsRegions(oldNode),
  );
  // The lowest number of nodes during the change. A redeployed node is missing for a while, because it is removed and
  // added again. With `switchesTiflash`, all old nodes leave before the new ones join.
  const minNodeCount = difference.switchesTiflash ? 0 : newNodeCount - Number(redeploys);
  setReplicas(
    runbook,
    lowerReplicasStep,
    ({ now, wanted }) => Math.min(now.tiflash, wanted.tiflash, minNodeCount),
    minNodeCount,
    minNodeCount < oldNodeCount,
  );
  if (difference.switchesTiflash) addScaleInSteps(runbook, leaving);
  const waitsForBalance = oldNodeCount > 0 && leaving.length === 0 && movesData;
  addScaleOutSteps(runbook, joining, waitsForBalance);
  redeploy(runbook, true);
  if (!difference.switchesTiflash) addScaleInSteps(runbook, leaving);
  const mayHaveNoReplicas =
    newNodeCount > 0 && (oldNodeCount === 0 || difference.switchesTiflash || (redeploys && areTablesUnknown));
  setReplicas(
    runbook,
    raiseReplicasStep,
    ({ wanted }) => Math.min(wanted.tiflash, newNodeCount),
    Math.min(2, newNodeCount),
    mayHaveNoReplicas,
  );
};

/**
 * Adds a step that gives each part `countOf(part)` TiFlash replicas. Tables that the files do not mention get
 * `unnamedCount` replicas. With `alwaysAddsStep`, the step is added even if no part changes.
 */
function setReplicas(
  runbook: Runbook,
  kind: StepKind,
  countOf: (part: DataPart) => number,
  unnamedCount: number,
  alwaysAddsStep: boolean,
): void {
  // The SQL statement also replaces the replicas' location labels. Only the step that raises the replicas sets the
  // wanted labels, because the new nodes have joined by then.
  const labelsOf = ({ now, wanted }: DataPart) => (kind === raiseReplicasStep ? wanted : now).tiflashLabels;
  const isRelabelled = (part: DataPart) =>
    countOf(part) > 1 && `${labelsOf(part)}` !== `${part.now.tiflashLabels}`;
  const changed = runbook.parts.filter((part) => countOf(part) !== part.now.tiflash || isRelabelled(part));
  if (changed.length === 0 && !alwaysAddsStep) return;
  const namedStatements = tablesToSet(runbook.parts, changed).map(([table, part]) =>
    setTiflashReplicas(table, countOf(part), part.now.tiflash, labelsOf(part), part.now.tiflashLabels),
  );
  for (const part of changed)
    part.now = { ...part.now, tiflash: countOf(part), tiflashLabels: labelsOf(part) };
  const query = runbook.sql(
    kind === lowerReplicasStep ? `${replicasQuery} WHERE replica_count > ${unnamedCount}` : replicasQuery,
  );
  const areNamedTablesSet = changed.length === 0 && runbook.parts.some(({ now }) => now.tiflash > 0);
  // The old count is known to be 0 if the cluster has no TiFlash today. A rollback must set that count again before the
  // new nodes can leave.
  const oldCount = kind === raiseReplicasStep && tiflashStoreCount(runbook.sides.today) === 0 ? 0 : undefined;
  const unnamedStatements = areNamedTablesSet ? [] : [setTiflashReplicas(undefined, unnamedCount, oldCount)];
  runbook.add({
    kind,
    args: { most: unnamedCount },
    before: kind === lowerReplicasStep ? bucketConditions(runbook) : [],
    commands: namedStatements.length > 0 ? [...namedStatements, query] : [query, ...unnamedStatements],
    // In the simulation, `apply` waits until the data has moved, and `set` does not. `set` is enough before a scale-in,
    // which waits itself.
    operations: [runbook.configureOperation(kind === lowerReplicasStep && alwaysAddsStep ? 'set' : 'apply')],
    at:
      runbook.sides.wanted.plan?.workload.tables
        .filter(({ name }) =>
          changed.some(({ tables }) => tables.some((table) => table.name === name?.value)),
        )
        .map(({ place }) => place) ?? [],
  });
}

/**
 * Returns the tables that need a statement, with `db.*` for a whole database. Databases come first, because ALTER
 * DATABASE overwrites the setting of all their tables. Any individually named table in such a database is then set
 * again. The tables of a part that the user never named share one entry without a name.
 */
function tablesToSet(
  parts: readonly DataPart[],
  changed: readonly DataPart[],
): (readonly [string | undefined, DataPart])[] {
  const tablesWithPart = parts.flatMap((part) =>
    part.tables.flatMap(({ name, isUnnamed }) => (isUnnamed ? [] : [[name, part] as const])),
  );
  const databases = tablesWithPart.filter(([table, part]) => table.endsWith('.*') && changed.includes(part));
  const isOverwritten = (table: string) =>
    databases.some(([name]) => table.toLowerCase().startsWith(name.slice(0, -1).toLowerCase()));
  return [
    ...databases,
    ...tablesWithPart.filter(
      ([table, part]) => !table.endsWith('.*') && (changed.includes(part) || isOverwritten(table)),
    ),
    ...changed
      .filter(({ tables }) => tables.some(({ isUnnamed }) => isUnnamed))
      .map((part) => [undefined, part] as const),
  ];
}
