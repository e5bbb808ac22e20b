/** The first line of every answer. */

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
  /** The same in a few words, for a lens. Absent where the headline has no shorter form. */
  readonly short?: Words;
}

/** One thing that must hold for a tick. */
export interface Condition {
  /** The same in every language: `quorums`, `pd`, `objectives.rto`. */
  readonly what: string;
  readonly status: OutcomeStatus;
  /** The assumed facts that could turn it round, by their key in the plan or by the dump that gives them. */
  readonly rests: readonly string[];
  /** Why it is not `ok`. */
  readonly reason?: Words;
}

/** The `what` of the condition that nothing is offline now. It is listed only where it does not hold. */
export const nowCondition = 'now';

/** The verdict of an answer. Its status is that of the worst condition. `verdict.ts` makes it. */
export interface AnswerOutcome extends Headline {
  readonly conditions: readonly Condition[];
  /** The assumptions that are most likely to turn the verdict round, as a sentence. */
  readonly assumes?: Words;
}

/** An outage that the dumps or other output show: Regions without a quorum, or PD without a majority. */
export interface OutageNowResult {
  /** Share of the Regions without a quorum, 0..1. */
  readonly unavailable: number;
  /** `counted` in a dump of all Regions, `expected` from the placement, or `possible` unless unseen labels prevent it. */
  readonly basis: 'counted' | 'expected' | 'possible';
  readonly isPdLost: boolean;
  /** The ids of the nodes whose return ends it. */
  readonly down: readonly string[];
  readonly sentence: Words;
  /** The recovery, in order. */
  readonly next: readonly NextStep[];
}

/** Returns the mark of nodes that are too few from `month` on. Month 0 is today. */
export function shortageMark(month: number): 'failed' | 'warning' {
  return month === 0 ? 'failed' : 'warning';
}

/** Returns the mark of one condition of an answer. Undefined where it holds, or is not among them. */
export function markOf(
  { outcome }: { readonly outcome: AnswerOutcome },
  what: string,
): OutcomeStatus | undefined {
  return outcome.conditions.find((one) => one.what === what && one.status !== 'ok')?.status;
}

const headlineMost = 80;

/** A Chinese character takes two of a terminal's 100 columns, and the mark before the headline takes two. */
const columnsMost = 98;

/** The headline is the first of the messages that is short enough, else the last one cut. The last one gives the short form. */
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

/** `✓ Survives the loss of any one zone`. */
export function formatOutcome({ status, headline }: Headline): string {
  return `${statusMarks[status]} ${headline}`;
}

/** `✓ Survives any one zone`: the short form where there is one. */
export function formatShortOutcome({ status, headline, short = headline }: Headline): string {
  return `${statusMarks[status]} ${short}`;
}
