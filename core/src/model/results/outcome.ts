/** Defines the outcome of an answer: its mark, its headline and its conditions. */

import { localized, type Message, render } from '../../base/messages/message';
import type { Unrendered, Words } from '../../base/messages/rendered';
import type { NextStep } from './next-step';
import { shortened, width } from './width';

export type OutcomeStatus = 'ok' | 'warning' | 'failed' | 'unknown';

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
}

/** One thing that must hold for a tick. */
export interface Condition {
  /** An id that is the same in every language, such as `quorums`, `pd` or `objectives.rto`. */
  readonly what: string;
  readonly status: OutcomeStatus;
  /** The assumed facts that could change the status, named by their key in the plan or by the dump that gives them. */
  readonly rests: readonly string[];
  /** The reason why the status is not `ok`. */
  readonly reason?: Words;
}

/** The `what` of the condition that nothing is offline now. The condition is listed only if it does not hold. */
export const nowCondition = 'now';

/** The verdict of an answer, built by `verdict.ts`. Its status is that of the worst condition. */
export interface AnswerOutcome extends Headline {
  readonly conditions: readonly Condition[];
  /** A sentence on the assumptions that are most likely to change the verdict. */
  readonly assumes?: Words;
}

/** An outage that the dumps or other output show: Regions without a quorum, or PD without a majority. */
export interface OutageNowResult {
  /** The fraction of the Regions without a quorum, from 0 to 1. */
  readonly unavailable: number;
  /** `counted` in a dump of all Regions, `expected` from the placement, or `possible` unless unseen labels prevent it. */
  readonly basis: 'counted' | 'expected' | 'possible';
  readonly isPdLost: boolean;
  /** The ids of the nodes whose return ends the outage. */
  readonly down: readonly string[];
  readonly sentence: Words;
  /** The steps of the recovery, in order. */
  readonly next: readonly NextStep[];
}

/** Returns the mark for a shortage of nodes that begins in `month`. Month 0 is today. */
export function shortageMark(month: number): 'failed' | 'warning' {
  return month === 0 ? 'failed' : 'warning';
}

/** Returns the mark of one condition of an answer, or undefined if the condition holds or is not listed. */
export function markOf(
  { outcome }: { readonly outcome: AnswerOutcome },
  what: string,
): OutcomeStatus | undefined {
  return outcome.conditions.find((one) => one.what === what && one.status !== 'ok')?.status;
}

const headlineMost = 80;

/** The widest headline in a terminal of 100 columns: the mark takes two. A Chinese character is two columns wide. */
const columnsMost = 98;

/**
 * Builds a headline from the first message that is short enough, or else from the last one, truncated. The last
 * message gives the short form.
 */
export function headlineOf(status: OutcomeStatus, ...choices: readonly Message[]): Unrendered<Headline> {
  const headline = localized((language) => {
    const texts = choices.map((choice) => render(choice, language));
    return (
      texts.find((text) => text.length <= headlineMost && width(text) <= columnsMost) ??
      shortened(texts.at(-1) ?? '', headlineMost)
    );
  });
  const last = choices.at(-1);
  if (last?.template.short === undefined) return { status, headline };
  const short = localized((language) => {
    const text = render(shortMessage(last), language);
    // An English short form may begin with the name of a level.
    return language === 'en' ? text.replace(/^./, (first) => first.toUpperCase()) : text;
  });
  return { status, headline, short };
}

function shortMessage({ template, args }: Message): Message {
  const inner = Object.entries(args).map(([hole, value]) => [
    hole,
    typeof value === 'object' ? shortMessage(value) : value,
  ]);
  return { template: template.short ?? template, args: Object.fromEntries(inner) };
}

/** Formats a headline with its mark: `✓ Survives the loss of any one zone`. */
export function formatOutcome({ status, headline }: Headline): string {
  return `${statusMarks[status]} ${headline}`;
}

/** Formats the short form, if there is one, with its mark: `✓ Survives any one zone`. */
export function formatShortOutcome({ status, headline, short = headline }: Headline): string {
  return `${statusMarks[status]} ${short}`;
}
