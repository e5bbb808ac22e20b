/** Builds the annotations that show a simulation's result at the ends of its scenario file's lines. */

import { formatIn, type Language, tr } from '../../base/messages/message';
import { formatOutcome, formatShortOutcome, statusMarks } from '../../model/results/outcome';
import type { SimulateResult } from '../../model/results/results';
import { shortenToFit } from './outcome-lines';

/** The maximum width of the text after an expectation. */
const maxColumns = 40;

const messages = {
  met: tr('met · got {got}'),
  missed: tr('not met · got {got}'),
  detail: tr('Expected `{text}`, got {got}.'),
};

/** The editor's style for each status. `filling` is the style of a warning, and `full` that of a failure. */
const styleByStatus = { ok: 'met', warning: 'filling', unknown: 'same', failed: 'full' } as const;

export interface ScenarioAnnotation {
  /** The line number, starting at 0. */
  readonly line: number;
  readonly state: (typeof styleByStatus)[keyof typeof styleByStatus];
  readonly text: string;
  readonly hover: string;
}

/**
 * Returns an annotation for the verdict, on the line of the `events` key, and one for each expectation. If several fall
 * on one line, only one is kept: the verdict comes first, then an unmet expectation.
 */
export function scenarioAnnotations(
  { outcome, expect }: SimulateResult,
  eventsLine: number,
  language: Language,
): ScenarioAnnotation[] {
  const format = formatIn(language);
  const [text, hover] = [formatShortOutcome(outcome), formatOutcome(outcome)];
  const expectationAnnotations = [...expect]
    .sort((a, b) => Number(b.ok) - Number(a.ok))
    .map(({ line, ok, text, got }): ScenarioAnnotation => {
      const status = ok ? 'ok' : 'failed';
      return {
        line,
        state: styleByStatus[status],
        text: shortenToFit(
          `${statusMarks[status]} ${format(ok ? messages.met : messages.missed, { got })}`,
          maxColumns,
        ),
        hover: format(messages.detail, { text, got }),
      };
    });
  const annotations = [
    ...expectationAnnotations,
    { line: eventsLine, state: styleByStatus[outcome.status], text, hover },
  ];
  // The last annotation of a line replaces the earlier ones.
  return [...new Map(annotations.map((annotation) => [annotation.line, annotation])).values()].sort(
    (a, b) => a.line - b.line,
  );
}
