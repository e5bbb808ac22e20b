/** The way from files to what a command says of one cluster. */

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
  /** Which cluster, by name or path, where the files hold several. */
  readonly cluster?: string | undefined;
  /** Called every few milliseconds of long work. */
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
 * Asks about the one cluster of the files. What the answer had to leave out of them stands in its `warnings`; a
 * dump that cannot be read refuses it, since the rest may tell the opposite.
 */
export function answerFrom<T extends Warned>(
  files: readonly InputFile[],
  options: AnswerOptions,
  ask: (cluster: Cluster, plan: Plan | undefined) => Result<T>,
): Result<T> {
  const opened = openCluster(files, options);
  return opened.ok ? answerOn(opened.result.workspace, opened.result.cluster, options.language, ask) : opened;
}

/** Does the same for a cluster that is chosen already, and that `unanswerable` has accepted. */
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
