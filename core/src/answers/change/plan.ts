/** Plans a change: writes a runbook from today's cluster to the wanted cluster, and simulates it. */

import { type Language, message, tr, withoutRepeats } from '../../base/messages/message';
import { joined } from '../../base/messages/punctuation';
import { rendered, type Unrendered } from '../../base/messages/rendered';
import type { Result } from '../../base/result';
import type { Steps } from '../../base/steps';
import type { Place } from '../../base/text/tree/node';
import { printDuration } from '../../base/units/print';
import type { ChangedLine, ChangeResult } from '../../model/results/change-result';
import { add } from '../../model/sizing/intervals';
import { sharedSetup } from '../actions/setup';
import { withOutageFirst } from '../judge/outage-first';
import { assumptionsOf } from '../simulate/assumptions';
import type { Ending } from '../simulate/ending';
import { runningScript } from '../simulate/simulate';
import { differenceOf } from './difference/difference';
import { differenceLines } from './difference/lines';
import { phrasesOf } from './difference/phrases';
import { judgingEnd } from './end';
import { duringOutage, impossible } from './impossible';
import type { Checker } from './judge/files';
import { noOrder, passingRisk } from './judge/passing';
import { stateJudge } from './judge/state';
import { judgeSimulation } from './judge-simulation';
import { writingSteps } from './order';
import { changeOutcome } from './outcome';
import { prove } from './proof';
import { rollbackResult, withRollback } from './rollback/result';
import { planRollback } from './rollback/rollback';
import { type Phase, Runbook } from './runbook';
import type { Sides } from './sides';
import { stepResult } from './step-result';

const messages = {
  nothing: tr('Nothing to do: both describe the same cluster.'),
  one: tr('1 step, about {time}'),
  several: tr('{count} steps, about {time}'),
  refused: tr('No safe way'),
  summary: tr('{verdict}. The new file {phrases}.'),
  times: tr(
    'Queries do not slow the moves and restarts in the simulation. The ranges, and the minutes for running commands, are estimates.',
  ),
};

/** The time limit of the simulation. A step that takes longer counts as never ending. */
const horizonMs = 2 * 365 * 86_400_000;

export interface ChangeRequest {
  readonly language: Language;
  /** Returns the changed line at a place, or undefined if the place is not in the wanted files. */
  readonly lineOf: (place: Place) => ChangedLine | undefined;
  /** Adds the problems that the wanted files have on their own. */
  readonly check: Phase;
  /** The readers and rules for `stateJudge`. */
  readonly checker: Checker;
}

/** Writes the steps of a change, applies their actions and compares the result. Nothing is simulated yet. */
export function* writingRunbook(
  sides: Sides,
  { check, checker }: Pick<ChangeRequest, 'check' | 'checker'>,
): Steps<Runbook> {
  const book = new Runbook(sides, differenceOf(sides.today.cluster, sides.wanted.cluster));
  yield* writingSteps(book, stateJudge(book, checker));
  // A refused command often has a cause whose own refusal gives better advice, so those refusals take precedence.
  const ofCommands = book.refusals.splice(0);
  for (const phase of impossible) phase(book);
  if (book.refusals.length === 0) book.refusals.push(...ofCommands);
  check(book);
  duringOutage(book);
  if (book.refusals.length === 0) prove(book);
  const error = book.passing.find(({ harm }) => harm === 'refused');
  if (book.refusals.length === 0 && error !== undefined) book.refuse(noOrder, error.key, { why: error.why });
  if (book.refusals.length === 0) book.rollback = planRollback(book, checker);
  return book;
}

/** Plans and simulates a change. Yields every few milliseconds, usually with the fraction that is done. */
export function* planning(sides: Sides, request: ChangeRequest): Generator<unknown, Result<ChangeResult>> {
  const book = yield* writingRunbook(sides, request);
  if (book.refusals.length === 0) yield* judgingEnd(book);
  const { script } = book;
  const played =
    book.refusals.length === 0 && script.steps.length > 0
      ? yield* runningScript(script, horizonMs)
      : undefined;
  if (played?.ok === false) return played;
  if (played !== undefined) judgeSimulation(book, played.result);
  const result = withOutageFirst(resultOf(book, played?.result, request), sides.today.description);
  return { ok: true, result: rendered(result, request.language) };
}

function resultOf(
  book: Runbook,
  ending: Ending | undefined,
  { lineOf }: ChangeRequest,
): Unrendered<ChangeResult> {
  const { before, after } = book.difference;
  const ok = book.refusals.length === 0;
  const linesOf = (places: readonly (Place | undefined)[] = []) => {
    const lines = places.flatMap((place) => (place && lineOf(place)) ?? []);
    return [...new Map(lines.map((one) => [`${one.line} ${one.path}`, one])).values()];
  };
  const steps = (ok ? book.steps : []).map((draft, at) =>
    withRollback({ n: at + 1, ...stepResult(draft, ending), lines: linesOf(draft.at) }, book),
  );
  const { rollback, noRollback } = ok ? rollbackResult(book) : { rollback: [], noRollback: [] };
  const { setup, commands } = sharedSetup(
    [...steps, ...rollback].map(({ n, commands }) => ({
      commands,
      access: book.steps[n - 1]?.access ?? book.subject,
    })),
  );
  const stepMinutes = steps.map((step) => step.minutes.mid);
  book.risks.unshift(...book.passing.map((flaw) => passingRisk(flaw, stepMinutes)));
  const minutes = add(steps.map((step) => step.minutes));
  const verdict = message(ok ? (steps.length === 1 ? messages.one : messages.several) : messages.refused, {
    count: steps.length,
    time: printDuration(minutes.mid * 60_000),
  });
  const phrases = phrasesOf(book.difference).map(({ text }) => text);
  const summary =
    ok && steps.length === 0
      ? message(messages.nothing)
      : phrases.length === 0
        ? verdict
        : message(messages.summary, { verdict, phrases: joined(phrases, 'clause') });
  return {
    schema: 'regionwise/change/1',
    outcome: changeOutcome(book, steps, verdict),
    cluster: after.name,
    from: before.path,
    to: after.path,
    ok,
    summary,
    diff: differenceLines(book.difference),
    minutes: ok ? minutes : null,
    setup,
    steps: steps.map((step, at) => ({ ...step, commands: commands[at] ?? [] })),
    rollback: rollback.map(({ n }, at) => ({ n, commands: commands[steps.length + at] ?? [] })),
    noRollback,
    refused: book.refusals.map(({ subject, reason, instead, at }) => ({
      reason,
      subject,
      instead,
      lines: linesOf([at]),
    })),
    risks: ok ? withoutRepeats(book.risks) : [],
    assumptions: ending === undefined ? [] : [...assumptionsOf(ending), message(messages.times)],
  };
}
