/** Builds the marks that a simulation's result adds to the lines of its scenario file. */

import { formatIn, type Language, tr } from '../../base/messages/message';
import { formatOutcome, formatShortOutcome, statusMarks } from '../../model/results/outcome';
import type { SimulateResult } from '../../model/results/results';
import { fitMark } from './outcome-lines';

const messages = {
  met: tr('met · got {got}'),
  missed: tr('not met · got {got}'),
  detail: tr('Expected `{text}`, got {got}.'),
};

const states = { ok: 'met', warning: 'filling', unknown: 'filling', failed: 'full' } as const;

export interface ScenarioMark {
  /** The line number, starting at 0. */
  readonly line: number;
  readonly state: (typeof states)[keyof typeof states];
  readonly text: string;
  readonly hover: string;
}

/** Returns marks for the outcome, on `eventsLine`, and for each expectation. On a shared line, an unmet one wins. */
export function scenarioMarks(
  { outcome, expect }: SimulateResult,
  eventsLine: number,
  language: Language,
): ScenarioMark[] {
  const format = formatIn(language);
  const [text, hover] = [formatShortOutcome(outcome), formatOutcome(outcome)];
  const marks = [...expect]
    .sort((a, b) => Number(b.ok) - Number(a.ok))
    .map(({ line, ok, text, got }): ScenarioMark => {
      const status = ok ? 'ok' : 'failed';
      return {
        line,
        state: states[status],
        text: fitMark(`${statusMarks[status]} ${format(ok ? messages.met : messages.missed, { got })}`),
        hover: format(messages.detail, { text, got }),
      };
    });
  const all = [...marks, { line: eventsLine, state: states[outcome.status], text, hover }];
  return [...new Map(all.map((mark) => [mark.line, mark])).values()].sort((a, b) => a.line - b.line);
}
