import { type AnswerOutcome, formatOutcome } from '#core/model/results/outcome';
import { html, type Markup } from './markup';

const tones = { ok: 'serves', warning: 'thin', unknown: 'unknown', failed: 'outage' } as const;

/** The headline of an answer in the colour of its status, and the sentence that explains it. */
export function outcomeBox(outcome: AnswerOutcome, sentence: string): Markup {
  return html`<p class="verdict ${tones[outcome.status]}"><b>${formatOutcome(outcome)}</b><br>
${sentence}</p>`;
}
