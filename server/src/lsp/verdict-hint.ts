import { type OutcomeStatus, width } from '#core/model';
import { inlineMarkdown } from '#core/present';
import type { OutcomeLine } from '../protocol/requests';

const stateByStatus = { ok: 'met', warning: 'filling', failed: 'full', unknown: 'same' } as const;

/** The hint looks among so many lines for one that leaves it room beside the report. */
const [maxLines, maxColumns] = [8, 32];

/** Returns a verdict as a hint at the top of a file, because its lens cannot have a colour. */
export function verdictHint(
  fileText: string,
  status: OutcomeStatus,
  text: string,
  headline: string,
): OutcomeLine {
  const line = fileText
    .split('\n', maxLines)
    .findIndex((one) => one.trim() !== '' && width(one) <= maxColumns);
  return { line: Math.max(0, line), text, hover: inlineMarkdown(headline), state: stateByStatus[status] };
}
