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
}

const headlineMost = 80;

/** The headline is the first of the messages that is short enough, else the last one cut. */
export function outcomeOf(
  status: OutcomeStatus,
  language: Language,
  ...choices: readonly Message[]
): AnswerOutcome {
  const texts = choices.map((choice) => render(choice, language));
  return {
    status,
    headline:
      texts.find(({ length }) => length <= headlineMost) ?? `${texts.at(-1)?.slice(0, headlineMost - 1)}…`,
  };
}

/** `✓ Survives the loss of any one zone`. */
export function formatOutcome({ status, headline }: AnswerOutcome): string {
  return `${statusMarks[status]} ${headline}`;
}
