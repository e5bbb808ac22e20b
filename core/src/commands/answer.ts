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
  readonly cluster?: string;
  /** Called every few milliseconds of long work. */
  readonly onStep?: OnStep<Early>;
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
  const workspace = openWorkspace(files, options);
  const chosen = chooseCluster(workspace, options.cluster);
  return chosen.ok ? answerOn(workspace, chosen.result, options.language, ask) : chosen;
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
