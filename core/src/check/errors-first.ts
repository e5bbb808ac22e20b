/** Adds errors in a cluster's files, and unreadable files, to an answer, so that the answer has no tick. */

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

/** The families of errors that the deployer itself rejects. Other errors appear when the servers start, or later. */
const refusedCodes = /^(?:yaml|tiup|operator)\//;

/** Returns the outcome with a `files` condition added if the cluster's files have errors or cannot be read. */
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
    // An unreadable file takes the headline unless data is offline, because it may cause the other unknowns.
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

/** Applies `errorsFirst` to the outcome of an answer, and adds the number of errors. */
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
