/**
 * This module draws the *Capacity* tab: the parts that react to the controls of *What if*, then the next steps and
 * the caveats.
 */

import { punctuation, remembered, tr, translate, withFields } from '#core/base';
import { filesHeadline } from '#core/commands';
import type { ClusterReport, SizeResult } from '#core/model';
import { doubtsOf, queryCostLine, sizeSummary } from '#core/present';
import { chipRows, missingValuesRow } from '../acts/chips';
import type { View } from '../links';
import { html, type Markup } from '../markup';
import { collapsedSection, collapsedSections, nextSteps, tableBlock, valueMarkup } from '../summary';
import { capacityFrame } from './what-if';

const messages = {
  caveats: tr('Caveats'),
  aboutFilesOnly: tr('These are about the files, not about the tried values.'),
};

/** Holds the tab of a result until its other inputs change. */
const drawnOf = remembered((_: SizeResult): { tab?: Markup } => ({}));

/** Returns the tab for a complete cluster. Each simulated failure redraws the page, but not this tab. */
export function capacitySection(
  size: SizeResult,
  { input, noSpare, file, otherFiles }: ClusterReport,
  { down: _, ...view }: View,
): Markup {
  const links = view.hrefOf && [file, ...otherFiles].map(({ path }) => view.hrefOf?.(path));
  const drawn = drawnOf(size, JSON.stringify([input, noSpare, view, links]));
  drawn.tab ??= drawTab(size, { input, noSpare }, view);
  return drawn.tab;
}

function drawTab(
  size: SizeResult,
  {
    input: commandArguments,
    noSpare: noSpareStoreWarning,
  }: { [Key in 'input' | 'noSpare']: ClusterReport[Key] },
  view: View,
): Markup {
  const { language, button } = view;
  const { table, notes, next, sections } = sizeSummary(
    // The tab draws what fills the disks itself, above the remedies.
    withFields(size, { diskContents: undefined }),
    { language, input: commandArguments },
  );
  const { status } = size.outcome;
  // The next steps are visible only if there is a problem, and the chips only if the verdict is unknown. Otherwise
  // they go into the collapsed section of caveats.
  const steps = html`${nextSteps(next, view)}${button && html`<p class="acts">${button}</p>`}`;
  const chips = chipRows(view).shown;
  // A date to buy by may rest on an estimate, so the way to measure it stands beside the verdict.
  const doubt = size.additions.length > 0 ? doubtsOf(size)[0]?.sentence : undefined;
  const { queryCost } = size;
  const leading = [
    ...(queryCost?.doubt ? [{ text: queryCost.doubt }] : []),
    ...notes.filter(({ text, isEssential }) => isEssential || text === doubt),
  ];
  const costNotes = queryCostLine(size, language)
    .map(({ label, text }) => ({ text: label + punctuation(language).colon + text }))
    .filter((line) => !notes.some(({ text }) => text === line.text));
  const noteItems = [...costNotes, ...notes]
    .filter((note) => !leading.includes(note))
    .map((note) => html`<li>${valueMarkup(note, view)}</li>`);
  const caveats = html`<p class="note of-files">${translate(messages.aboutFilesOnly, language)}</p><ul class="items">${noteItems}</ul>${status === 'unknown' ? undefined : chips}${status === 'ok' ? steps : undefined}${table && tableBlock(table, view)}${collapsedSections(
    sections.filter(({ id }) => id !== 'memory-sizes' && id !== 'room'),
    view,
  )}`;
  return html`<div class="capacity">${capacityFrame(filesHeadline({ size, noSpare: noSpareStoreWarning }, language), size, leading, view)}
${status === 'unknown' ? [missingValuesRow(next[0]?.keys ?? [], view), chips] : undefined}${status === 'ok' ? undefined : html`<div class="files-steps">${steps}</div>`}${collapsedSection(`${view.id}-caveats`, translate(messages.caveats, language), undefined, caveats)}</div>`;
}
