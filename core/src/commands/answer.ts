/** Opens the files, chooses one cluster and runs a command on it. The commands share these steps. */

import { syntaxRefusal } from '../base/findings/broken-text';
import { type Language, render } from '../base/messages/message';
import type { Result } from '../base/result';
import type { OnStep } from '../base/steps';
import { withErrors } from '../check/errors-first';
import type { Cluster } from '../input/cluster/cluster';
import { filesOf } from '../input/cluster/described-in';
import type { Plan } from '../input/formats/plan/plan';
import type { Warned } from '../model/results/results';
import { chooseCluster } from '../workspace/choose-cluster';
import type { InputFile } from '../workspace/files';
import { unreadParts } from '../workspace/unread';
import { openWorkspace, type VersionOptions, type Workspace } from '../workspace/workspace';

export interface AnswerOptions<Early = never> extends VersionOptions {
  readonly language: Language;
  /** The name or path of the cluster to use, if the files hold several. */
  readonly cluster?: string | undefined;
  /** A callback that runs every few milliseconds during long work. */
  readonly onStep?: OnStep<Early>;
}

/** The chosen cluster of some files, with its plan. */
export interface Opened {
  readonly workspace: Workspace;
  readonly cluster: Cluster;
  readonly plan: Plan | undefined;
}

/** Reads the files, and returns their only cluster or the one that the options name. */
export function openCluster(files: readonly InputFile[], options: AnswerOptions): Result<Opened> {
  const workspace = openWorkspace(files, options);
  const chosen = chooseCluster(workspace, options.cluster);
  if (!chosen.ok) return chosen;
  return {
    ok: true,
    result: { workspace, cluster: chosen.result, plan: workspace.plans.get(chosen.result) },
  };
}

/**
 * Runs `ask` on the chosen cluster of the files. Parts of the files that were ignored are listed in `warnings`. An
 * unreadable dump makes the call fail, because the remaining files could give the opposite answer.
 */
export function answerFrom<T extends Warned>(
  files: readonly InputFile[],
  options: AnswerOptions,
  ask: (cluster: Cluster, plan: Plan | undefined) => Result<T>,
): Result<T> {
  const opened = openCluster(files, options);
  return opened.ok ? answerOn(opened.result.workspace, opened.result.cluster, options.language, ask) : opened;
}

/** Runs `ask` on a cluster that has passed `unanswerable`, and adds the errors and warnings of its files. */
export function answerOn<T extends Warned>(
  workspace: Workspace,
  cluster: Cluster,
  language: Language,
  ask: (cluster: Cluster, plan: Plan | undefined) => Result<T>,
): Result<T> {
  const answer = ask(cluster, workspace.plans.get(cluster));
  if (!answer.ok) {
    const own = workspace.files.filter(({ path }) => filesOf(cluster).includes(path));
    return { ok: false, problem: syntaxRefusal(own) ?? answer.problem };
  }
  const warnings = unreadParts(cluster, workspace).map((part) => render(part, language));
  const result = withErrors(answer.result, cluster, workspace, language);
  return { ok: true, result: warnings.length === 0 ? result : { ...result, warnings } };
}
