/** This module draws the *Capacity* tab: the parts that react to the controls, then the next step and the caveats. */

import { tr, translate } from '#core/base';
import { filesHeadline } from '#core/commands';
import type { ClusterReport, Headline, SizeResult } from '#core/model';
import { sizeSummary } from '#core/present';
import { chipRows } from '../acts/chips';
import type { View } from '../links';
import { html, type Markup } from '../markup';
import { fold, nextSteps, sectionFolds, tableBlock, value } from '../summary';
import { capacityFrame } from './what-if';

const messages = {
  caveats: tr('Caveats'),
  files: tr('These are about the files, not about the tried values.'),
};

export function capacitySection(size: SizeResult, { input, noSpare }: ClusterReport, view: View): Markup {
  const { language, button } = view;
  const { table, notes, next, sections } = sizeSummary(size, { language, input });
  const { status } = size.outcome;
  // Show the steps only if there is a problem, and the chips only if the verdict is unknown. Otherwise collapse them.
  const steps = html`${nextSteps(next, view)}${button && html`<p class="acts">${button}</p>`}`;
  const chips = chipRows(view).shown;
  const items = notes.map((note) => html`<li>${value(note, view)}</li>`);
  const caveats = html`<p class="note of-files">${translate(messages.files, language)}</p><ul class="items">${items}</ul>${status === 'unknown' ? undefined : chips}${status === 'ok' ? steps : undefined}${table && tableBlock(table, view)}${sectionFolds(sections, view)}`;
  return html`<div class="capacity">${capacityFrame(filesHeadline({ size, noSpare }, language), size, view)}
${status === 'unknown' ? chips : undefined}${status === 'ok' ? undefined : html`<div class="files-steps">${steps}</div>`}${fold(`${view.id}-caveats`, translate(messages.caveats, language), undefined, caveats)}</div>`;
}

/** Returns the tab for a complete cluster that `size` refuses. The controls remain, because other values may work. */
export function unsizedSection(outcome: Headline, view: View): Markup {
  return html`<div class="capacity">${capacityFrame({ ...outcome, about: '' }, null, view)}</div>`;
}
