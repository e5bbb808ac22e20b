/** Draws the headline and the large figures of a comparison, for the tab *Design* and for the saved page. */

import { formatIn, punctuation, render, tr } from '#core/base';
import type { ComparedOption, CompareResult } from '#core/model';
import { compareKeyFigures, compareReason, survivalHeadline, wordedFigure } from '#core/present';
import type { View } from '../links';
import { html, type Markup } from '../markup';
import { figureRow } from '../screen/figures';
import { verdictHeading } from '../screen/heading';
import { withEditsInWords } from './edit-words';

const messages = {
  start: tr('Reshape the cluster here. No file changes until you apply the proposal.'),
};

/** Returns the verdict on the last option, with its reason. */
export function optionHeading(result: CompareResult, { language }: View, level?: number): Markup {
  if (result.options.some(({ isPending }) => isPending)) return pendingHeading(result);
  const reason = compareReason(result).map((text) => withEditsInWords(text, language));
  return verdictHeading(result.outcome, reason.join(punctuation(language).sentence), level);
}

/** Returns what today's layout survives. The tab shows it while there is no proposal. */
export function todaysHeading(result: CompareResult, today: ComparedOption, { language }: View): Markup {
  if (today.isPending) return pendingHeading(result);
  const own = survivalHeadline(today);
  const headline = own ? { status: own.status, headline: render(own.headline, language) } : today.outcome;
  return verdictHeading(headline, formatIn(language)(messages.start));
}

function pendingHeading({ outcome }: CompareResult): Markup {
  return html`<h3 class="verdict pending">${outcome.headline}</h3>`;
}

/** Returns the figures of `option`, each with today's as its note. */
export function optionFigures(today: ComparedOption, option: ComparedOption, view: View): Markup | undefined {
  return figureRow(
    compareKeyFigures(today, option).map((figure) => wordedFigure(figure, view.language)),
    view,
  );
}
