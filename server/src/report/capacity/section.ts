/**
 * This module draws the *Capacity* tab: the parts that react to the controls of *What if*, then the next steps and
 * the caveats.
 */

import { punctuation, remembered, tr, translate, withFields } from '#core/base';
import { filesHeadline } from '#core/commands';
import type { ClusterReport, SizeResult } from '#core/model';
import { doubtsOf, guessSentences, headroomLine, queryCostLine, sizeSummary } from '#core/present';
import { chipRows, missingValuesRow } from '../acts/chips';
import { fixButton } from '../findings';
import type { View } from '../links';
import { html, type Markup, prose } from '../markup';
import { collapsedSection, collapsedSections, nextSteps, tableBlock, valueMarkup } from '../summary';
import { capacityFrame } from './what-if';

const messages = {
  write: tr('Write this into the file'),
  caveats: tr('Caveats'),
  aboutFilesOnly: tr('These are about the files, not about the tried values.'),
};

/** Holds the tab of a result until its other inputs change. */
const drawnOf = remembered((_: SizeResult): { tab?: Markup } => ({}));

/** Returns the tab for a complete cluster. Each simulated failure redraws the page, but not this tab. */
export function capacitySection(
  size: SizeResult,
  { input, noSpare, file, otherFiles, purchasePlan }: ClusterReport,
  { down: _, ...view }: View,
): Markup {
  const links = view.hrefOf && [file, ...otherFiles].map(({ path }) => view.hrefOf?.(path));
  const drawn = drawnOf(size, JSON.stringify([input, noSpare, view, links]));
  drawn.tab ??= drawTab(size, { input, noSpare, purchasePlan }, view, memoryFixButton(file, view));
  return drawn.tab;
}

const memoryCodes = /^resources\/(?:block-caches|cache-beyond-limit|memory-on-machine)$|^k8s\/block-cache$/;

/** Returns the button for the quick fix that divides the memory, if a finding has it. */
function memoryFixButton({ path, findings }: ClusterReport['file'], view: View): Markup | undefined {
  const finding = findings.find(({ code, fixes }) => memoryCodes.test(code) && fixes.length > 0);
  const [fix] = finding?.fixes ?? [];
  return (
    finding && fix && fixButton(path, finding, fix, view, html`${translate(messages.write, view.language)}`)
  );
}

function drawTab(
  size: SizeResult,
  {
    input: commandArguments,
    noSpare,
    purchasePlan,
  }: { [Key in 'input' | 'noSpare' | 'purchasePlan']: ClusterReport[Key] },
  view: View,
  memoryFix: Markup | undefined,
): Markup {
  const { language, button } = view;
  const { table, notes, next, sections } = sizeSummary(
    // The tab draws what fills the disks itself, in a fold.
    withFields(size, { diskContents: undefined }),
    { language, input: commandArguments },
  );
  const { status } = size.outcome;
  // The next steps are visible only if there is a problem. Otherwise they go into the collapsed section of caveats.
  // A link to this tab would lead nowhere.
  const ownSteps = next.map((step) => ({
    ...step,
    commands: step.commands.filter((command) => view.hrefOf || !command.startsWith('regionwise size')),
  }));
  const steps = html`${nextSteps(ownSteps, view)}${button && html`<p class="acts">${button}</p>`}`;
  // A date to buy by may rest on an estimate, so the way to measure it stays in view.
  const doubt = size.additions.length > 0 ? doubtsOf(size)[0]?.sentence : undefined;
  const guess = guessSentences(size, language);
  const repairNotes = [size.repairPrice, size.unaskedRepair];
  const leading = [
    ...(guess ? [{ text: guess }] : []),
    // What a repair across zones costs matters during a failure, and changes no order.
    ...notes.filter(
      ({ text, isEssential }) => (isEssential && !repairNotes.includes(text)) || text === doubt,
    ),
  ];
  const figureNotes = [...queryCostLine(size, language), ...headroomLine(size, language)]
    .map(({ label, text }) => ({ text: label + punctuation(language).colon + text }))
    .filter((line) => !notes.some(({ text }) => text === line.text));
  const noteItems = [...figureNotes, ...notes]
    .filter((note) => !leading.includes(note))
    .map((note) => html`<li>${valueMarkup(note, view)}</li>`);
  const caveats = html`<p class="note of-files">${translate(messages.aboutFilesOnly, language)}</p><ul class="items">${noteItems}</ul>${status === 'ok' ? steps : undefined}${table && tableBlock(table, view)}${collapsedSections(
    sections.filter(({ id }) => id !== 'memory-sizes' && id !== 'memory-rows' && id !== 'room'),
    view,
  )}`;
  // The count in a doubt is that of the plan file's horizon, so another period hides it.
  const leadingNotes = leading.map(
    ({ text }) => html`<p class="note of-today${text === doubt ? ' own-period' : ''}">${prose(text)}</p>`,
  );
  const missing = status === 'unknown' ? missingValuesRow(next[0]?.keys ?? [], view) : undefined;
  const basis = html`${missing}${chipRows(view).shown}${leadingNotes}${status === 'ok' ? undefined : html`<div class="files-steps">${steps}</div>`}`;
  const content = {
    verdict: filesHeadline({ size, noSpare }, language),
    basis,
    plan: purchasePlan,
    memoryFix,
  };
  return html`<div class="capacity">${capacityFrame(size, content, view)}${collapsedSection(`${view.id}-caveats`, translate(messages.caveats, language), undefined, caveats)}</div>`;
}
