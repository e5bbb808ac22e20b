/** Runs a command on an opened cluster, and adds what the record of its files says. The commands share this step. */

import { figureDaysOf } from '../answers/conditions/figure-days';
import { shortfallSentence } from '../answers/conditions/missing-replicas';
import { withFields } from '../base/collections/lazy-fields';
import { syntaxRefusal } from '../base/findings/broken-text';
import { type Language, message, render, tr } from '../base/messages/message';
import { rendered } from '../base/messages/rendered';
import type { Result } from '../base/result';
import type { OnStep } from '../base/steps';
import { writtenPath } from '../base/text/rendered-path';
import { type FileOptions, withErrors } from '../check/errors-first';
import { undeployedStores } from '../input/cluster/as-running';
import type { Cluster } from '../input/cluster/cluster';
import { filesOf } from '../input/cluster/described-in';
import type { Plan } from '../input/formats/plan/plan';
import { mayHaveShortfall } from '../model/description/counted-copies';
import { describeCluster } from '../model/description/describe';
import type { AnswerOutcome } from '../model/results/outcome';
import type { InputFileResult, Warned } from '../model/results/results';
import { plannedId } from '../model/results/statements/remark';
import { withRemarks } from '../model/results/verdict';
import { scaledSizeNotes } from '../model/sizing/data-unit';
import { higherQpsOf } from '../model/sizing/measured/higher-qps';
import { inputFilesOf } from '../workspace/record/record';
import { unreadParts } from '../workspace/unread';
import type { VersionOptions, Workspace } from '../workspace/workspace';

const messages = {
  scaledOut: tr(
    'This answer is for the cluster after the scale-out in {path}. For today’s cluster, give only {base}.',
  ),
  undeployed: tr(
    'This answer counts {count} stores that do not run yet, because observed.nodes or their placeholder addresses show that they are new.',
  ),
  changed: tr(
    'This answer is for the cluster after the change to {path}. For today’s cluster, give only {base}.',
  ),
};

/** The options of every command. `Preview` is the type of the early result that `onStep` may receive. */
export interface AnswerOptions<Preview = never> extends VersionOptions {
  readonly language: Language;
  /** The name or path of the cluster to use, if the files hold several. */
  readonly cluster?: string | undefined;
  /** The day whose expected amounts count, for a plan with `asOf`. Without it, the figures themselves count. */
  readonly today?: string | undefined;
  /** A callback that runs every few milliseconds during a long computation. */
  readonly onStep?: OnStep<Preview>;
}

type Command<T> = (cluster: Cluster, plan: Plan | undefined, workspace: Workspace) => Result<T>;

/**
 * Runs `command` on a cluster that was chosen already, and adds the errors and warnings of its files to the result.
 * The caller must have opened it with `open` or `openIn`. With `showsAmount`, the result
 * itself explains its amount of data.
 */
export function answerOn<T extends Warned>(
  workspace: Workspace,
  cluster: Cluster,
  language: Language,
  command: Command<T>,
  { showsAmount = false, ...fileOptions }: FileOptions & { readonly showsAmount?: boolean } = {},
): Result<T> {
  const plan = workspace.plans.get(cluster);
  const answer = command(cluster, plan, workspace);
  if (!answer.ok) {
    const clusterFiles = workspace.files.filter(({ path }) => filesOf(cluster).includes(path));
    // If a file has a syntax error, report that error instead, because it is the likely cause of the problem.
    return { ok: false, problem: syntaxRefusal(clusterFiles) ?? answer.problem };
  }
  const { path, base, proposed, running } = cluster;
  const shortfall = mayHaveShortfall(cluster) && describeCluster(cluster, plan).shortfall;
  const planned = [
    ...(base === undefined
      ? []
      : [
          cluster.kind === 'tiup-scale-out'
            ? message(messages.scaledOut, { path: filesOf(cluster).join(', '), base })
            : message(messages.changed, { path: writtenPath(path), base }),
        ]),
    ...(proposed?.deployed
      ? [message(messages.undeployed, { count: undeployedStores(proposed.deployed).length })]
      : []),
  ];
  const remarks = [
    ...(shortfall ? [shortfallSentence(shortfall)] : []),
    ...planned,
    ...(running?.state.mergeNote ? [running.state.mergeNote] : []),
    ...unreadParts(cluster, workspace),
    ...(showsAmount ? [] : scaledSizeNotes(describeCluster(cluster, plan).demand)),
    ...(showsAmount ? [] : [higherQpsOf(plan)?.note ?? []].flat()),
  ];
  const warnings = remarks.map((remark) => render(remark, language));
  const checked = withErrors(answer.result, cluster, workspace, language, fileOptions);
  // Nodes that do not run yet can reverse an answer, so its reason names them.
  const reasons = planned.map(
    (text) => ({ id: plannedId, topic: 'files:planned', part: 'reason', rank: 'vital', text }) as const,
  );
  const result =
    reasons.length === 0
      ? checked
      : withFields(checked, {
          outcome: rendered<AnswerOutcome>(withRemarks(checked.outcome, reasons), language),
        });
  const inputFiles = inputFilesOf(cluster, workspace).map((file) =>
    rendered<InputFileResult>(file, language),
  );
  // A command that has judged another day than the plan's names that itself.
  const days = !showsAmount && result.asOf === undefined && figureDaysOf(cluster, plan);
  return {
    ok: true,
    result: withFields(result, { ...days, inputFiles, ...(warnings.length > 0 && { warnings }) }),
  };
}
