/** Resolves scenarios against the topologies that they name, and reports what cannot be simulated. */

import type { Finding } from '../base/findings/finding';
import { newFinding } from '../base/findings/finding';
import { syntaxFinding } from '../base/findings/syntax';
import { tr } from '../base/messages/message';
import type { Result } from '../base/result';
import { refused } from '../base/result';
import { LineIndex } from '../base/text/tree/lines';
import type { Place } from '../base/text/tree/node';
import { absolute } from '../base/text/tree/place';
import type { Cluster } from '../input/cluster/cluster';
import { filesOf } from '../input/cluster/described-in';
import type { Sourced } from '../input/cluster/source';
import { exceededLimits } from '../input/formats/count-limits';
import { scriptCodes } from '../input/formats/scenario/codes';
import { scenarioCodes } from '../input/formats/scenario/read';
import type { Scenario } from '../input/formats/scenario/scenario';
import { schemaError } from '../input/formats/schema/messages';
import { joinScaleOut } from '../input/formats/tiup/scale-out';
import { describeCluster } from '../model/description/describe';
import { scenarioScript, type Target } from '../simulator/simulation/script/scenario';
import type { Script } from '../simulator/simulation/script/script';
import type { InputFile } from '../workspace/files';
import { resolvePath } from '../workspace/paths';
import { plannedBy } from '../workspace/plans';
import { unanswerable } from '../workspace/unanswerable';
import { type AnalysedFile, analyseFile, type Workspace } from '../workspace/workspace';

const messages = {
  noFile: tr(
    '{file} was not found, or is not a whole topology without syntax errors. The path is relative to this file.',
  ),
  noScenario: tr('{path} is not a scenario: it needs `topology` and `events`.'),
  atLine: tr('{path}, line {line}: {problem}'),
};

/** A scenario that is ready to simulate, with its cluster. */
export interface RunnableScenario {
  readonly script: Script;
  readonly cluster: Cluster;
}

/** Returns the scenario in a file, or undefined. A quick text test avoids parsing other kinds of files. */
export function scenarioIn({ path, text, state }: InputFile): Scenario | undefined {
  const mayBe =
    state !== true && /\btopology["']?\s*[:：]/.test(text) && /\b(?:events|expect|until|writes)\b/.test(text);
  return mayBe ? analyseFile(path, text).read.scenario : undefined;
}

/** Returns the findings of a scenario file that depend on its topology. Other files have none. */
export function scenarioFindings(file: AnalysedFile, workspace: Workspace): readonly Finding[] {
  return opened(file, workspace, undefined).findings;
}

/**
 * Returns the scenario at `path`, resolved against `cluster` or else the cluster that it names. On failure, returns
 * the first error with its line. `writes` has the effect of `writes: plan` in the scenario.
 */
export function runnableScenario(
  workspace: Workspace,
  path: string,
  cluster?: Cluster,
  writes = false,
): Result<RunnableScenario> {
  const none = refused(messages.noScenario, { path });
  const file = workspace.files.find((each) => each.path === path);
  if (file === undefined) return none;
  const { value, findings } = opened(file, workspace, cluster, writes);
  const error = [...file.parsed.problems.map(syntaxFinding), ...file.read.findings, ...findings].find(
    ({ severity, code }) => severity === 'error' || code === scriptCodes.noFile.code,
  );
  if (error !== undefined)
    return refused(messages.atLine, { path, line: linesOf(file)(error.at) + 1, problem: error.message });
  if (value === undefined || (value.script.steps.length === 0 && !value.script.writing?.isPlanned))
    return none;
  const problem = unanswerable(value.cluster, workspace);
  return problem === undefined ? { ok: true, result: value } : { ok: false, problem };
}

function linesOf({ parsed }: AnalysedFile): (place: Place) => number {
  const lines = new LineIndex(parsed.text);
  return (place) => lines.position(absolute(place).from).line;
}

function opened(
  file: AnalysedFile,
  workspace: Workspace,
  given: Cluster | undefined,
  writes = false,
): { readonly value?: RunnableScenario; readonly findings: readonly Finding[] } {
  const { scenario } = file.read;
  if (scenario?.topology === undefined) return { findings: [] };
  const { code, severity } = scriptCodes.noFile;
  const missing = ({ value, at = scenario.place }: Sourced<string>) => ({
    findings: [newFinding(code, severity, at, messages.noFile, { args: { file: value } })],
  });
  const cluster = given ?? clusterIn(workspace, resolvePath(file.path, scenario.topology.value));
  if (cluster === undefined) return missing(scenario.topology);
  const tooLarge = limitFindings(cluster, scenario.topology.at ?? scenario.place);
  if (tooLarge.length > 0) return { findings: tooLarge };
  const targets = new Map<string, Target>();
  for (const event of scenario.events) {
    if (event.kind !== 'do' || event.topology === undefined) continue;
    const path = resolvePath(file.path, event.topology.value);
    const findings = limitFindings(clusterIn(workspace, path), event.topology.at ?? scenario.place);
    if (findings.length > 0) return { findings };
    const target = targetOf(workspace, cluster, path);
    if (target === undefined) return missing(event.topology);
    targets.set(event.topology.value, target);
  }
  const described = describeCluster(cluster, workspace.plans.get(cluster));
  const { script, findings } = scenarioScript(scenario, described, {
    targets,
    lineOf: linesOf(file),
    writes,
  });
  return { value: { script, cluster }, findings };
}

function limitFindings(cluster: Cluster | undefined, at: Place): Finding[] {
  const exceeded = cluster === undefined ? [] : exceededLimits(cluster);
  return exceeded.map(({ message }) => schemaError(scenarioCodes.value, at, message.template, message.args));
}

function clusterIn({ clusters }: Workspace, path: string): Cluster | undefined {
  const whole = clusters.filter(({ fragment }) => !fragment);
  return (
    whole.find((cluster) => cluster.path === path) ?? whole.find((cluster) => filesOf(cluster).includes(path))
  );
}

/** Returns the cluster that an event's topology file describes. Without a plan of its own, it uses that of `base`. */
function targetOf(workspace: Workspace, base: Cluster, path: string): Target | undefined {
  const file = workspace.files.find((each) => each.path === path);
  const [own] = file?.read.clusters ?? [];
  if (
    own === undefined ||
    file?.parsed.problems.some((problem) => syntaxFinding(problem).severity === 'error')
  )
    return undefined;
  const isAddition = own.kind === 'tiup-scale-out' || (!own.fragment && own.missing.includes('pd_servers'));
  const found = clusterIn(workspace, path);
  const whole = isAddition
    ? joinScaleOut(own, base.running?.written ?? base)
    : (found?.running?.written ?? found);
  if (whole === undefined) return undefined;
  const plan = (found && workspace.plans.get(found)) ?? workspace.plans.get(base);
  return {
    cluster: describeCluster(plan === undefined ? whole : plannedBy(whole, plan)),
    listed: new Set((isAddition ? own : whole).instances.map(({ id }) => id)),
  };
}
