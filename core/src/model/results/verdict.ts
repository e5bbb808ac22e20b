/**
 * Builds the verdict of every answer from its conditions. `Unrendered` is a result whose texts are still messages,
 * not yet in the user's language.
 */

import { localized, type Message, message, render, tr, withoutRepeats } from '../../base/messages/message';
import { joined, paragraph, punctuation } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import {
  type AnswerOutcome,
  type Condition,
  type ConditionName,
  type GuessNote,
  headlineOf,
  type OutcomeStatus,
} from './outcome';

/** A fact that no file gives, and that a condition assumes. */
export interface Assumption {
  /** The keys in the plan, or the dump, that would give the fact. */
  readonly sources: readonly string[];
  /** A clause that follows "Assumes that". Only an assumption with a clause is shown with the verdict. */
  readonly clause?: Message;
}

/** The reason why a condition is not `ok`. */
export interface Trouble {
  readonly status: Exclude<OutcomeStatus, 'ok'>;
  /** Alternative wordings of the headline, longest first. */
  readonly headlines: readonly Message[];
  /** The trouble with its cause, for where no reason stands below it. The default is the first headline. */
  readonly reason?: Message | undefined;
  /** Among troubles of one status, the highest weight gives the headline, and the first wins a tie. Default: 0. */
  readonly weight?: number;
  /**
   * If the trouble is an exceeded limit: the needed amount divided by the limit. Callers use it to compare two troubles
   * of the same status.
   */
  readonly amount?: number;
  /**
   * Set if the status is `unknown` only because zones are guessed from subnets. True if the condition holds under
   * that guess.
   */
  readonly likelyHolds?: boolean;
  /** True for a warning that leaves the database unharmed, so that a headline speaks of the database first. */
  readonly isAboutMonitoring?: boolean;
  /** Set if the trouble rests on a guessed load. */
  readonly guess?: Unrendered<GuessNote> | undefined;
}

/**
 * A condition before it is put into a verdict. It holds if it has no trouble. `what` is its id, and `rests` are the
 * assumptions that it rests on.
 */
export interface Check {
  readonly what: ConditionName;
  readonly trouble?: Trouble | undefined;
  readonly rests?: readonly Assumption[];
}

/** The statuses from best to worst. */
const statuses: readonly OutcomeStatus[] = ['ok', 'warning', 'unknown', 'failed'];

/** The maximum number of assumptions in a verdict. People skip longer lists. */
const maxShownAssumptions = 3;

const assumesTemplate = tr('Assumes that {clauses}.');

export function trouble(status: Trouble['status'], ...headlines: Message[]): Trouble {
  return { status, headlines };
}

export function isWorse(status: OutcomeStatus, than: OutcomeStatus): boolean {
  return statuses.indexOf(status) > statuses.indexOf(than);
}

/**
 * Returns the verdict. The worst trouble gives the mark and the headline. `okHeadlines` are the wordings of the
 * headline if all conditions hold. A failed verdict shows no assumptions.
 */
export function verdictOf(
  checks: readonly Check[],
  okHeadlines: readonly Message[],
): Unrendered<AnswerOutcome> {
  const rank = ({ status }: Trouble) => statuses.indexOf(status);
  const troubles = checks
    .flatMap((check) => (check.trouble ? { ...check.trouble, what: check.what } : []))
    .sort((a, b) => rank(b) - rank(a) || (b.weight ?? 0) - (a.weight ?? 0));
  const [worst] = troubles;
  const guess = troubles.find((one) => one.guess && one.status === worst?.status)?.guess;
  const clauses = checks.flatMap(({ rests = [] }) => rests).flatMap(({ clause }) => clause ?? []);
  const shownClauses =
    worst?.status === 'failed' ? [] : withoutRepeats(clauses).slice(0, maxShownAssumptions);
  return {
    ...headlineOf(worst?.status ?? 'ok', ...(worst?.headlines ?? okHeadlines)),
    ...(worst && { decidedBy: worst.what }),
    conditions: checks.map(conditionOf),
    ...(guess && { guess }),
    ...(shownClauses.length > 0 && {
      assumes: message(assumesTemplate, { clauses: joined(shownClauses, 'semicolon') }),
    }),
  };
}

/**
 * Adds a condition to a verdict. The new condition gives the headline if its status is worse than the verdict's. With
 * `winsTies`, an equally bad status is enough.
 */
export function withCheck(
  outcome: Unrendered<AnswerOutcome>,
  check: Check,
  winsTies = false,
): Unrendered<AnswerOutcome> {
  const conditions = [...outcome.conditions, conditionOf(check)];
  const { status = 'ok', headlines = [], guess } = check.trouble ?? {};
  const givesHeadline = winsTies ? !isWorse(outcome.status, status) : isWorse(status, outcome.status);
  if (!givesHeadline || status === 'ok') return { ...outcome, conditions };
  const keptAssumptions = status !== 'failed' &&
    outcome.assumes !== undefined && { assumes: outcome.assumes };
  const headline = headlineOf(status, ...headlines);
  return { ...headline, decidedBy: check.what, conditions, ...keptAssumptions, ...(guess && { guess }) };
}

/** Returns a verdict as whole sentences: the reason of each failed condition, or the headline if none has failed. */
export function verdictSentence({ headline, conditions }: Unrendered<AnswerOutcome>): Message {
  const reasons = conditions.flatMap(({ status, reason }) => (status === 'failed' && reason) || []);
  const clauses = withoutRepeats(reasons.length === 0 ? [headline] : reasons);
  return paragraph(
    clauses.map((clause) => localized((language) => render(clause, language) + punctuation(language).stop)),
  );
}

function conditionOf({ what, trouble, rests = [] }: Check): Unrendered<Condition> {
  const reason = trouble?.reason ?? trouble?.headlines[0];
  return {
    what,
    status: trouble?.status ?? 'ok',
    rests: [...new Set(rests.flatMap(({ sources }) => sources))],
    ...(reason && { reason }),
    ...(trouble?.guess && { guess: trouble.guess.load }),
  };
}
