/** Applies `--set` for the commands that answer from files. It changes copies of the plan files, in memory. */

import { type Message, render, tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import { flagEntries } from '../../generate/plan/flags';
import { withFlags } from '../../generate/what-if/flags';
import { planChanges } from '../../generate/what-if/rewrite';
import type { Cluster } from '../../input/cluster/cluster';
import { chooseCluster } from '../../workspace/choose-cluster';
import type { InputFile } from '../../workspace/files';
import { isAnswerable } from '../../workspace/open';
import { borrowedPlanPath, planPath } from '../../workspace/plans';
import { proposalOf, textIn } from '../../workspace/proposal/proposal';
import { scenarioTargets } from '../../workspace/scenario-targets';
import { openWorkspace, type Workspace } from '../../workspace/workspace';
import type { AnswerOptions } from '../answer';
import { openProposal } from '../open-proposal';
import { asGiven, type CommandInput, type InputTopic, withMoreWarnings } from './command-input';
import type { SetOptions } from './types';

const noPlan = tr('--set needs a topology or a plan file, and none was given.');

interface Options extends Omit<AnswerOptions, 'onStep'>, SetOptions {
  /** Today's files, for the new version of a cluster. Without a plan file it uses today's, so it must not get one. */
  readonly todaysFiles?: readonly InputFile[];
}

/** Returns the files with the keys of `set` in each plan file. Side effects become warnings of the answer. */
export function withSetKeys(
  files: readonly InputFile[],
  topic: InputTopic,
  options: Options,
): Result<CommandInput> {
  const { set = [], language, todaysFiles } = options;
  if (set.length === 0) return asGiven(files);
  // `check` reports the mistakes of a plan file instead of refusing it.
  const isCheck = topic === 'findings';
  const entries = flagEntries({ set });
  if (!entries.ok) return entries;
  const workspace = openWorkspace(files, options);
  const chosen = chooseCluster(workspace, options.cluster, 'proposed');
  const plans = plansOf(workspace, options);
  const edited = new Map(files.map((file) => [file.path, file]));
  const notes: Message[] = [];
  const proposal = todaysFiles && openProposal({ today: todaysFiles, wanted: files }, options);
  for (const [path, cluster] of plans) {
    const isAsked =
      !chosen.ok ||
      path === workspace.plans.get(chosen.result)?.path ||
      [chosen.result.path, chosen.result.base].includes(cluster?.path ?? '');
    const measured =
      proposal?.ok && proposal.result.cluster.path === cluster?.path ? proposal.result : undefined;
    const flagged =
      cluster && isAnswerable(cluster, workspace)
        ? withFlags(proposalOf(workspace, cluster), { set }, { keepsDumps: true, measured })
        : undefined;
    if (flagged?.ok === false && isAsked && !isCheck) return flagged;
    const borrowed = cluster
      ? textIn(files, borrowedPlanPath({ cluster, plan: workspace.plans.get(cluster) }) ?? '')
      : '';
    // Without a cluster that can be modelled, no measurement can be scaled, so the keys are only written.
    const changes = flagged?.ok
      ? { ...flagged, result: flagged.result.changes }
      : planChanges([...files, { path, text: borrowed }], path, entries.result);
    if (!changes.ok && isAsked) return changes;
    if (!changes.ok) continue;
    if (flagged?.ok && isAsked) notes.push(...flagged.result.notes);
    const { governed = [], companion } = workspace.files.find((one) => one.path === cluster?.path) ?? {};
    const file = edited.get(path) ?? { path, text: borrowed, governed, ...(companion && { companion }) };
    edited.set(path, {
      ...file,
      ...(flagged?.ok && flagged.result.plan?.triesQps && { triesQps: true }),
      text: changes.result.findLast((one) => one.path === path)?.after ?? file.text,
    });
  }
  const lacksPlan = plans.size === 0 && !todaysFiles && !isCheck;
  const warnings = notes.map((note) => render(note, language));
  const finish = <T extends object>(answer: Result<T>): Result<T> =>
    answer.ok && lacksPlan ? refused(noPlan) : withMoreWarnings(answer, warnings);
  return { ok: true, result: { files: [...edited.values()], finish } };
}

/** Returns the paths of the plan files to edit or create, each with its cluster if it has one. */
function plansOf(
  { files, clusters, plans, layering }: Workspace,
  { todaysFiles }: Options,
): Map<string, Cluster | undefined> {
  const byPath = new Map<string, Cluster | undefined>(
    files.flatMap(({ path, read }) => (read.kind === 'plan' ? [[path, undefined]] : [])),
  );
  const applied = scenarioTargets(
    files.flatMap(({ read }) => read.scenario ?? []),
    clusters,
  );
  for (const cluster of clusters.filter(({ path }) => !layering?.parts.has(path))) {
    // A new plan file for a later state of a cluster would hide the one that this state inherits.
    const isLater =
      todaysFiles !== undefined ||
      cluster.base !== undefined ||
      applied.some(({ base, target }) => target === cluster && base !== cluster);
    const plan = plans.get(cluster);
    // An edit of an overlay goes into a copy of its base's plan file.
    const isBorrowed = borrowedPlanPath({ cluster, plan }) !== undefined;
    const path =
      plan && !plan.hasNoFile && !isBorrowed ? plan.path : isLater ? undefined : planPath(cluster.path);
    if (path !== undefined && !(isLater && byPath.get(path))) byPath.set(path, cluster);
  }
  return byPath;
}
