/**
 * This module draws the *Capacity* tab: the parts that react to the controls of *What if*, then the next steps and
 * the caveats.
 */

import { remembered, tr, translate, withFields } from '#core/base';
import { filesHeadline } from '#core/commands';
import type { ClusterReport, SizeResult } from '#core/model';
import { composeScreen, type Statement, sizeSummary } from '#core/present';
import { chipRows, missingValuesRow } from '../acts/chips';
import { fixButton } from '../findings';
import type { View } from '../links';
import { html, type Markup, prose } from '../markup';
import { answerFolds } from '../screen/answer';
import { collapsedSection } from '../screen/folds';
import { stepTasks, taskList } from '../screen/tasks';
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
  const whole = sizeSummary(
    // The tab draws what fills the disks itself, in a fold.
    withFields(size, { diskContents: undefined }),
    { language, input: commandArguments },
  );
  const summary = { ...whole, statements: whole.statements.flatMap((one) => forTab(one, view)) };
  const screen = composeScreen(summary, language, 'page');
  const rest = composeScreen(summary, language, 'rest');
  const { status } = size.outcome;
  // The actions are visible only if there is a problem. Otherwise they go into the fold.
  const steps = html`${taskList(stepTasks(screen.todo, view), view)}${button && html`<p class="acts">${button}</p>`}`;
  const folded = html`<p class="note of-files">${translate(messages.aboutFilesOnly, language)}</p>${status === 'ok' ? steps : undefined}${answerFolds(screen, { ...rest, sections: rest.sections.filter(({ id }) => !drawnSections.includes(id)) }, view)}`;
  // The count in an estimate is that of the plan file's horizon, so another period hides it.
  const notes = [...screen.reason, ...screen.also, ...screen.assumed].map(
    ({ id, text }) =>
      html`<p class="note of-today${id === 'estimate' ? ' own-period' : ''}">${prose(text)}</p>`,
  );
  const missing = status === 'unknown' ? missingValuesRow(screen.todo[0]?.step?.keys ?? [], view) : undefined;
  const basis = html`${missing}${chipRows(view).shown}${notes}${status === 'ok' ? undefined : html`<div class="files-steps">${steps}</div>`}`;
  const content = {
    verdict: filesHeadline({ size, noSpare }, language),
    basis,
    plan: purchasePlan,
    memoryFix,
  };
  return html`<div class="capacity">${capacityFrame(size, content, view)}${collapsedSection(`${view.id}-caveats`, translate(messages.caveats, language), undefined, folded)}</div>`;
}

/** The statements and the sections that the tab's own charts, options and tables show. */
const drawnStatements = [
  'shortage',
  'late',
  'no-remedy',
  'saving',
  'option',
  'order-dates',
  'fast-growth',
  'storage',
  's3',
  'hot-data',
  'memory-limits',
  'memory-rows',
  'memory-advice',
  'memory-sizes',
  'expected',
  'later-order',
];
const drawnSections = ['memory-sizes', 'memory-rows', 'room', 'basis'];

/** These statements qualify the answer, as the chips do, so the tab folds them. */
const foldedStatements = [
  'assumes',
  'query-cost',
  'headroom',
  'no-workload',
  'repair-price',
  'unasked-repair',
  'outage-room',
  'waits',
  'durations',
  'cost',
  'limit',
];

/** Returns a statement as the tab shows it, or nothing. A link to this tab would lead nowhere, so its command goes. */
function forTab(statement: Statement, { hrefOf }: View): Statement[] {
  const { id, step } = statement;
  if (drawnStatements.includes(id)) return [];
  const commands = step?.commands.filter((command) => hrefOf || !command.startsWith('regionwise size')) ?? [];
  const rank = foldedStatements.includes(id) ? 'detail' : statement.rank;
  return [{ ...statement, rank, step: step && { ...step, commands } }];
}
