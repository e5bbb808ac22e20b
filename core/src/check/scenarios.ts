/**
 * Resolves scenarios against the topologies that they name, and reports what cannot be simulated. The result is a
 * script: the scenario's events as steps that refer to the nodes of the cluster.
 */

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
import { isDescribedIn } from '../input/cluster/described-in';
import type { Sourced } from '../input/cluster/source';
import { exceededLimits } from '../input/formats/count-limits';
import { scenarioTopologyCodes } from '../input/formats/scenario/codes';
import { scenarioCodes } from '../input/formats/scenario/read';
import type { Scenario } from '../input/formats/scenario/scenario';
import { schemaError } from '../input/formats/schema/messages';
import { joinScaleOut } from '../input/formats/tiup/scale-out';
import { describeCluster } from '../model/description/describe';
import {
  type ScenarioContext,
  scenarioScript,
  type TargetTopology,
} from '../simulator/simulation/script/scenario';
import type { Script } from '../simulator/simulation/script/script';
import type { InputFile } from '../workspace/files';
import { resolvePath } from '../workspace/paths';
import { withPlanApplied } from '../workspace/plans';
import { isPart } from '../workspace/proposal/whole-or-part';
import type { IgnoredValue } from '../workspace/record/ignored-value';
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
  /** What the scenario states, and the script leaves out. */
  readonly ignored: readonly IgnoredValue[];
}

type Overrides = Pick<ScenarioContext, 'writes' | 'hasOwnEnd'>;

/** Returns the scenario in a file, or undefined. A quick text test avoids parsing other kinds of files. */
export function scenarioIn({ path, text, state }: InputFile): Scenario | undefined {
  const mayBeScenario =
    state !== true && /\btopology["']?\s*[:：]/.test(text) && /\b(?:events|expect|until|writes)\b/.test(text);
  return mayBeScenario ? analyseFile(path, text).read.scenario : undefined;
}

/** Returns the findings of a scenario file that depend on its topology. Other files have none. */
export function scenarioFindings(file: AnalysedFile, workspace: Workspace): readonly Finding[] {
  return resolveScenario(file, workspace, undefined).findings;
}

/**
 * Resolves the scenario at `path`. If `cluster` is given, it replaces the topology named in the scenario. On failure,
 * returns the first error with its line.
 */
export function runnableScenario(
  workspace: Workspace,
  path: string,
  cluster?: Cluster,
  overrides: Overrides = {},
): Result<RunnableScenario> {
  const notAScenario = refused(messages.noScenario, { path });
  const file = workspace.files.find((candidate) => candidate.path === path);
  if (file === undefined) return notAScenario;
  const { value: runnable, findings } = resolveScenario(file, workspace, cluster, overrides);
  const error = [...file.parsed.problems.map(syntaxFinding), ...file.read.findings, ...findings].find(
    ({ severity, code }) => severity === 'error' || code === scenarioTopologyCodes.noFile.code,
  );
  if (error !== undefined)
    return refused(messages.atLine, {
      path,
      line: lineFinderFor(file)(error.at) + 1,
      problem: error.message,
    });
  if (runnable === undefined) return notAScenario;
  // A scenario without steps is still worth running if it simulates the plan's writes.
  const hasNothingToSimulate = runnable.script.steps.length === 0 && !runnable.script.writing?.isPlanned;
  if (hasNothingToSimulate) return notAScenario;
  const problem = unanswerable(runnable.cluster, workspace);
  if (problem !== undefined) return { ok: false, problem };
  // Each warning of a scenario says that something is not simulated as it is written.
  const ignored = [...file.read.findings, ...findings].flatMap(({ severity, at, message: why }) =>
    severity === 'warning'
      ? ({ file: 'scenario', key: path, line: lineFinderFor(file)(at) + 1, why } as const)
      : [],
  );
  return { ok: true, result: { ...runnable, ignored } };
}

/** Returns the cluster of the topology that the scenario at `path` names, also while the scenario has errors. */
export function scenarioCluster(workspace: Workspace, path: string): Cluster | undefined {
  const topology = workspace.files.find((file) => file.path === path)?.read.scenario?.topology;
  return topology && clusterIn(workspace, resolvePath(path, topology.value));
}

/** Returns a function that gives the zero-based line of a place in the file. */
function lineFinderFor({ parsed }: AnalysedFile): (place: Place) => number {
  const lines = new LineIndex(parsed.text);
  return (place) => lines.position(absolute(place).from).line;
}

/** Resolves a scenario against its topologies. `value` is absent if one of them is missing or exceeds a limit. */
function resolveScenario(
  file: AnalysedFile,
  workspace: Workspace,
  clusterOverride: Cluster | undefined,
  overrides: Overrides = {},
): { readonly value?: Omit<RunnableScenario, 'ignored'>; readonly findings: readonly Finding[] } {
  const { scenario } = file.read;
  if (scenario?.topology === undefined) return { findings: [] };
  const { code, severity } = scenarioTopologyCodes.noFile;
  const fileNotFound = ({ value, at = scenario.place }: Sourced<string>) => ({
    findings: [newFinding(code, severity, at, messages.noFile, { args: { file: value } })],
  });
  const cluster = clusterOverride ?? clusterIn(workspace, resolvePath(file.path, scenario.topology.value));
  if (cluster === undefined) return fileNotFound(scenario.topology);
  const tooLarge = limitFindings(cluster, scenario.topology.at ?? scenario.place);
  if (tooLarge.length > 0) return { findings: tooLarge };
  // An operation such as a scale-out may name a second topology file. `targets` maps each such file to the cluster
  // after the operation.
  const targets = new Map<string, TargetTopology>();
  for (const event of scenario.events) {
    if (event.kind !== 'do' || event.topology === undefined) continue;
    const path = resolvePath(file.path, event.topology.value);
    const findings = limitFindings(clusterIn(workspace, path), event.topology.at ?? scenario.place);
    if (findings.length > 0) return { findings };
    const target = targetOf(workspace, cluster, path);
    if (target === undefined) return fileNotFound(event.topology);
    targets.set(event.topology.value, target);
  }
  const described = describeCluster(cluster, workspace.plans.get(cluster));
  const { script, findings } = scenarioScript(scenario, described, {
    targets,
    lineOf: lineFinderFor(file),
    ...overrides,
  });
  return { value: { script, cluster }, findings };
}

function limitFindings(cluster: Cluster | undefined, at: Place): Finding[] {
  const exceeded = cluster === undefined ? [] : exceededLimits(cluster);
  return exceeded.map(({ message }) => schemaError(scenarioCodes.value, at, message.template, message.args));
}

function clusterIn({ clusters }: Workspace, path: string): Cluster | undefined {
  const completeClusters = clusters.filter(({ fragment }) => !fragment);
  return (
    completeClusters.find((cluster) => cluster.path === path) ??
    completeClusters.find((cluster) => isDescribedIn(cluster, path))
  );
}

/**
 * Returns the cluster that results from applying the topology file at `path` to `base`. The file either adds nodes to
 * `base` or describes the whole cluster. If the file has no plan of its own, the plan of `base` is used.
 */
function targetOf(workspace: Workspace, base: Cluster, path: string): TargetTopology | undefined {
  const file = workspace.files.find((candidate) => candidate.path === path);
  const [fileCluster] = file?.read.clusters ?? [];
  if (
    file === undefined ||
    fileCluster === undefined ||
    file.parsed.problems.some((problem) => syntaxFinding(problem).severity === 'error')
  )
    return undefined;
  // A topology without PD can only be a list of nodes to add.
  const isAddition =
    isPart(fileCluster, file.parsed, base) ||
    (!fileCluster.fragment && fileCluster.missing.includes('pd_servers'));
  const workspaceCluster = clusterIn(workspace, path);
  // `running.written` is a cluster as its files describe it, without the dumps.
  const resultingCluster = isAddition
    ? joinScaleOut(fileCluster, base.running?.written ?? base)
    : (workspaceCluster?.proposed?.written ?? workspaceCluster?.running?.written ?? workspaceCluster);
  if (resultingCluster === undefined) return undefined;
  const plan = (workspaceCluster && workspace.plans.get(workspaceCluster)) ?? workspace.plans.get(base);
  return {
    described: describeCluster(
      plan === undefined ? resultingCluster : withPlanApplied(resultingCluster, plan),
    ),
    listed: new Set((isAddition ? fileCluster : resultingCluster).instances.map(({ id }) => id)),
  };
}
