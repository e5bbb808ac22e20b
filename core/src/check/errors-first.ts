/**
 * Adds the errors in a cluster's files to the verdict of an answer, so that an answer on faulty or unreadable files
 * never gets a ✓.
 */

import { withIgnored } from '../answers/conditions/ignored';
import { withUnread, withUnreadFile } from '../answers/conditions/unread';
import { withFields } from '../base/collections/lazy-fields';
import { type Language, message, tr, withoutRepeats } from '../base/messages/message';
import { paragraph } from '../base/messages/punctuation';
import { rendered, type Unrendered } from '../base/messages/rendered';
import type { Cluster } from '../input/cluster/cluster';
import { dumpCode } from '../input/formats/pd/messages';
import { startTroubleOf } from '../model/description/pods/pending';
import { type AnswerOutcome, type ConditionName, nowCondition } from '../model/results/outcome';
import type { Warned } from '../model/results/results';
import type { Remark } from '../model/results/statements/remark';
import { firstErrorId, strayId } from '../model/results/statements/remark';
import { trouble, withCheck, withRemarks } from '../model/results/verdict';
import { catalogue } from '../rules/catalogue';
import { type UnreadFile, unreadHeadlines } from '../workspace/record/entry';
import type { IgnoredValue } from '../workspace/record/ignored-value';
import { ignoredValues } from '../workspace/record/plan-values';
import { unreadFiles } from '../workspace/record/record';
import type { Workspace } from '../workspace/workspace';
import { clusterErrors } from './analyse';
import { withOverlayDoubts } from './overlay-verdict';
import { refusesCluster } from './refusals';
import { type Asked, uncountedIn } from './uncounted';

const messages = {
  refusedOne: { ...tr('1 error: {deployer} refuses this file'), short: tr('1 error: cannot deploy') },
  refusedSeveral: {
    ...tr('{count} errors: {deployer} refuses this file'),
    short: tr('{count} errors: cannot deploy'),
  },
  one: { ...tr('{headline}, but the files have 1 error'), short: tr('1 error to fix first') },
  several: {
    ...tr('{headline}, but the files have {count} errors'),
    short: tr('{count} errors to fix first'),
  },
  unread: tr('{path} cannot be fully read'),
  mayBeWrong: tr('This answer may be wrong, because {why}.'),
};

export interface FileOptions {
  readonly unread?: readonly UnreadFile[];
  readonly ignored?: readonly IgnoredValue[];
  /** True if the question is about a running cluster, so that an error which the deployer refuses only warns. */
  readonly isDeployed?: boolean;
  /** True if the answer has commands that name the cluster. */
  readonly hasCommands?: boolean;
  /** The conditions of the other answers that are shown with this verdict. Their ignored values count too. */
  readonly further?: readonly ConditionName[];
}

/** Returns the outcome with all that its files add: errors, unread parts, ignored values, and patches that were left out. */
export function errorsFirst(
  plainOutcome: AnswerOutcome,
  cluster: Cluster,
  workspace: Workspace,
  language: Language,
  {
    unread = unreadFiles(cluster, workspace),
    ignored = ignoredValues(cluster, workspace),
    isDeployed = false,
    hasCommands = false,
    further,
  }: FileOptions = {},
): AnswerOutcome {
  const start = startTroubleOf(cluster);
  const started = start
    ? rendered<AnswerOutcome>(
        withCheck(
          plainOutcome,
          { what: start.what ?? 'pods', trouble: trouble(start.status, start.text) },
          plainOutcome.decidedBy !== nowCondition,
        ),
        language,
      )
    : plainOutcome;
  const checked = withFilesCondition(started, cluster, workspace, language, unread, isDeployed);
  const outcome =
    ignored.length === 0
      ? checked
      : rendered<AnswerOutcome>(withIgnored(checked, ignored, further), language);
  const patched = withOverlayDoubts(outcome, cluster, workspace, language, hasCommands);
  const remarks = fileRemarks(patched, bearingFiles(started, unread));
  return remarks.length === 0 ? patched : rendered<AnswerOutcome>(withRemarks(patched, remarks), language);
}

/** Names the unread files that the headline does not name. */
function fileRemarks(outcome: AnswerOutcome, unread: readonly UnreadFile[]): Unrendered<Remark>[] {
  const { decidedBy, status } = outcome;
  const problem = { part: 'also', rank: 'vital', status: 'unknown' } as const;
  const isInHeadline = decidedBy === 'files' && status === 'unknown';
  const unnamed = unread.slice(isInHeadline ? 1 : 0).filter(({ doubt }) => !doubt.advice);
  const clauses = unnamed.map(({ path, doubt }) => doubt.clause ?? message(messages.unread, { path }));
  const advised = unread.flatMap(({ path, reason, doubt: { advice } }, index): Unrendered<Remark>[] => {
    const head = { id: strayId, topic: `files:${path}`, rank: 'vital' } as const;
    if (advice === undefined) return [];
    if (!isInHeadline || index > 0) return [{ ...head, ...problem, text: paragraph([reason, advice]) }];
    return [
      { ...head, part: 'reason', text: reason },
      { ...head, part: 'todo', text: advice },
    ];
  });
  return [
    ...advised,
    ...withoutRepeats(clauses).map(
      (why) =>
        ({
          ...problem,
          id: 'unread-file',
          topic: 'files:unread',
          text: message(messages.mayBeWrong, { why }),
        }) as const,
    ),
  ];
}

/** Returns the unread files that could change this answer. */
function bearingFiles({ status, conditions }: AnswerOutcome, unread: readonly UnreadFile[]): UnreadFile[] {
  // The answer of `why` speaks of a store that is not up, and a filtered list does show that.
  const isAboutListedStore = status !== 'ok' && conditions.some(({ what }) => what === 'scheduling');
  return unread.filter(({ doubt }) => !isAboutListedStore || doubt.finding?.code !== dumpCode.count);
}

/**
 * Returns the outcome with a `files` condition added if the cluster's files have errors or cannot be read. Conditions
 * that depend on an unread value of the plan become unknown.
 */
function withFilesCondition(
  plainOutcome: AnswerOutcome,
  cluster: Cluster,
  workspace: Workspace,
  language: Language,
  unread: readonly UnreadFile[],
  isDeployed: boolean,
): AnswerOutcome {
  const plan = workspace.plans.get(cluster);
  const outcome = plan?.unread.length
    ? rendered<AnswerOutcome>(withUnread(plainOutcome, plan), language)
    : plainOutcome;
  const errors = clusterErrors(cluster, workspace);
  const args = {
    count: errors.length,
    headline: outcome.headline,
    deployer: cluster.kubernetes ? 'Kubernetes' : 'TiUP',
  };
  const isRefused = !isDeployed && errors.some((error) => refusesCluster(error, cluster));
  // An outcome lists `nowCondition` only if some data is offline now.
  const isOffline = outcome.conditions.some(({ what }) => what === nowCondition);
  const [unreadableFile] = bearingFiles(outcome, unread);
  if (unreadableFile !== undefined && !isRefused) {
    // The unreadable file takes the headline from other unknown conditions, because it may be their cause. Only data
    // that is offline now is more urgent.
    const filesTrouble = trouble('unknown', ...unreadHeadlines(unreadableFile));
    const doubted = withUnreadFile(
      outcome,
      { path: unreadableFile.path, headlines: filesTrouble.headlines },
      unread.some(({ doubt }) => doubt.mayHideSurvival),
    );
    return rendered(withCheck(doubted, { what: 'files', trouble: filesTrouble }, !isOffline), language);
  }
  if (errors.length === 0) return outcome;
  const [singular, plural] = isRefused
    ? [messages.refusedOne, messages.refusedSeveral]
    : [messages.one, messages.several];
  const filesTrouble = trouble(
    isRefused ? 'failed' : 'warning',
    ...[outcome.headline, outcome.short ?? outcome.headline].map((headline) =>
      message(errors.length === 1 ? singular : plural, { ...args, headline }),
    ),
  );
  const winsHeadlineOnTie = isRefused && !isOffline;
  return rendered(withCheck(outcome, { what: 'files', trouble: filesTrouble }, winsHeadlineOnTie), language);
}

/** Applies `errorsFirst` to the outcome of an answer, and adds the number of errors and the values that it does not count. */
export function withErrors<Result extends Warned & Asked>(
  result: Result,
  cluster: Cluster,
  workspace: Workspace,
  language: Language,
  options?: FileOptions,
): Result {
  const found = clusterErrors(cluster, workspace);
  const checked = errorsFirst(result.outcome, cluster, workspace, language, options);
  const uncounted = uncountedIn(result, cluster, workspace, language);
  const errors = checked !== result.outcome && found.length > 0 && { errors: found.length };
  const title = errors && catalogue.find(({ code }) => code === found[0]?.code)?.title;
  const remark = { id: firstErrorId, topic: 'files', part: 'also', rank: 'detail' } as const;
  const outcome = title
    ? rendered<AnswerOutcome>(withRemarks(checked, [{ ...remark, text: message(title) }]), language)
    : checked;
  return withFields(result, { outcome, ...errors, ...(uncounted && { uncounted }) });
}
