/** Keeps the clock from failing a gate. The amounts that are expected today are estimates, which only warn. */

import { figureDaysOf } from '../answers/conditions/figure-days';
import { asStated } from '../answers/size/schedule/expected';
import { withFields } from '../base/collections/lazy-fields';
import { type Language, message, tr } from '../base/messages/message';
import { rendered } from '../base/messages/rendered';
import type { Result } from '../base/result';
import { mapProgress, Preview, type Steps, toEnd } from '../base/steps';
import { describeCluster } from '../model/description/describe';
import type { AnswerOutcome } from '../model/results/outcome';
import { isWorse, trouble, withCheck } from '../model/results/verdict';
import type { OpenedCluster } from '../workspace/proposal/proposal';
import { withStatedFigures } from '../workspace/workspace';

const messages = {
  byEstimate: tr('Measure again. By an estimate for today: {harm}'),
  measure: tr('Measure again: the load that is expected today does not survive a failure'),
};

interface Judged {
  readonly outcome: AnswerOutcome;
}

/**
 * Answers for the amounts that are expected today. If only those make the answer fail, returns the answer for the
 * figures of `asOf` with a warning. `fails` tells whether an answer without ✕ or `?` fails a gate too.
 */
export function* provingFailure<T extends Judged>(
  opened: OpenedCluster,
  language: Language,
  answering: (opened: OpenedCluster) => Steps<Result<T>>,
  fails: (result: T) => boolean = () => false,
): Steps<Result<T>> {
  const { cluster, plan } = opened;
  if (plan?.today === undefined || !asStated(describeCluster(cluster, plan))) return yield* answering(opened);
  // An early result could show a mark that the figures then withdraw.
  const quietly = (one: OpenedCluster) =>
    mapProgress(answering(one), (step) => (step instanceof Preview ? undefined : step));
  const isBad = (result: T) => isWorse(result.outcome.status, 'warning') || fails(result);
  const expected = yield* quietly(opened);
  if (!expected.ok || !isBad(expected.result)) return expected;
  const workspace = withStatedFigures(opened.workspace);
  const stated = { workspace, cluster, plan: workspace.plans.get(cluster) };
  const proved = yield* quietly(stated);
  if (!proved.ok) return expected;
  const { outcome: own } = proved.result;
  if (isBad(proved.result) && !isWorse(expected.result.outcome.status, own.status)) return expected;
  const warning = message(messages.byEstimate, { harm: expected.result.outcome.headline });
  const check = { what: 'load', trouble: trouble('warning', warning, message(messages.measure)) } as const;
  const outcome = rendered<AnswerOutcome>(withCheck(own, check, true), language);
  return { ok: true, result: withFields(proved.result, { outcome, ...figureDaysOf(cluster, stated.plan) }) };
}

/** Works like `provingFailure`, for an answer that needs no steps. */
export function withProvenFailure<T extends Judged>(
  opened: OpenedCluster,
  language: Language,
  answer: (opened: OpenedCluster) => Result<T>,
  fails?: (result: T) => boolean,
): Result<T> {
  function* answering(one: OpenedCluster) {
    yield;
    return answer(one);
  }
  return toEnd(provingFailure(opened, language, answering, fails));
}
