/**
 * Judges whether the objectives `survive`, `rpo` (lost writes) and `rto` (recovery time) hold when any one failure
 * domain is lost. The input is the `SafetyJudgement` of the `survive` command.
 */

import { unhashed } from '../../base/findings/fingerprint';
import { message, tr } from '../../base/messages/message';
import { printDuration } from '../../base/units/print';
import type { Description } from '../../model/description/describe';
import { partName } from '../../model/results/names';
import { backOff } from '../../simulator/simulation/retries';
import { likelyHeadlines, probablyHolds } from '../conditions/likely';
import { timingCrash } from '../simulate/crash-times';
import type { SafetyJudgement } from '../survive/safety';
import type { ObjectiveJudgement } from './judgement';

const messages = {
  survives: { ...tr('Survives the loss of any one {level}'), short: tr('Survives a {level}') },
  fails: { ...tr('If {failure} fails, {why}'), short: tr('One failure can stop the service') },
  already: { ...tr('Even without a failure, {why}'), short: tr('Missed even without a failure') },
  unknown: {
    ...tr('Cannot tell what the loss of a {level} does: {why}'),
    short: tr('Cannot tell what the loss of a {level} does'),
  },
  electionTooSlow: {
    ...tr(
      'Recovery can take more than {time}, and the goal is {wanted}. An election starts after {election} (raftstore.raft-election-timeout-ticks), and then clients retry',
    ),
    short: tr('Recovery can take more than {time}'),
  },
  losesNoWrites: tr('Loses no writes'),
  mayLose: tr('May lose the latest writes if a {level} fails'),
  recovers: tr('Recovers within {got}'),
  likely: tr('Probably recovers within {got}'),
  late: { ...tr('Recovery takes up to {got} (goal {wanted})'), short: tr('Recovery takes up to {got}') },
  never: tr('Does not recover by itself'),
};

const formatDuration = (ms: number) => unhashed(printDuration(ms));

/** Judges `objectives.survive` for today, with the same answer as `survive --require`. */
export function judgeSurvival(
  { answer, why, likely, troubles: [worst] }: SafetyJudgement,
  level: string,
): ObjectiveJudgement {
  // `why` is the reason why the cluster is not known to be safe.
  if (why === undefined) return { status: 'met', message: message(messages.survives, { level }) };
  // If the locations ('places') of nodes are unknown, `likely` is the outcome with zones guessed from subnets.
  const headline = likely && likelyHeadlines(likely, level).at(-1);
  if (headline !== undefined)
    return {
      status: 'unknown',
      missing: 'places',
      message: headline,
      likelyHolds: likely && probablyHolds(likely),
    };
  if (answer === 'unknown' || worst === undefined)
    return { status: 'unknown', missing: 'places', message: message(messages.unknown, { level, why }) };
  const [failure] = worst.paths;
  return {
    status: 'missed',
    cause: worst.kind === 'overload' ? 'capacity' : worst.kind,
    failure,
    message:
      failure === undefined
        ? message(messages.already, { why })
        : message(messages.fails, { failure: partName(failure), why }),
  };
}

/** Judges `objectives.rpo`. A write is on a majority of copies, so only the loss of a majority can lose it. */
export function judgeWrites(safety: SafetyJudgement, level: string): ObjectiveJudgement {
  const worst = safety.troubles.find(({ kind }) => kind === 'quorum');
  if (worst?.isCertain)
    return {
      status: 'missed',
      cause: 'quorum',
      failure: worst.paths[0],
      message: message(messages.mayLose, { level }),
    };
  // A partial judgement has not examined every failure, so it cannot rule out a lost quorum.
  const why = worst?.why ?? (safety.isPartial ? safety.why : undefined);
  if (why !== undefined)
    return { status: 'unknown', missing: 'places', message: message(messages.unknown, { level, why }) };
  return { status: 'met', message: message(messages.losesNoWrites) };
}

/**
 * Judges `objectives.rto` by the longest time that applications wait. It simulates `safety.examples`, which has one
 * failure of each kind.
 */
export function* judgingRecovery(
  described: Description,
  safety: SafetyJudgement,
  level: string,
  wantedMs: number,
): Generator<unknown, ObjectiveJudgement> {
  const missed = { status: 'missed', cause: 'time' } as const;
  const fatal = safety.troubles.find(({ isCertain, kind }) => isCertain && kind !== 'overload');
  if (fatal !== undefined) return { ...missed, failure: fatal.paths[0], message: message(messages.never) };
  let worst: { readonly ms: number; readonly failure?: string } = { ms: 0 };
  for (const failure of safety.examples) {
    const simulated = yield* timingCrash(described, failure, 'known');
    if (!simulated.ok) return { status: 'unknown', message: simulated.problem };
    const ms = simulated.result.longestMs;
    if (ms === null) return { ...missed, failure, message: message(messages.never) };
    if (ms > worst.ms) worst = { ms, failure };
  }
  const { ms, failure } = worst;
  const args = { got: formatDuration(ms), wanted: formatDuration(wantedMs) };
  if (ms > wantedMs) return { ...missed, failure, message: message(messages.late, args) };
  // The simulated recovery is fast enough. It is still uncertain if the remaining nodes are overloaded or may be lost
  // too. In that case, return the judgement of survival.
  if (safety.answer !== 'safe') {
    const survival = { ...judgeSurvival(safety, level), failure };
    return survival.likelyHolds ? { ...survival, message: message(messages.likely, args) } : survival;
  }
  return { status: 'met', failure, message: message(messages.recovers, args) };
}

/**
 * Judges `objectives.rto` without a simulation. The objective is missed if an election timeout plus a client's retries
 * take `wantedMs` or longer. Otherwise the result is undefined.
 */
export function judgeRecoveryBound(
  { raftstore }: Description,
  wantedMs: number,
): ObjectiveJudgement | undefined {
  const electionMs = raftstore.baseTickMs * raftstore.electionTicks;
  const electionAndRetriesMs = electionMs + backOff.budgetMs;
  const args = {
    time: formatDuration(electionAndRetriesMs),
    wanted: formatDuration(wantedMs),
    election: formatDuration(electionMs),
  };
  return wantedMs > electionAndRetriesMs
    ? undefined
    : { status: 'missed', cause: 'time', message: message(messages.electionTooSlow, args) };
}
