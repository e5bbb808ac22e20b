import { sanitizeLine } from '#core/base';
import { formatOutcome, type Headline } from '#core/model';
import type { Style } from '../style';

/** Returns the first line of an answer: its mark and its headline. */
export function outcomeLine(outcome: Headline, style: Style): string {
  return style.status(outcome.status)(sanitizeLine(formatOutcome(outcome)));
}
