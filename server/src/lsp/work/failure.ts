/**
 * This module has the background job that runs a simulation. A `Run` holds the parameters of one simulation. The job
 * turns them into a `Script`, the list of timed steps that the simulator executes.
 */

import { simulatingScript } from '#core/answers';
import { type Language, message, type Result, render } from '#core/base';
import { type Analysis, runnableScenario } from '#core/check';
import { simulatingOn, simulatingScenario } from '#core/commands';
import { bulkLoad, bulkLoadLines, growthLines, missingKeyForWrites } from '#core/generate';
import { type Cluster, clusterId, type Plan } from '#core/input';
import { type Description, describeCluster, type SimulateResult } from '#core/model';
import { failureScript, failureWords, operationScript, type Script, scenarioScript } from '#core/simulator';
import { analyseFile, type OpenedCluster, openIn } from '#core/workspace';
import type { Run } from '../../protocol/requests';
import { messages } from '../messages';
import { checkedCacheKey } from './cache-key';
import { clustersOfDocument } from './document-clusters';
import type { JobParams } from './job-params';
import { LruCache } from './lru-cache';
import { fragmentOnlyProblem } from './part-only';
import { openTried, type Tried } from './proposal/tried';

/** The parameters of a simulation. If `scenario` is set, `path` is the scenario file. */
export interface SimulationJobParams extends JobParams, Run {
  /** The proposal to simulate in the place of today's cluster. */
  readonly tried?: Tried | undefined;
  /** True to add the example Regions and the likely marks, which only an editor shows. */
  readonly regions?: boolean;
}

/** A simulation's result or problem. `played` is the result, as `regionwise simulate --format json` prints it. */
export type FailureAnswer = { readonly played: string } | { readonly problem: string };

/** A `FailureAnswer` whose result also has the id of the simulated cluster. */
export type SimulatedAnswer =
  { readonly played: string; readonly cluster: string } | { readonly problem: string };

const simulationCache = new LruCache<FailureAnswer>(4);

/**
 * Simulates on the cluster that the parameters name, or else on the first cluster that can run the simulation. If no
 * cluster can, returns the first problem. Returns undefined if the document has no cluster.
 */
export function* failure(
  todaysAnalysis: Analysis,
  { path, tried, cluster: clusterIdOrName = tried?.cluster, ...request }: SimulationJobParams,
): Generator<unknown, SimulatedAnswer | undefined> {
  const { language, regions } = request;
  const opened = tried && (yield* openTried(todaysAnalysis, tried, language));
  if (opened?.ok === false) return { problem: render(opened.problem, language) };
  // Like `simulate`, this judges the figures of `asOf`.
  const analysis = opened?.result.analysis ?? todaysAnalysis;
  if (request.scenario !== undefined) return yield* simulateScenario(analysis, path, request);
  const clusters = clustersOfDocument(analysis, path).filter((cluster) =>
    matchesIdOrName(cluster, clusterIdOrName),
  );
  const problem = fragmentOnlyProblem(clusters, language);
  if (problem !== undefined) return { problem };
  let firstProblem: SimulatedAnswer | undefined;
  for (const cluster of clusters.filter(({ fragment }) => !fragment)) {
    const one = openIn(analysis, cluster);
    if (!one.ok) {
      firstProblem ??= { problem: render(one.problem, language) };
      continue;
    }
    function* playing({ plan }: OpenedCluster) {
      const script = scriptOf(describeCluster(cluster, plan), plan, request);
      return script.ok
        ? yield* simulatingScript({ ...script.result, regions, withLikely: regions }, language)
        : script;
    }
    const answer = yield* simulationCache.getOrCompute(
      checkedCacheKey(cluster, analysis, request),
      function* () {
        return toAnswer(yield* simulatingOn(one.result, language, playing), language);
      },
    );
    if ('played' in answer) return { ...answer, cluster: clusterId(cluster) };
    firstProblem ??= answer;
  }
  return firstProblem;
}

/** Simulates a scenario file on the topology that it names. */
function* simulateScenario(
  analysis: Analysis,
  path: string,
  { language, seed, regions }: Pick<SimulationJobParams, 'language' | 'seed' | 'regions'>,
): Generator<unknown, SimulatedAnswer> {
  const runnable = runnableScenario(analysis, path);
  if (!runnable.ok) return { problem: render(runnable.problem, language) };
  const { cluster } = runnable.result;
  const cacheKey = JSON.stringify([
    path,
    language,
    seed,
    regions,
    analysis.today,
    analysis.files.map((file) => [file.path, file.parsed.text]),
  ]);
  const answer = yield* simulationCache.getOrCompute(cacheKey, function* () {
    const request = { language, regions, withLikely: regions, ...(seed !== undefined && { seed }) };
    return toAnswer(
      yield* simulatingScenario(analysis, (one) => runnableScenario(one, path), request),
      language,
    );
  });
  return 'played' in answer ? { ...answer, cluster: clusterId(cluster) } : answer;
}

/** Returns the script for a failure or an operation, or the reason why it cannot run. */
export function scriptOf(described: Description, plan: Plan | undefined, run: Run): Result<Script> {
  const { operation, how: kindName = 'crash', seed = 1, ...rest } = run;
  const missingPlanKey =
    operation === 'growth'
      ? missingKeyForWrites(plan, 'growth')
      : run.writes && missingKeyForWrites(plan, 'load');
  if (missingPlanKey) return { ok: false, problem: message(messages.needsKey, { key: missingPlanKey }) };
  if (operation === 'growth' || operation === 'write') return writesScript(described, run);
  if (operation === 'restart' || operation === 'scaleIn')
    return operationScript(described, { ...rest, operation, seed });
  const how = failureWords.find((known) => known === kindName);
  if (how === undefined)
    return {
      ok: false,
      problem: message(messages.unknownHow, { how: kindName, known: failureWords.join(', ') }),
    };
  return failureScript(described, { ...rest, fail: [run.fail ?? []].flat().join(','), how, seed });
}

function toAnswer(simulated: Result<SimulateResult>, language: Language): FailureAnswer {
  return simulated.ok
    ? { played: JSON.stringify(simulated.result) }
    : { problem: render(simulated.problem, language) };
}

/** Returns true if `clusterIdOrName` is undefined, or is the id or the name of the cluster. */
export function matchesIdOrName(cluster: Cluster, clusterIdOrName: string | undefined): boolean {
  return (
    clusterIdOrName === undefined ||
    clusterIdOrName === clusterId(cluster) ||
    clusterIdOrName === cluster.name
  );
}

/**
 * Returns the script for a year of growth or a bulk load. It builds the text of a scenario file and parses it, so
 * that errors have the same wording as for a user's own file.
 */
function writesScript(described: Description, run: Run): Result<Script> {
  const { operation, table, rate = bulkLoad.rate, duration = bulkLoad.duration, seed = 1 } = run;
  const lines = operation === 'growth' ? growthLines : bulkLoadLines({ table, rate, duration });
  const { read } = analyseFile('run.scenario.yaml', ['topology: topology.yaml', ...lines, ''].join('\n'));
  const compiled =
    read.scenario && scenarioScript(read.scenario, described, { targets: new Map(), lineOf: () => 0 });
  const error = [...read.findings, ...(compiled?.findings ?? [])].find(
    ({ severity }) => severity === 'error',
  );
  if (error !== undefined || compiled === undefined)
    return { ok: false, problem: error?.message ?? message(messages.notFound, { name: operation ?? '' }) };
  // Drop the name and the line numbers of the generated file, because the user never sees that file.
  const { file: _, steps, ...script } = compiled.script;
  return { ok: true, result: { ...script, seed, steps: steps.map(({ line: _, ...step }) => step) } };
}
