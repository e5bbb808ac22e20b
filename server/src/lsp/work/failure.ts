import { simulatingScript } from '#core/answers';
import { type Language, message, type Result, render } from '#core/base';
import { type Analysis, runnableScenario } from '#core/check';
import { simulatingOn } from '#core/commands';
import { bulkLoad, bulkLoadLines, growthLines, missingKey } from '#core/generate';
import { type Cluster, clusterId, type Plan } from '#core/input';
import { type Description, describeCluster, type SimulateResult, toJson } from '#core/model';
import { failureScript, failureWords, operationScript, type Script, scenarioScript } from '#core/simulator';
import { analyseFile, unanswerable } from '#core/workspace';
import type { Run } from '../../protocol/requests';
import { forEditor } from '../../report/sentences';
import { messages } from '../messages';
import type { Asked } from './asked';
import { basisOf } from './basis';
import { LruCache } from './lru-cache';
import { partOnly } from './part-only';
import { subjectsOf } from './subjects';

/** The parameters of a simulation. If `scenario` is set, `path` is the scenario file. */
export interface FailureAsked extends Asked, Run {}

/** A simulation's result or problem. `played` is the text that `regionwise simulate --format json` prints. */
export type FailureAnswer = { readonly played: string } | { readonly problem: string };

/** A `FailureAnswer` whose result also has the id of the simulated cluster. */
export type SimulatedAnswer =
  | { readonly played: string; readonly cluster: string }
  | { readonly problem: string };

const answers = new LruCache<FailureAnswer>(4);

/** Simulates a run on the named cluster, or on the first that has its domain. Undefined if the document has no cluster. */
export function* failure(
  analysis: Analysis,
  { path, cluster: wanted, ...request }: FailureAsked,
): Generator<unknown, SimulatedAnswer | undefined> {
  const { language } = request;
  if (request.scenario !== undefined) return yield* scenario(analysis, path, language, request.seed);
  const clusters = subjectsOf(analysis, path).filter((cluster) => isWanted(cluster, wanted));
  const problem = partOnly(clusters, language);
  if (problem !== undefined) return { problem };
  let refused: SimulatedAnswer | undefined;
  for (const cluster of clusters.filter(({ fragment }) => !fragment)) {
    const template = unanswerable(cluster, analysis);
    if (template !== undefined) {
      refused ??= { problem: forEditor(render(template, language)) };
      continue;
    }
    const plan = analysis.plans.get(cluster);
    const answer = yield* answers.answer(basisOf(cluster, plan, request), function* () {
      const steps = function* () {
        const script = scriptOf(describeCluster(cluster, plan), plan, request);
        return script.ok ? yield* simulatingScript(script.result, language) : script;
      };
      return toAnswer(yield* simulatingOn(analysis, cluster, language, steps()), language);
    });
    if ('played' in answer) return { ...answer, cluster: clusterId(cluster) };
    refused ??= answer;
  }
  return refused;
}

function* scenario(
  analysis: Analysis,
  path: string,
  language: Language,
  seed: number | undefined,
): Generator<unknown, SimulatedAnswer> {
  const found = runnableScenario(analysis, path);
  if (!found.ok) return { problem: render(found.problem, language) };
  const { script, cluster } = found.result;
  const basis = JSON.stringify([
    path,
    language,
    seed,
    analysis.files.map((file) => [file.path, file.parsed.text]),
  ]);
  const answer = yield* answers.answer(basis, function* () {
    const steps = simulatingScript({ ...script, seed: seed ?? script.seed }, language);
    return toAnswer(yield* simulatingOn(analysis, cluster, language, steps), language);
  });
  return 'played' in answer ? { ...answer, cluster: clusterId(cluster) } : answer;
}

function scriptOf(cluster: Description, plan: Plan | undefined, run: Run): Result<Script> {
  const { operation, how: word = 'crash', seed = 1, ...rest } = run;
  const key = operation === 'growth' ? missingKey(plan, 'growth') : run.writes && missingKey(plan, 'load');
  if (key) return { ok: false, problem: message(messages.needsKey, { key }) };
  if (operation === 'growth' || operation === 'write') return writesScript(cluster, run);
  if (operation === 'restart' || operation === 'scaleIn')
    return operationScript(cluster, { ...rest, operation, seed });
  const how = failureWords.find((known) => known === word);
  if (how === undefined)
    return {
      ok: false,
      problem: message(messages.unknownHow, { how: word, known: failureWords.join(', ') }),
    };
  return failureScript(cluster, { ...rest, fail: [run.fail ?? []].flat().join(','), how, seed });
}

function toAnswer(simulated: Result<SimulateResult>, language: Language): FailureAnswer {
  return simulated.ok
    ? { played: toJson(simulated.result) }
    : { problem: render(simulated.problem, language) };
}

/** Returns true if `wanted` is undefined, or is the id or the name of the cluster. */
export function isWanted(cluster: Cluster, wanted: string | undefined): boolean {
  return wanted === undefined || wanted === clusterId(cluster) || wanted === cluster.name;
}

/** Returns the script of a growth or a bulk load. It is parsed as a scenario, so errors have the same text as in a file. */
function writesScript(cluster: Description, run: Run): Result<Script> {
  const { operation, table, rate = bulkLoad.rate, duration = bulkLoad.duration, seed = 1 } = run;
  const lines = operation === 'growth' ? growthLines : bulkLoadLines({ table, rate, duration });
  const { read } = analyseFile('run.scenario.yaml', ['topology: topology.yaml', ...lines, ''].join('\n'));
  const made =
    read.scenario && scenarioScript(read.scenario, cluster, { targets: new Map(), lineOf: () => 0 });
  const error = [...read.findings, ...(made?.findings ?? [])].find(({ severity }) => severity === 'error');
  if (error !== undefined || made === undefined)
    return { ok: false, problem: error?.message ?? message(messages.notFound, { name: operation ?? '' }) };
  const { file: _, steps, ...script } = made.script;
  return { ok: true, result: { ...script, seed, steps: steps.map(({ line: _, ...step }) => step) } };
}
