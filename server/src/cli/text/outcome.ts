import { sanitizeLine } from '#core/base/messages/sanitize';
import { type AnswerOutcome, formatOutcome } from '#core/model/results/outcome';
import type { Style } from '../style';

/** The first line of an answer: its mark and its headline. */
export function outcomeLine(outcome: AnswerOutcome, style: Style): string {
  const paint = { ok: style.good, warning: style.doubtful, failed: style.bad, unknown: style.doubtful }[
    outcome.status
  ];
  return paint(sanitizeLine(formatOutcome(outcome)));
}
