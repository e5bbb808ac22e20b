/** The tab of the capacity: what fills the disks and the memory, the limit that decides, and the nodes to have. */

import { tr, translate } from '#core/base';
import type { Headline, SizeResult } from '#core/model';
import { sizeSummary } from '#core/present';
import type { View } from '../links';
import { html, type Markup } from '../markup';
import { headline, summaryBlock, tableBlock } from '../summary';
import { budgetBars } from './budgets';
import { limitPicture } from './curve';
import { whatIfFrame } from './what-if';

/** These show only beside a what-if. */
const messages = {
  above: tr('As the files are now'),
  below: tr('The rest is as the files are now'),
};

export function capacitySection(size: SizeResult, input: readonly string[], view: View): Markup {
  const { language } = view;
  const { table, ...summary } = sizeSummary(size, { language, input });
  const { main, more, folded } = budgetBars(size, formView(view));
  const below = html`${limitPicture(size, language)}${more}${folded}`;
  const lead = isLive(view)
    ? html`<span class="tag of-files">${translate(messages.above, language)}</span>${whatIfFrame(main, below, formView(view))}<h4 class="of-files">${translate(messages.below, language)}</h4>`
    : html`${main}${below}`;
  const picture = html`${table && tableBlock(table, view, 'answer')}`;
  return html`<div class="capacity">${summaryBlock({ ...summary, figures: [] }, view, picture, lead)}</div>`;
}

/** For a whole cluster that `size` refuses. Other values may still give an answer. */
export function unsizedSection(outcome: Headline, view: View): Markup {
  const frame = isLive(view) ? whatIfFrame(undefined, undefined, formView(view)) : undefined;
  return html`<div class="capacity">${headline(outcome)}${frame}</div>`;
}

/** Only an editor can answer the controls. */
function isLive({ hrefOf }: View): boolean {
  return hrefOf === undefined;
}

function formView(view: View): View {
  return { ...view, id: `${view.id}-what-if` };
}
