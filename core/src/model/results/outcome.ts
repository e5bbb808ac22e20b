/**
 * Defines the outcome of an answer: its mark, its headline and its conditions. `Words` is text in the user's
 * language, and `Unrendered` is a result whose texts are still messages.
 */

import type { GuessedLoad } from '../../base/facts/guessed-loads';
import { isEnglish, localized, type Message, render } from '../../base/messages/message';
import type { Unrendered, Words } from '../../base/messages/rendered';
import { withAcronym } from './names';
import type { NextStep } from './next-step';
import type { ConditionName, ObjectiveName, OutcomeStatus } from './statements/conditions';
import type { Remarked } from './statements/remark';
import { shortened, width } from './width';

export type { ConditionName, ObjectiveName, OutcomeStatus };

export const statusMarks: Readonly<Record<OutcomeStatus, string>> = {
  ok: '✓',
  warning: '▲',
  failed: '✕',
  unknown: '?',
};

export interface Headline {
  readonly status: OutcomeStatus;
  /** At most 80 characters. */
  readonly headline: Words;
  /** The headline in a few words, for a lens. Absent if the headline has no shorter form. */
  readonly short?: Words;
  /** The condition that gives the mark and the headline. Absent for a ✓. */
  readonly decidedBy?: ConditionName;
  /** True for a ✓ of `size` that holds by the middle estimates, but in fewer than half of the futures. */
  readonly isUnlikely?: true;
  /** True if `size` has found that no number of nodes is enough. */
  readonly hasNoCount?: true;
  /** Set if the mark rests on a guess. */
  readonly guess?: GuessNote;
}

/** One thing that must hold for a ✓. */
export interface Condition {
  /** An id that is the same in every language, such as `quorums`, `pd` or `objectives.rto`. */
  readonly what: ConditionName;
  readonly status: OutcomeStatus;
  /** The assumed facts that the status rests on. Each is named by its key in the plan, or by the dump that gives it. */
  readonly rests: readonly string[];
  /** The reason why the status is not `ok`. */
  readonly reason?: Words;
  /** Set if the condition holds at the low end of this guessed load. */
  readonly guess?: GuessNote['load'];
}

/** The id of the condition "nothing is offline now". An answer lists this condition only if it does not hold. */
export const nowCondition = 'now';

/** The verdict of an answer, built by `verdict.ts`. Its status is that of the worst condition. */
export interface AnswerOutcome extends Headline, Remarked {
  /** The one or two sentences below the headline. The library and the JSON have it, unless the headline says all. */
  readonly reason?: Words;
  readonly conditions: readonly Condition[];
}

/** The standing of a shortage that vanishes at the low end of a guessed load. */
export interface Guess {
  readonly load: GuessedLoad;
  /** True if the middle of the guess needs more than all of the CPU, even with all nodes up. */
  readonly isProbable?: true;
}

/** Tells the user which load is guessed, and how to measure it. */
export interface GuessNote {
  /** `connections` is the memory that TiDB's working connections keep. */
  readonly load: GuessedLoad | 'connections';
  readonly sentence: Words;
  readonly advice: Words;
  /** The key of the plan that takes the measurement. */
  readonly key: string;
}

/** An outage that exists now, as the dumps or pasted output show: Regions without a quorum, or PD without a majority. */
export interface OutageNowResult {
  /** The fraction of the Regions without a quorum, from 0 to 1. */
  readonly unavailable: number;
  /**
   * How `unavailable` was found:
   * - `counted`: in a dump of all Regions.
   * - `expected`: computed from the placement rules.
   * - `possible`: computed likewise, but some labels are unknown, so there may be no outage.
   */
  readonly basis: 'counted' | 'expected' | 'possible';
  /** Set if `unavailable` is only the most that the stores' Region counts allow. A dump of the Regions gives the share. */
  readonly isUpperBound?: true;
  /** True if the outage depends on the zones of Pods, which no file shows. Shares are then means over the possible zones. */
  readonly lacksZones?: true;
  readonly isPdLost: boolean;
  /** The ids of the nodes whose return ends the outage. */
  readonly down: readonly string[];
  readonly sentence: Words;
  /** The steps of the recovery, in order. */
  readonly next: readonly NextStep[];
}

/** Returns the mark for a shortage that rests on a guess. It is never a failure. */
export function guessMark({ isProbable }: Guess): 'unknown' | 'warning' {
  return isProbable ? 'unknown' : 'warning';
}

/** Returns the mark for a shortage of nodes that begins in `month`. Month 0 is today. `only` names a mild cause. */
export function shortageMark({
  month,
  only,
  isExpected,
  guess,
}: {
  readonly month: number;
  readonly only?: string;
  readonly isExpected?: true;
  readonly guess?: Guess;
}): Exclude<OutcomeStatus, 'ok'> {
  if (guess !== undefined) return guessMark(guess);
  return month === 0 && only === undefined && !isExpected ? 'failed' : 'warning';
}

/** Returns the mark of one condition of an answer, or undefined if the condition holds or is not listed. */
export function markOf(
  { outcome }: { readonly outcome: AnswerOutcome },
  what: ConditionName,
): OutcomeStatus | undefined {
  return outcome.conditions.find((condition) => condition.what === what && condition.status !== 'ok')?.status;
}

/** Returns true if a whole file is in doubt. The doubt about a single value rests on its key. */
export function hasUnreadFile({ outcome }: { readonly outcome: AnswerOutcome }): boolean {
  return outcome.conditions.some(
    ({ what, status, rests }) => what === 'files' && status === 'unknown' && rests.length === 0,
  );
}

/** Returns true if two verdicts have the same mark, and the same condition decides both. */
export function hasSameCause(one: Headline, other: Headline | undefined): boolean {
  return one.status === other?.status && one.decidedBy === other.decidedBy;
}

const maxHeadlineLength = 80;

/**
 * The widest headline that fits a terminal of 100 columns, after the two columns for the mark. This limit matters for
 * Chinese, whose characters are two columns wide.
 */
const maxHeadlineColumns = 98;

export function fitsHeadline(text: string): boolean {
  return text.length <= maxHeadlineLength && width(text) <= maxHeadlineColumns;
}

/**
 * Builds a headline from the first of `choices` that is short enough. If none is, the last choice is truncated. If the
 * template of the last choice has a short variant, that variant becomes the short form.
 */
export function headlineOf(status: OutcomeStatus, ...choices: readonly Message[]): Unrendered<Headline> {
  const headline = localized((language) => {
    const texts = choices.map((choice) => render(choice, language));
    return texts.find(fitsHeadline) ?? shortened(texts.at(-1) ?? '', maxHeadlineLength);
  });
  const last = choices.at(-1);
  if (last?.template.short === undefined) return { status, headline };
  const short = localized((language) => {
    const text = render(shortMessage(last), language);
    // An English short form may begin with a level's name in lower case, such as `zone`, so it is capitalised.
    // A name from the files, such as `z1` or `us-east`, keeps its spelling.
    return isEnglish(language)
      ? withAcronym(text).replace(/^[a-z](?![a-z]*(?:\d|[-._]\w))/, (first) => first.toUpperCase())
      : text;
  });
  return { status, headline, short };
}

/** Returns the message with the short variants of its template and of all nested messages. */
function shortMessage({ template, args }: Message): Message {
  const shortArgs = Object.entries(args).map(([placeholder, value]) => [
    placeholder,
    typeof value === 'object' ? shortMessage(value) : value,
  ]);
  return { template: template.short ?? template, args: Object.fromEntries(shortArgs) };
}

/** Formats a headline with its mark: `✓ Survives the loss of any one zone`. */
export function formatOutcome({ status, headline }: Headline): string {
  return `${statusMarks[status]} ${headline}`;
}

/** Formats the short form, if there is one, with its mark: `✓ Survives a zone`. */
export function formatShortOutcome({ status, headline, short = headline }: Headline): string {
  return `${statusMarks[status]} ${short}`;
}
