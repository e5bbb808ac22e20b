/** The first line of every answer. */

import { type Language, type Message, render } from '../../base/messages/message';

export type OutcomeStatus = 'ok' | 'warning' | 'failed' | 'unknown';

export const statusMarks: Readonly<Record<OutcomeStatus, string>> = {
  ok: '✓',
  warning: '▲',
  failed: '✕',
  unknown: '?',
};

export interface AnswerOutcome {
  /** Never `ok` where the answer depends on something unknown, or where the files have errors. */
  readonly status: OutcomeStatus;
  /** At most 80 characters. */
  readonly headline: string;
  /** The same in a few words, for a lens. Absent where the headline has no shorter form. */
  readonly short?: string;
}

const headlineMost = 80;

/** The headline is the first of the messages that is short enough, else the last one cut. The last one gives the short form. */
export function outcomeOf(
  status: OutcomeStatus,
  language: Language,
  ...choices: readonly Message[]
): AnswerOutcome {
  const texts = choices.map((choice) => render(choice, language));
  const headline =
    texts.find(({ length }) => length <= headlineMost) ?? `${texts.at(-1)?.slice(0, headlineMost - 1)}…`;
  const last = choices.at(-1);
  if (last?.template.short === undefined) return { status, headline };
  const short = render(shortMessage(last), language);
  // An English short form may begin with the name of a level.
  return {
    status,
    headline,
    short: language === 'en' ? short.replace(/^./, (first) => first.toUpperCase()) : short,
  };
}

function shortMessage({ template, args }: Message): Message {
  const inner = Object.entries(args).map(([hole, value]) => [
    hole,
    typeof value === 'object' ? shortMessage(value) : value,
  ]);
  return { template: template.short ?? template, args: Object.fromEntries(inner) };
}

/** `✓ Survives the loss of any one zone`. */
export function formatOutcome({ status, headline }: AnswerOutcome): string {
  return `${statusMarks[status]} ${headline}`;
}

/** `✓ Survives any one zone`: the short form where there is one. */
export function formatShortOutcome({ status, headline, short = headline }: AnswerOutcome): string {
  return `${statusMarks[status]} ${short}`;
}
