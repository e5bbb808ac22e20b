/** Builds the verdict of every answer from its conditions. */

import { localized, type Message, message, render, tr, withoutRepeats } from '../../base/messages/message';
import { joined, paragraph, punctuation } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { type AnswerOutcome, type Condition, headlineOf, type OutcomeStatus } from './outcome';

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
  /** The wordings, longest first. */
  readonly headlines: readonly Message[];
  /** Among troubles of one status, the highest weight gives the headline, and the first wins a tie. Default: 0. */
  readonly weight?: number;
  /** The needed fraction of a limit, if the trouble is about a limit. It ranks two troubles of the same status. */
  readonly amount?: number;
  /** For an unknown trouble that the zones guessed by subnet decide: true if the condition holds under that guess. */
  readonly likelyHolds?: boolean;
}

/** A condition with all its wordings. It holds if it has no trouble. */
export interface Check {
  readonly what: string;
  readonly trouble?: Trouble | undefined;
  readonly rests?: readonly Assumption[];
}

/** The statuses from best to worst. */
const statuses: readonly OutcomeStatus[] = ['ok', 'warning', 'unknown', 'failed'];

/** The most assumptions that a verdict shows. Readers skip longer lists. */
const shownMost = 3;

const assumes = tr('Assumes that {clauses}.');

export function trouble(status: Trouble['status'], ...headlines: Message[]): Trouble {
  return { status, headlines };
}

export function isWorse(status: OutcomeStatus, than: OutcomeStatus): boolean {
  return statuses.indexOf(status) > statuses.indexOf(than);
}

/**
 * Returns the verdict. The worst trouble gives the mark and the headline, and `good` is the headline if all
 * conditions hold.
 */
export function verdictOf(checks: readonly Check[], good: readonly Message[]): Unrendered<AnswerOutcome> {
  const rank = ({ status }: Trouble) => statuses.indexOf(status);
  const [worst] = checks
    .flatMap((check) => check.trouble ?? [])
    .sort((a, b) => rank(b) - rank(a) || (b.weight ?? 0) - (a.weight ?? 0));
  const clauses = checks.flatMap(({ rests = [] }) => rests).flatMap(({ clause }) => clause ?? []);
  const shown = worst?.status === 'failed' ? [] : withoutRepeats(clauses).slice(0, shownMost);
  return {
    ...headlineOf(worst?.status ?? 'ok', ...(worst?.headlines ?? good)),
    conditions: checks.map(conditionOf),
    ...(shown.length > 0 && { assumes: message(assumes, { clauses: joined(shown, 'semicolon') }) }),
  };
}

/**
 * Adds a condition to a verdict. The condition gives the headline if it is worse than all others or, with `leads`,
 * equally bad.
 */
export function withCheck(
  outcome: Unrendered<AnswerOutcome>,
  check: Check,
  leads = false,
): Unrendered<AnswerOutcome> {
  const conditions = [...outcome.conditions, conditionOf(check)];
  const { status = 'ok', headlines = [] } = check.trouble ?? {};
  const takesOver = leads ? !isWorse(outcome.status, status) : isWorse(status, outcome.status);
  if (!takesOver || status === 'ok') return { ...outcome, conditions };
  const kept = status !== 'failed' && outcome.assumes !== undefined && { assumes: outcome.assumes };
  return { ...headlineOf(status, ...headlines), conditions, ...kept };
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
  const [reason] = trouble?.headlines ?? [];
  return {
    what,
    status: trouble?.status ?? 'ok',
    rests: [...new Set(rests.flatMap(({ sources }) => sources))],
    ...(reason && { reason }),
  };
}
