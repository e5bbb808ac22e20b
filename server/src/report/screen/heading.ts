/** Draws the headline of an answer with its mark, and the reason below it. */

import { type Headline, type OutcomeStatus, statusMarks } from '#core/model';
import { html, type Markup, prose } from '../markup';

/** Returns the headline as an HTML heading of the given level, and its reason as one paragraph. */
export function verdictHeading({ status, headline }: Headline, reason?: Markup | string, level = 3): Markup {
  const sentences = typeof reason === 'string' ? reason && prose(reason) : reason;
  return html`<h${level} class="verdict">${statusSign(status)} <span>${prose(headline)}</span></h${level}>${sentences && html`<p class="about">${sentences}</p>`}`;
}

export function statusSign(status: OutcomeStatus): Markup {
  return html`<span class="sign ${status}">${statusMarks[status]}</span>`;
}
