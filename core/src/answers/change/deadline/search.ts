/** Searches for the store limit with which a change ends by a deadline. Each limit that is tried is simulated. */

import { sum } from '../../../base/collections/sum';
import { type Message, message, tr } from '../../../base/messages/message';
import type { Result } from '../../../base/result';
import type { Steps } from '../../../base/steps';
import { printBytes, printDuration } from '../../../base/units/print';
import { timeAssumedBy } from '../../../model/results/proposal/change-result';
import type { Ending } from '../../simulate/ending';
import type { RefusalKind, Runbook } from '../runbook';
import { stepResult } from '../step-result';
import { maxLimitForAll, sharedLimitOf } from './limit-actions';

const messages = {
  unknown: tr('Whether it ends within {deadline} is unknown, because no file gives the amount of data'),
  inTime: tr('The change ends within {deadline} at today’s store limit.'),
  raised: tr(
    'To end within {deadline}, the steps raise the store limit from {old} to {limit} replicas a minute, and restore it. Otherwise the change takes {time}.',
  ),
  traffic: tr('A store that receives replicas then writes up to {bytes}/s for them, instead of {before}/s.'),
  underLoad: tr('On a busy cluster, the change can take up to {time}.'),
  subject: tr('a deadline of {deadline}'),
  tooLate: tr('The change cannot end within {deadline}. It takes at least {time}'),
};

const moreTime = tr('Allow more time<cli>, with --within {minutes}min</cli>, or split the change.');

const refusals = {
  atHighestLimit: {
    reason: tr(
      'Even with the highest store limit, {limit} replicas a minute, the speed is limited by {bottleneck}.',
    ),
    instead: moreTime,
  },
  atAnyLimit: {
    reason: tr('A higher store limit does not help, because the time is set by {bottleneck}.'),
    instead: moreTime,
  },
} satisfies Record<string, RefusalKind>;

/** The most limits that are tried below the highest one. */
const maxTries = 6;

/** A runbook with its simulation. */
export interface Attempt {
  readonly runbook: Runbook;
  readonly ending: Ending | undefined;
  readonly deadline?: DeadlineNews;
}

/** What the verdict says about a deadline. */
export interface DeadlineNews {
  /** The headline, if the deadline cannot be met. */
  readonly missed?: Message;
  /** Why it is unknown whether the deadline is met. */
  readonly doubt?: Message;
  /** How it is met. */
  readonly sentences?: readonly Message[];
}

/** Returns the attempt that ends within `withinMs`, or a refused one. `usual` has today's store limits. */
export function* meetingDeadline(
  usual: Attempt,
  withinMs: number,
  attempting: (storeLimit: number) => Steps<Result<Attempt>>,
): Steps<Attempt> {
  if (usual.runbook.refusals.length > 0 || usual.runbook.steps.length === 0) return usual;
  const [allowed, deadline] = [withinMs / 60_000, printDuration(withinMs, 'exact')];
  const today = timed(usual);
  if (today.isAssumed) return { ...usual, deadline: { doubt: message(messages.unknown, { deadline }) } };
  if (today.minutes <= allowed)
    return { ...usual, deadline: { sentences: [message(messages.inTime, { deadline }), ...ifLate(today)] } };
  function ifLate({ highMinutes }: Timed) {
    return highMinutes > allowed ? [message(messages.underLoad, { time: printMinutes(highMinutes) })] : [];
  }
  function* trying(limit: number) {
    const attempt = yield* attempting(limit);
    return attempt.ok && attempt.result.runbook.refusals.length === 0 ? timed(attempt.result) : undefined;
  }
  const highest = today.movingMinutes > 0 ? yield* trying(maxLimitForAll) : undefined;
  const fastest = highest && highest.minutes < today.minutes ? highest : today;
  if (fastest.minutes > allowed) {
    const { minutes, bottleneck } = fastest;
    const kind = fastest === today ? refusals.atAnyLimit : refusals.atHighestLimit;
    usual.runbook.refuse(kind, message(messages.subject, { deadline }), {
      limit: maxLimitForAll,
      bottleneck,
      minutes: `${minutes}`,
    });
    const missed = message(messages.tooLate, { deadline, time: printMinutes(minutes) });
    return { ...usual, deadline: { missed } };
  }
  // The time of the moves is about inversely proportional to the limit, so each try gives a better estimate.
  const forMoves = allowed - (fastest.minutes - fastest.movingMinutes);
  let [best, tooSlow] = [fastest, today];
  for (let tries = 0; tries < maxTries && best === fastest; tries++) {
    const limit = Math.floor((tooSlow.limit * tooSlow.movingMinutes) / forMoves) + 1;
    const next = limit < maxLimitForAll ? yield* trying(limit) : undefined;
    if (next === undefined) break;
    if (next.minutes <= allowed) best = next;
    else tooSlow = next;
  }
  const sentences = [
    message(messages.raised, {
      deadline,
      old: today.limit,
      limit: best.limit,
      time: printMinutes(today.minutes),
    }),
    message(messages.traffic, { bytes: trafficOf(best), before: trafficOf(today) }),
    ...ifLate(best),
  ];
  return { ...best.attempt, deadline: { sentences } };
}

const printMinutes = (minutes: number) => printDuration(minutes * 60_000);

type Timed = ReturnType<typeof timed>;

/** Returns an attempt with its store limit and its times. `movingMinutes` are those of the steps that move data. */
function timed(attempt: Attempt) {
  const { runbook, ending } = attempt;
  const steps = runbook.steps.map((step) => stepResult(step, ending, false));
  const [longest] = steps.toSorted((a, b) => b.minutes.mid - a.minutes.mid);
  return {
    attempt,
    limit: runbook.storeLimit ?? sharedLimitOf(runbook.start.described),
    minutes: sum(steps.map(({ minutes }) => minutes.mid)),
    highMinutes: sum(steps.map(({ minutes }) => minutes.high)),
    movingMinutes: sum(steps.map(({ minutes, effect }) => (effect.bytesMoved > 0 ? minutes.mid : 0))),
    bottleneck: longest?.bottleneck ?? '',
    isAssumed: timeAssumedBy(steps) !== undefined,
  };
}

/** Prints the bytes a second that the limit lets the fastest store receive. */
function trafficOf({ limit, attempt: { ending } }: Timed): string {
  if (ending === undefined) return printBytes(0);
  const { stores, data } = ending.described;
  const most = Math.max(...stores.map((_, storeIndex) => ending.stage.pd.pace.snapshotRateAt(storeIndex)));
  return printBytes(Math.min(most, (limit * data.copyBytes) / 60));
}
