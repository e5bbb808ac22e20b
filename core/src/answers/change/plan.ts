/** Plans a change: writes a runbook from today's cluster to the wanted cluster, and simulates it. */

import { type Language, type Message, message, tr, withoutRepeats } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { joined } from '../../base/messages/punctuation';
import { rendered, type Unrendered } from '../../base/messages/rendered';
import type { Result } from '../../base/result';
import type { Steps } from '../../base/steps';
import { writtenPath } from '../../base/text/rendered-path';
import type { Place } from '../../base/text/tree/node';
import { differingVariables } from '../../input/cluster/variables';
import { differenceOf } from '../../model/difference/difference';
import type { ChangedLine, ChangeResult } from '../../model/results/proposal/change-result';
import { timeAssumedBy } from '../../model/results/proposal/change-result';
import { sumIntervals } from '../../model/sizing/intervals';
import { withAnswers } from '../actions/questions';
import { sharedSetup } from '../actions/setup';
import { withOutageFirst } from '../judge/outage-first';
import { outageNow } from '../judge/outage-now';
import { simulationAssumptionsOf } from '../simulate/assumptions';
import { runningScript } from '../simulate/simulate';
import { commitOfStep } from './commits';
import { type Attempt, meetingDeadline } from './deadline/search';
import { differenceLines } from './difference/lines';
import { phrasesOf } from './difference/phrases';
import { judgingEnd } from './end';
import { type Gain, judgingGain } from './gain/gain';
import { impossibilityChecks } from './impossible';
import type { Checker } from './judge/files';
import { noSafeOrder, temporaryFlawRisk } from './judge/passing';
import { stateJudge } from './judge/state';
import { judgeSimulation } from './judge-simulation';
import { changeVerdict } from './outcome';
import { refuseLeftovers } from './proof';
import { checkSharedMachines } from './replacement/same-machine';
import { rollbackResult, withRollback } from './rollback/result';
import { planRollback } from './rollback/rollback';
import { type Phase, Runbook } from './runbook';
import { limitDuringOutage } from './running/outage';
import type { Sides } from './sides';
import { stepCount } from './step-count';
import { stepResult } from './step-result';
import { writingSteps } from './task-order';

const messages = {
  nothing: tr('Nothing to do: both describe the same cluster.'),
  refused: tr('No safe way'),
  summary: tr('{verdict}. The new file {phrases}.'),
  variables: tr(
    'No step sets system variables, but the new files have other values for {names}. Run SET GLOBAL yourself.',
  ),
  timesAreEstimates: tr(
    'The simulation assumes that queries do not slow down data moves and restarts. The time ranges, and the minutes for running commands, are estimates.',
  ),
};

/** The time limit of the simulation. A step that takes longer counts as never ending. */
const maxSimulatedMs = 2 * 365 * 86_400_000;

export interface ChangeRequest {
  readonly language: Language;
  /** Returns the line of the wanted files that contains a place, or undefined if the place is in another file. */
  readonly lineOf: (place: Place) => ChangedLine | undefined;
  /** Adds the refusals and risks for problems that the wanted files have, whatever today's cluster is. */
  readonly check: Phase;
  /** The readers and rules of the `check` command, with which the states between the steps are judged. */
  readonly checker: Checker;
  /** The risks that the caller knows of. */
  readonly risks?: readonly Message[];
  /** The time in which all steps must end. The steps raise PD's store limit if that is necessary. */
  readonly withinMs?: number | undefined;
}

/**
 * Writes the steps of a change and their rollback, and verifies that they lead to the wanted cluster. Nothing is
 * simulated yet.
 */
export function* writingRunbook(
  sides: Sides,
  { check, checker }: Pick<ChangeRequest, 'check' | 'checker'>,
  storeLimit?: number,
): Steps<Runbook> {
  const runbook = new Runbook(sides, differenceOf(sides.today.cluster, sides.wanted.cluster), storeLimit);
  yield* writingSteps(runbook, stateJudge(runbook, checker));
  // The refusals so far come from individual commands. `impossibilityChecks` often find the same cause and give better
  // advice. So set these refusals aside, and put them back only if the checks find nothing.
  const commandRefusals = runbook.refusals.splice(0);
  for (const phase of impossibilityChecks) phase(runbook);
  if (runbook.refusals.length === 0) runbook.refusals.push(...commandRefusals);
  check(runbook);
  limitDuringOutage(runbook);
  if (runbook.refusals.length === 0) refuseLeftovers(runbook);
  if (runbook.refusals.length === 0) checkSharedMachines(runbook, checker);
  // Look for a state between two steps that the deployer or a server would reject.
  const rejectedState = runbook.temporaryFlaws.find(({ harm }) => harm === 'refused');
  if (runbook.refusals.length === 0 && rejectedState !== undefined)
    runbook.refuse(noSafeOrder, rejectedState.key, { why: rejectedState.why });
  if (runbook.refusals.length === 0) runbook.rollback = planRollback(runbook, checker);
  return runbook;
}

/** Plans and simulates a change. Yields every few milliseconds, usually with the fraction that is done. */
export function* planningChange(
  sides: Sides,
  request: ChangeRequest,
): Generator<unknown, Result<ChangeResult>> {
  const usual = yield* attempting(sides, request);
  if (!usual.ok) return usual;
  const attempt =
    request.withinMs === undefined
      ? usual.result
      : yield* meetingDeadline(usual.result, request.withinMs, (limit) => attempting(sides, request, limit));
  const { refusals, steps } = attempt.runbook;
  const today = sides.today.described;
  const gain = refusals.length === 0 && steps.length > 0 ? yield* judgingGain(today, sides.end()) : undefined;
  const result = withOutageFirst(resultOf(attempt, gain, request), today);
  return { ok: true, result: rendered(result, request.language) };
}

/** Writes the steps with one store limit, or with today's, and simulates them. */
function* attempting(sides: Sides, request: ChangeRequest, storeLimit?: number): Steps<Result<Attempt>> {
  const runbook = yield* writingRunbook(sides, request, storeLimit);
  runbook.risks.unshift(...(request.risks ?? []));
  const variables = differingVariables(sides.today.cluster, sides.wanted.cluster);
  if (variables.length > 0)
    runbook.risks.push(message(messages.variables, { names: abbreviatedList(variables) }));
  // During an outage the steps only add space. That makes nothing worse, and PD moves nothing that could be simulated.
  const isServing = outageNow(sides.today.described) === undefined;
  if (runbook.refusals.length === 0 && (isServing || runbook.steps.length === 0)) yield* judgingEnd(runbook);
  const { script } = runbook;
  const simulated =
    runbook.refusals.length === 0 && isServing && script.steps.length > 0
      ? yield* runningScript(script, maxSimulatedMs)
      : undefined;
  if (simulated?.ok === false) return simulated;
  if (simulated !== undefined) judgeSimulation(runbook, simulated.result);
  return { ok: true, result: { runbook, ending: simulated?.result } };
}

function resultOf(
  { runbook, ending, deadline }: Attempt,
  gain: Gain | undefined,
  { lineOf }: ChangeRequest,
): Unrendered<ChangeResult> {
  const { before, after } = runbook.difference;
  const ok = runbook.refusals.length === 0;
  const isOffline = outageNow(runbook.sides.today.described) !== undefined;
  // Returns the lines of the wanted files that contain these places, each line once.
  const linesOf = (places: readonly (Place | undefined)[] = []) => {
    const lines = places.flatMap((place) => (place && lineOf(place)) ?? []);
    return [
      ...new Map(
        lines.map((changedLine) => [`${changedLine.line} ${changedLine.path}`, changedLine]),
      ).values(),
    ];
  };
  const steps = (ok ? runbook.steps : []).map((draft, index) => {
    const step = { ...draft, before: [...(draft.before ?? []), ...commitOfStep(runbook, index)] };
    return withRollback(
      { n: index + 1, ...stepResult(step, ending, isOffline), lines: linesOf(draft.at) },
      runbook,
    );
  });
  const { rollback, noRollback } = ok ? rollbackResult(runbook) : { rollback: [], noRollback: [] };
  // Shell lines that several steps need move into `setup`. `commands` has the remaining lines: first those of each
  // step, then those of each rollback.
  const { setup, commands } = sharedSetup(
    [...steps, ...rollback].map(({ n, commands }) => ({
      commands,
      access: runbook.steps[n - 1]?.access ?? runbook.commandTarget,
    })),
  );
  runbook.risks.unshift(...runbook.temporaryFlaws.map((flaw) => temporaryFlawRisk(flaw, steps)));
  const minutes = sumIntervals(steps.map((step) => step.minutes));
  const shortSummary = ok
    ? stepCount(steps.length, minutes.mid, timeAssumedBy(steps))
    : (deadline?.missed ?? message(messages.refused));
  const phrases = phrasesOf(runbook.difference).map(({ text }) => text);
  const summary =
    ok && steps.length === 0
      ? message(messages.nothing)
      : phrases.length === 0
        ? shortSummary
        : message(messages.summary, { verdict: shortSummary, phrases: joined(phrases, 'clause') });
  return {
    schema: 'regionwise/change/1',
    ...changeVerdict(runbook, steps, shortSummary, { gain, deadline }),
    cluster: after.name,
    from: writtenPath(before.path),
    to: writtenPath(after.path),
    ok,
    summary,
    diff: differenceLines(runbook.difference),
    minutes: ok ? minutes : null,
    ...(runbook.storeLimit !== undefined && { storeLimit: runbook.storeLimit }),
    setup,
    steps: steps.map((step, index) => ({ ...step, commands: withAnswers(commands[index] ?? []) })),
    rollback: rollback.map(({ n }, index) => ({
      n,
      commands: withAnswers(commands[steps.length + index] ?? []),
    })),
    noRollback,
    refused: runbook.refusals.map(({ subject, reason, instead, at: place }) => ({
      reason,
      subject,
      instead,
      lines: linesOf([place]),
    })),
    risks: ok ? withoutRepeats(runbook.risks) : [],
    assumptions:
      ending === undefined ? [] : [...simulationAssumptionsOf(ending), message(messages.timesAreEstimates)],
  };
}
