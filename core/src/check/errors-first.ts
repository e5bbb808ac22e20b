/** A cluster whose files have errors, or cannot be read, gets no tick. */

import { type Language, message, tr } from '../base/messages/message';
import { rendered } from '../base/messages/rendered';
import type { Cluster } from '../input/cluster/cluster';
import { filesOf } from '../input/cluster/described-in';
import { type AnswerOutcome, nowCondition } from '../model/results/outcome';
import type { Warned } from '../model/results/results';
import { trouble, withCheck } from '../model/results/verdict';
import { unreadFiles, unreadHeadline } from '../workspace/unread-files';
import type { Workspace } from '../workspace/workspace';
import { clusterErrors } from './analyse';

const messages = {
  refusedOne: { ...tr('1 error: {deployer} refuses this file'), short: tr('1 error: cannot deploy') },
  refused: {
    ...tr('{count} errors: {deployer} refuses this file'),
    short: tr('{count} errors: cannot deploy'),
  },
  one: { ...tr('{headline}; the files have 1 error'), short: tr('1 error to fix first') },
  several: { ...tr('{headline}; the files have {count} errors'), short: tr('{count} errors to fix first') },
};

/** What the deployer refuses itself. Other errors show only when the servers start, or later. */
const refusedCodes = /^(?:yaml|tiup|operator)\//;

/** The outcome of an answer, given the errors that `check` finds in the cluster's files. */
export function errorsFirst(
  outcome: AnswerOutcome,
  cluster: Cluster,
  workspace: Workspace,
  language: Language,
): AnswerOutcome {
  const errors = clusterErrors(cluster, workspace);
  const args = {
    count: errors.length,
    headline: outcome.headline,
    deployer: cluster.kubernetes ? 'Kubernetes' : 'TiUP',
  };
  const isRefused = errors.some(
    ({ code, at }) => refusedCodes.test(code) && filesOf(cluster).includes(at.block.path),
  );
  const isOffline = outcome.conditions.some(({ what }) => what === nowCondition);
  const [unread] = unreadFiles(cluster, workspace);
  if (unread !== undefined && !isRefused) {
    // It leads, because other unknowns may only follow from it.
    const check = { what: 'files', trouble: trouble('unknown', unreadHeadline(unread)) };
    return rendered(withCheck(outcome, check, !isOffline), language);
  }
  if (errors.length === 0) return outcome;
  const [one, several] = isRefused
    ? [messages.refusedOne, messages.refused]
    : [messages.one, messages.several];
  const found = trouble(isRefused ? 'failed' : 'warning', message(errors.length === 1 ? one : several, args));
  return rendered(withCheck(outcome, { what: 'files', trouble: found }, isRefused && !isOffline), language);
}

/** The same for a whole answer, which also gets the count of the errors. */
export function withErrors<Result extends Warned>(
  result: Result,
  cluster: Cluster,
  workspace: Workspace,
  language: Language,
): Result {
  const errors = clusterErrors(cluster, workspace).length;
  const outcome = errorsFirst(result.outcome, cluster, workspace, language);
  return outcome === result.outcome ? result : { ...result, outcome, ...(errors > 0 && { errors }) };
}
