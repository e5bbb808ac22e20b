/** Builds the JSON result of `simulate` from the end of a simulation. */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { roleName } from '../../base/facts/roles';
import { message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printDuration } from '../../base/units/print';
import { assumedDiskBytes } from '../../model/description/data';
import type { Node } from '../../model/description/nodes';
import { knowsFill } from '../../model/disks/account/known-fill';
import { diskLimitsOf } from '../../model/disks/account/limits';
import type { Absence } from '../../model/results/absences';
import { bucketPath } from '../../model/results/bucket';
import type { NextStep } from '../../model/results/next-step';
import type { Guess } from '../../model/results/outcome';
import { isLikelyOverload } from '../../model/results/overload';
import type { SimulateResult } from '../../model/results/results';
import { troublesOf } from '../../model/results/simulation/likely';
import type { SimulatedStore } from '../../model/results/simulation/store-result';
import { remarksFrom } from '../../model/results/statements/remark';
import { isWorse, verdictSentence } from '../../model/results/verdict';
import { highestSafeFill } from '../../simulator/pd/assumed-fill';
import { clientOf } from '../../simulator/simulation/client';
import { nodesIn, silences } from '../../simulator/simulation/script/script';
import { thinned } from '../../simulator/simulation/shares';
import { assumedData } from '../conditions/assumed-data';
import { withoutRepeatedSetup } from '../diagnosis/advice/next-steps';
import { companionLosses } from '../judge/companions';
import { withOutageFirst } from '../judge/outage-first';
import { lastingRepairPrice, undecidedRoles } from './after-simulation';
import { simulationAssumptionsOf } from './assumptions';
import { examplesOf } from './course/examples';
import { leadersAtEnds } from './course/leader-counts';
import { storeNames } from './course/store-names';
import { isolationCure } from './effects/isolation-cure';
import type { Ending } from './ending';
import { timeline } from './events';
import { expectationResults } from './expectations';
import { restartCause, rtoOf, unavailableOf } from './leaderless';
import { busyPeaksOf, loadMessages, peakLoadOf } from './load';
import { siteClientsOf } from './network/clients';
import { cutResultOf, failsOnlyByGuess } from './network/cut';
import { failureExpression, failureNames } from './network/title';
import { nextStepsOf } from './next';
import { operationMessages, operationResults } from './operations';
import { offlineByStore, outageOf, proxyGapOf } from './outage';
import { longestDowntimeMs, type ObjectiveResults, type SimulationFigures, simulateOutcome } from './outcome';
import { partialFailureMessages } from './partial-failures';
import { mayHaveLostWrites, recoveredOf, recoveryMessages } from './recovery';
import { simulationRemarks } from './remarks';
import { repairOf } from './repair-result';
import { drAutoSyncOf, replicationMessages } from './replication';
import { tiflashOnS3Result } from './s3/tiflash-result';
import { failureMessage, lossMessages } from './sentence';
import { stepsOf } from './steps';
import { losesWrites, storeWrites, writeMessages, writeRemarks, writesResultOf } from './writes';

/**
 * Returns the result of a simulation. `triedSteps` are extra next steps to advise, each tested in another simulation.
 * `writesGuess` is set if no write is lost at the low end of that guess.
 */
export function simulationResultOf(
  ending: Ending,
  triedSteps: readonly Unrendered<NextStep>[] = [],
  writesGuess?: Guess,
): Unrendered<SimulateResult> {
  const { script, described, stage, failures, healsMs, lastPeriod } = ending;
  const stores = storesOf(ending);
  const unavailable = unavailableOf(ending);
  const offline = lastPeriod.noQuorum > 0 ? unavailable.at(-1)?.share || lastPeriod.noQuorum : 0;
  const client = { ...clientOf(stage), ...siteClientsOf(ending, offline) };
  const cut = cutResultOf(ending);
  const changesData =
    script.steps.some((step) => step.kind === 'do' && step.data) || script.writing?.isPlanned;
  // The highest disk fill at which all copies fit. It is meaningful only if nothing heals and the data stays the same.
  const maxSafeFill =
    healsMs === undefined && !changesData
      ? highestSafeFill(
          described,
          stage.before,
          stores.map(({ after }) => after),
        )
      : undefined;
  // The clients count as recovered while a tiny share of the requests fails, but offline data misses any objective.
  const downtimeMs = longestDowntimeMs(ending, client);
  const objectives = objectivesOf(ending, downtimeMs ?? Number.POSITIVE_INFINITY);
  const operations = operationResults(ending);
  const writesResult = writesResultOf(ending);
  const expect = expectationResults(ending, unavailable, writesResult);
  const load = peakLoadOf(ending);
  // The cluster counts as serving if the clients recover, every Region ends with a quorum, and no load peaks above
  // its limit. Nodes of unknown location, which may or may not have failed, are ignored here. The verdict's sentence
  // mentions that doubt instead.
  const isServed =
    (client.recoveredMs !== null || failsOnlyByGuess(ending, cut)) &&
    lastPeriod.noQuorum === 0 &&
    !busyPeaksOf(load).some(isLikelyOverload);
  const ok =
    isServed &&
    (writesGuess ? !writesGuess.isProbable : !(writesResult && losesWrites(writesResult.writes))) &&
    [...objectives, ...expect].every((check) => check.ok) &&
    operations.every(({ endsMs }) => endsMs !== null);
  const s3 = tiflashOnS3Result(ending, client);
  const restartCauseMessage = restartCause(stage);
  const outage = outageOf(ending, unavailable);
  // The failed domains at the moment when most nodes were down.
  const widestFailure = stage.periods
    .map(({ domains }) => domains)
    .reduce(
      (widestSoFar, domains) =>
        nodesIn(domains).length > nodesIn(widestSoFar).length ? domains : widestSoFar,
      [],
    );
  const companions = companionLosses(script.described.nodes, widestFailure, outage === undefined);
  const details = [
    ...(restartCauseMessage ? [restartCauseMessage] : []),
    ...operationMessages(ending),
    ...recoveryMessages(ending),
    ...(cut ? [cut.sentence] : []),
    ...(client.slowdown ? [client.slowdown.sentence] : []),
    ...partialFailureMessages(ending),
    ...lossMessages(ending, maxSafeFill),
    ...remarksFrom(s3?.remarks ?? []).map(({ text }) => text),
    ...replicationMessages(ending),
    ...writeMessages(ending, writesResult, stores),
    ...loadMessages(load),
  ];
  const drAutoSync = drAutoSyncOf(ending);
  const recovery = recoveredOf(ending);
  const silentDomains = failures.filter(silences).flatMap(({ domains }) => domains);
  const failure = failureExpression(failures);
  const repair = repairOf(ending, maxSafeFill);
  const repairPrice = lastingRepairPrice(ending);
  const cure = repairPrice && isolationCure(ending);
  const timeAssumes = [repair, ...operations].some((one) => one?.bytes) && assumedData(ending.described);
  const events = timeline(ending, stores, client.recoveredMs);
  const absences = absencesOf(ending);
  const result: SimulationFigures = {
    schema: 'regionwise/simulate/1',
    cluster: described.name,
    path: described.path,
    ...(script.file === undefined ? {} : { scenario: script.file.path }),
    seed: script.seed,
    failure,
    failedNames: [...new Set(failures.flatMap((one) => failureNames(one, script.described.nodes)))],
    ...(healsMs === undefined ? {} : { healsMs }),
    horizonMs: ending.horizonMs,
    failed: idsOf(nodesIn(silentDomains)),
    perhapsFailed: idsOf(silentDomains.flatMap(({ possibleNodes }) => possibleNodes)),
    unplaced: undecidedRoles(ending).map(roleName),
    lost: ending.worstPeriod.lost,
    ...(outage && { outage }),
    ...proxyGapOf(ending),
    expect,
    operations,
    rtoMs: rtoOf(ending),
    unavailable: thinned(unavailable),
    client,
    ...(cut && { cut }),
    load,
    repair,
    ...(repairPrice && { repairPrice }),
    ...(cure && { cure }),
    ...(timeAssumes && { timeAssumes }),
    stores,
    absences,
    events,
    steps: stepsOf(ending, {
      events,
      client,
      stores,
      unavailable,
      absences,
      ...(outage && { outage }),
      ...writesResult,
    }),
    ...(stage.history && examplesOf(ending, stage.history)),
    ...(drAutoSync && { drAutoSync }),
    ...(s3 && { tiflash: s3.tiflash }),
    ...(companions.length > 0 && { companions }),
    ...(recovery && { recovery }),
    curve: ending.curve.map(({ tMs, underReplicated, usedBytes }) => ({
      tMs,
      underReplicated,
      usedShare: stores.map(({ capacityBytes }, storeIndex) => (usedBytes[storeIndex] ?? 0) / capacityBytes),
    })),
    ...(!knowsFill(ending) ? {} : { lowSpaceRatio: diskLimitsOf(described).lowSpace }),
    ...writesResult,
    assumptions: [...simulationAssumptionsOf(ending), ...(s3?.assumptions ?? [])],
  };
  const outcome = simulateOutcome(ending, result, objectives, writesGuess);
  const likelyCut = script.withLikely && cut?.status === 'unknown' ? cutResultOf(ending, true) : undefined;
  const likely = likelyCut &&
    likelyCut.status !== 'unknown' && {
      outcome: simulateOutcome(ending, { ...result, cut: likelyCut }, objectives, writesGuess),
      sites: likelyCut.sites.map(({ status }) => status),
      replaces: troublesOf(outcome),
    };
  const overloadsLink = outcome.conditions.some(
    ({ what, status }) => what === 'links' && isWorse(status, 'warning'),
  );
  const verdict = {
    ok: ok && !overloadsLink,
    sentence: paragraph([failureMessage(ending), verdictSentence(outcome), ...details]),
    ...(restartCauseMessage && { cause: restartCauseMessage }),
    objectives,
    next: withoutRepeatedSetup([...nextStepsOf(ending), ...triedSteps]),
  };
  const statements = simulationRemarks(ending, result, maxSafeFill, {
    ofWrites: writesResult ? writeRemarks(ending, writesResult.writes) : [],
    ofTiflash: s3?.remarks ?? [],
  });
  return withOutageFirst(
    {
      ...result,
      ...(likely && { likely }),
      statements,
      verdict,
      outcome,
    },
    script.start,
  );
}

function idsOf(nodes: readonly Node[]): string[] {
  return [...new Set(nodes.map(({ id }) => id))];
}

const noData = { leaders: 0, peers: 0, usedBytes: 0 };

/** Returns the stores in the simulator's order. Compute Nodes, which hold no Regions, come last. */
function storesOf(ending: Ending): SimulatedStore[] {
  const { script, described, stage, lastPeriod } = ending;
  const { world, ledger } = stage;
  const offline = offlineByStore(ending);
  const disks = groupBy(described.stores.keys(), (storeIndex) => described.stores[storeIndex]?.disk);
  const leaders = leadersAtEnds(ending);
  const regionStores = described.stores.map(({ node, state, store, disk }, storeIndex): SimulatedStore => {
    const indexesOnDisk = disks.get(disk) ?? [storeIndex];
    const onDisk = (usedBytes: (index: number) => number) =>
      sum(indexesOnDisk.map((index) => usedBytes(index) + (world.space.otherBytes[index] ?? 0)));
    const noQuorum = offline.get(store.id) ?? 0;
    const otherBytes = world.space.otherBytes[storeIndex] ?? 0;
    const fullAtMs = ledger.fullAtMs[storeIndex] ?? Number.NaN;
    return {
      address: node.id,
      ...storeNames(script.described).get(node.id),
      role: node.role === 'tikv' ? 'tikv' : node.tiflashMode === 'write' ? 'tiflash-write' : 'tiflash',
      capacityBytes: world.space.capacityOf(storeIndex),
      ...(store.capacityBytes === 0 ? { isCapacityAssumed: true } : {}),
      ...(otherBytes > 0 ? { otherBytes } : {}),
      ...(indexesOnDisk.length > 1 && {
        sharedDisk: described.stores[indexesOnDisk[0]]?.node.id ?? node.id,
        diskBytes: {
          before: onDisk((index) => stage.before[index]?.usedBytes ?? 0),
          after: onDisk((index) => world.space.fileBytesOf(index, storeIndex)),
        },
      }),
      before: {
        state: script.described.stores[storeIndex]?.state ?? 'Up',
        ...(stage.before[storeIndex] ?? noData),
        leaders: leaders.before[storeIndex] ?? 0,
      },
      after: {
        state,
        ...world.figuresOf(storeIndex),
        leaders: leaders.after[storeIndex] ?? 0,
        ...(state === 'Tombstone' ? noData : {}),
      },
      ...(noQuorum > 0 && { noQuorum }),
      fullAtMs: Number.isFinite(fullAtMs) ? fullAtMs : null,
      ...storeWrites(ending, storeIndex),
    };
  });
  const computeNodes = script.described.nodes
    .filter(({ tiflashMode }) => tiflashMode === 'compute')
    .map(
      (node): SimulatedStore => ({
        address: node.id,
        role: 'tiflash-compute',
        capacityBytes: assumedDiskBytes,
        before: { state: 'Up', ...noData },
        after: {
          state: lastPeriod.serving.includes(node)
            ? 'Up'
            : lastPeriod.members.includes(node)
              ? 'Down'
              : 'Tombstone',
          ...noData,
        },
        fullAtMs: null,
      }),
    );
  return [...regionStores, ...computeNodes];
}

/** Returns the spans in which a node or S3 is absent: failed, restarting, not yet joined, leaving or removed. */
function absencesOf({ stage, operations }: Ending): Absence[] {
  const faultAbsences = stage.faults.all.flatMap(({ failure, fromMs, endedMs, isPlanned }) => {
    const why = isPlanned ? 'restart' : failure.cut === undefined ? failure.how.kind : 'cut';
    return nodesIn(failure.domains).map(
      (node): Absence => ({ id: node.id, why, fromMs, toMs: endedMs.get(node) ?? null }),
    );
  });
  const operationAbsences = operations.flatMap(({ operation, startsMs, endsMs }): Absence[] => {
    const isNew = (node: Node) => !stage.script.start.nodes.includes(node);
    const rejoinsMs = (node: Node) =>
      operations.find(
        (other) => other.operation.joins.includes(node) && (other.startsMs ?? -1) >= (endsMs ?? 0),
      )?.startsMs ?? null;
    const absences = (
      nodes: readonly Node[],
      why: Absence['why'],
      fromMs: number | undefined,
      toMs: (node: Node) => number | null,
    ) => (fromMs === undefined ? [] : nodes.map((node) => ({ id: node.id, why, fromMs, toMs: toMs(node) })));
    return [
      ...absences(operation.joins.filter(isNew), 'notJoined', 0, () => startsMs ?? null),
      ...absences(operation.leaves, 'leaving', startsMs, () => endsMs ?? null),
      ...absences(operation.leaves, 'removed', endsMs, rejoinsMs),
    ];
  });
  const bucketAbsences = stage.faults.bucketOutages.map(
    ({ fromMs, toMs = null }): Absence => ({ id: bucketPath, why: 'crash', fromMs, toMs }),
  );
  return [...faultAbsences, ...bucketAbsences, ...operationAbsences];
}

/** Judges the plan's objectives on recovery. Nothing bounds the age of lost writes, so any loss misses `rpo`. */
function objectivesOf(ending: Ending, downtimeMs: number): ObjectiveResults {
  const { rto, rpo } = ending.script.start.demand.subject.plan?.objectives ?? {};
  const keepsWrites = !mayHaveLostWrites(ending);
  return [
    rto && {
      name: 'rto' as const,
      wanted: printDuration(rto.value.mid),
      got: printDuration(downtimeMs),
      ok: downtimeMs <= rto.value.mid,
    },
    rpo && {
      name: 'rpo' as const,
      wanted: printDuration(rpo.value.mid),
      got: keepsWrites ? printDuration(0) : message(tr('a loss of unknown size')),
      ok: keepsWrites,
    },
  ].filter((objective) => objective !== undefined);
}
