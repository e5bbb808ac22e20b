/** Builds the JSON result of `simulate` from the end of a simulation. */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { roleName } from '../../base/facts/roles';
import { paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printDuration } from '../../base/units/print';
import { assumedDiskBytes } from '../../model/description/data';
import type { Description } from '../../model/description/describe';
import { knowsFill } from '../../model/description/fill';
import type { Node } from '../../model/description/nodes';
import type { Absence } from '../../model/results/absences';
import { bucketPath } from '../../model/results/bucket';
import type { NextStep } from '../../model/results/next-step';
import type { SimulateResult } from '../../model/results/results';
import type { SimulatedStore } from '../../model/results/simulation/store-result';
import { verdictSentence } from '../../model/results/verdict';
import { highestSafeFill } from '../../simulator/pd/assumed-fill';
import { clientOf } from '../../simulator/simulation/client';
import { nodesIn, silences } from '../../simulator/simulation/script/script';
import { thinned } from '../../simulator/simulation/shares';
import { withSetup } from '../diagnosis/advice/next-steps';
import { companionLosses } from '../judge/companions';
import { withOutageFirst } from '../judge/outage-first';
import { undecidedRoles } from './after-simulation';
import { assumptionsOf } from './assumptions';
import { type Ending, namesOf } from './ending';
import { timeline } from './events';
import { expectationResults } from './expectations';
import { restartCause, rtoOf, unavailableOf } from './leaderless';
import { loadMessages, loadOf } from './load';
import { nextStepsOf } from './next';
import { operationMessages, operationResults } from './operations';
import { offlineByStore, outageOf } from './outage';
import { type Objectives, type Simulated, simulateOutcome } from './outcome';
import { partialFailureMessages } from './partial-failures';
import { recoveredOf, recoveryMessages } from './recovery';
import { repairOf } from './repair-result';
import { drAutoSyncOf, replicationMessages } from './replication';
import { onS3 } from './s3/tiflash-result';
import { failureMessage, lossMessages } from './sentence';
import { losesWrites, storeWrites, writeMessages, writtenOf } from './writes';

/** Returns the result of a simulation. `tried` are additional next steps whose effect was simulated. */
export function resultOf(
  ending: Ending,
  tried: readonly Unrendered<NextStep>[] = [],
): Unrendered<SimulateResult> {
  const { script, cluster, stage, failures, healsMs, last } = ending;
  const stores = storesOf(ending);
  const client = clientOf(stage);
  const unavailable = unavailableOf(ending);
  const fill =
    healsMs === undefined &&
    !script.steps.some((step) => step.kind === 'do' && step.data) &&
    !script.writing?.isPlanned
      ? highestSafeFill(
          cluster,
          stage.before,
          stores.map(({ after }) => after),
        )
      : undefined;
  const objectives = objectivesOf(script.start, client.longestMs ?? Number.POSITIVE_INFINITY);
  const operations = operationResults(ending);
  const written = writtenOf(ending);
  const expect = expectationResults(ending, unavailable, written);
  const load = loadOf(ending);
  // A node that only may have failed does not count as an outage. The verdict's sentence mentions that doubt instead.
  const isServed = client.recoveredMs !== null && last.noQuorum === 0 && load.every(({ peak }) => peak <= 1);
  const ok =
    isServed &&
    !(written && losesWrites(written.writes)) &&
    [...objectives, ...expect].every((one) => one.ok) &&
    operations.every(({ endsMs }) => endsMs !== null);
  const s3 = onS3(ending, client);
  const cause = restartCause(stage);
  const outage = outageOf(ending, unavailable);
  const widest = stage.periods
    .map(({ domains }) => domains)
    .reduce((most, some) => (nodesIn(some).length > nodesIn(most).length ? some : most), []);
  const companions = companionLosses(script.cluster.nodes, widest, outage === undefined);
  const details = [
    ...(cause ? [cause] : []),
    ...operationMessages(ending),
    ...recoveryMessages(ending),
    ...partialFailureMessages(ending),
    ...lossMessages(ending, fill),
    ...(s3?.tiflash.notes ?? []),
    ...replicationMessages(ending),
    ...writeMessages(ending, written, stores),
    ...loadMessages(load),
  ];
  const drAutoSync = drAutoSyncOf(ending);
  const recovery = recoveredOf(ending);
  const lost = failures.filter(silences).flatMap(({ domains }) => domains);
  const failure = [...new Set(failures.map(({ subject }) => subject))].join(',');
  const result: Simulated = {
    schema: 'regionwise/simulate/1',
    cluster: cluster.name,
    path: cluster.path,
    ...(script.file === undefined ? {} : { scenario: script.file.path }),
    seed: script.seed,
    failure,
    failedNames: namesOf(ending, failure),
    ...(healsMs === undefined ? {} : { healsMs }),
    horizonMs: ending.horizonMs,
    failed: idsOf(nodesIn(lost)),
    perhapsFailed: idsOf(lost.flatMap(({ perhaps }) => perhaps)),
    unplaced: undecidedRoles(ending).map(roleName),
    lost: ending.worst.lost,
    ...(outage && { outage }),

    expect,
    operations,
    rtoMs: rtoOf(ending),
    unavailable: thinned(unavailable),
    client,
    load,
    repair: repairOf(ending, fill),
    stores,
    absences: absencesOf(ending),
    events: timeline(ending, stores, client.recoveredMs),
    ...(drAutoSync && { drAutoSync }),
    ...(s3 && { tiflash: s3.tiflash }),
    ...(companions.length > 0 && { companions }),
    ...(recovery && { recovery }),
    curve: ending.curve.map(({ tMs, underReplicated, usedBytes }) => ({
      tMs,
      underReplicated,
      usedShare: stores.map(({ capacityBytes }, place) => (usedBytes[place] ?? 0) / capacityBytes),
    })),
    ...(!knowsFill(ending) ? {} : { lowSpaceRatio: cluster.view.config.schedule.lowSpaceRatio }),
    ...written,
    assumptions: [...assumptionsOf(ending), ...(s3?.assumptions ?? [])],
  };
  const outcome = simulateOutcome(ending, result, objectives);
  const verdict = {
    ok,
    sentence: paragraph([failureMessage(ending), verdictSentence(outcome), ...details]),
    ...(cause && { cause }),
    objectives,
    next: withSetup([...nextStepsOf(ending), ...tried]),
  };
  return withOutageFirst({ ...result, verdict, outcome }, script.start);
}

function idsOf(nodes: readonly Node[]): string[] {
  return [...new Set(nodes.map(({ id }) => id))];
}

const empty = { leaders: 0, peers: 0, usedBytes: 0 };

/** Returns the stores in the simulator's order. Compute Nodes, which hold no Regions, come last. */
function storesOf(ending: Ending): SimulatedStore[] {
  const { script, cluster, stage, last } = ending;
  const { world, ledger } = stage;
  const offline = offlineByStore(ending);
  const disks = groupBy(cluster.stores.keys(), (place) => cluster.stores[place]?.disk);
  const holding = cluster.stores.map(({ node, state, store, disk }, place): SimulatedStore => {
    const sharing = disks.get(disk) ?? [place];
    const onDisk = (usedBytes: (at: number) => number) =>
      sum(sharing.map((at) => usedBytes(at) + (world.otherBytes[at] ?? 0)));
    const noQuorum = offline.get(store.id) ?? 0;
    const otherBytes = world.otherBytes[place] ?? 0;
    const fullAtMs = ledger.fullAtMs[place] ?? Number.NaN;
    return {
      address: node.id,
      role: node.role === 'tikv' ? 'tikv' : node.tiflashMode === 'write' ? 'tiflash-write' : 'tiflash',
      capacityBytes: world.capacityOf(place),
      ...(store.capacityBytes === 0 ? { isCapacityAssumed: true } : {}),
      ...(otherBytes > 0 ? { otherBytes } : {}),
      ...(sharing.length > 1 && {
        sharedDisk: cluster.stores[sharing[0]]?.node.id ?? node.id,
        diskBytes: {
          before: onDisk((at) => stage.before[at]?.usedBytes ?? 0),
          after: onDisk((at) => world.filesOf(at, place)),
        },
      }),
      before: { state: script.cluster.stores[place]?.state ?? 'Up', ...(stage.before[place] ?? empty) },
      after: { state, ...world.momentOf(place), ...(state === 'Tombstone' ? empty : {}) },
      ...(noQuorum > 0 && { noQuorum }),
      fullAtMs: Number.isFinite(fullAtMs) ? fullAtMs : null,
      ...storeWrites(ending, place),
    };
  });
  const computing = script.cluster.nodes
    .filter(({ tiflashMode }) => tiflashMode === 'compute')
    .map(
      (node): SimulatedStore => ({
        address: node.id,
        role: 'tiflash-compute',
        capacityBytes: assumedDiskBytes,
        before: { state: 'Up', ...empty },
        after: {
          state: last.serving.includes(node) ? 'Up' : last.members.includes(node) ? 'Down' : 'Tombstone',
          ...empty,
        },
        fullAtMs: null,
      }),
    );
  return [...holding, ...computing];
}

function absencesOf({ stage, operations }: Ending): Absence[] {
  const ofFaults = stage.faults.all.flatMap(({ failure, fromMs, endedMs, isPlanned }) => {
    const why = isPlanned ? 'restart' : failure.cut === undefined ? failure.how.kind : 'cut';
    return nodesIn(failure.domains).map(
      (node): Absence => ({ id: node.id, why, fromMs, toMs: endedMs.get(node) ?? null }),
    );
  });
  const ofOperations = operations.flatMap(({ operation, startsMs, endsMs }): Absence[] => {
    const isNew = (node: Node) => !stage.script.start.nodes.includes(node);
    const backMs = (node: Node) =>
      operations.find(
        (other) => other.operation.joins.includes(node) && (other.startsMs ?? -1) >= (endsMs ?? 0),
      )?.startsMs ?? null;
    const of = (
      nodes: readonly Node[],
      why: Absence['why'],
      fromMs: number | undefined,
      toMs: (node: Node) => number | null,
    ) => (fromMs === undefined ? [] : nodes.map((node) => ({ id: node.id, why, fromMs, toMs: toMs(node) })));
    return [
      ...of(operation.joins.filter(isNew), 'notJoined', 0, () => startsMs ?? null),
      ...of(operation.leaves, 'leaving', startsMs, () => endsMs ?? null),
      ...of(operation.leaves, 'removed', endsMs, backMs),
    ];
  });
  const ofBucket = stage.faults.bucketOutages.map(
    ({ fromMs, toMs = null }): Absence => ({ id: bucketPath, why: 'crash', fromMs, toMs }),
  );
  return [...ofFaults, ...ofBucket, ...ofOperations];
}

function objectivesOf({ demand }: Description, recoveredMs: number): Objectives {
  const wanted = demand.subject.plan?.objectives.rto?.value.mid;
  if (wanted === undefined) return [];
  return [
    {
      name: 'rto',
      wanted: printDuration(wanted),
      got: printDuration(recoveredMs),
      ok: recoveredMs <= wanted,
    },
  ];
}
