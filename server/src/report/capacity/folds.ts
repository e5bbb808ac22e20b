/** Draws the folds of the tab *Capacity* that explain its answer. An editor asks for the content of one when it is opened. */

import { formatIn, tr } from '#core/base';
import type { PurchasePlan, UseChart } from '#core/model';
import { composeScreen, memoryRowsSection, roomSection, shortageSections } from '#core/present';
import type { View } from '../links';
import { html, type Markup } from '../markup';
import { detailsBody, statementList } from '../screen/answer';
import { collapsedSection, foldContent, reasonBlocks } from '../screen/folds';
import { tableBlock } from '../screen/values';
import { allBars, calculationList } from './budgets';
import { memorySizesBlock } from './memory-sizes';
import { chartTable, chartTitle } from './plan/chart-words';
import { planTable } from './plan/table';
import { tabSummary } from './tasks';

const messages = {
  arithmetic: tr('The arithmetic'),
  roles: tr('Every role'),
  calculation: tr('Calculation'),
  table: tr('The chart as a table'),
  details: tr('Details'),
};

const foldNames = ['arithmetic', 'roles'] as const;
type FoldName = (typeof foldNames)[number];

/** What the folds explain. */
export interface Explained {
  readonly plan: Pick<PurchasePlan, 'size' | 'deployed' | 'remedy'>;
  readonly chart: UseChart | undefined;
  /** The paths and flags that select the cluster on a command line. */
  readonly input?: readonly string[] | undefined;
}

/** Returns both folds. They are empty without `explained`. */
export function explainingFolds(explained: Explained | undefined, view: View): Markup[] {
  return foldNames.map((name) =>
    collapsedSection(
      `${view.id}-${name}`,
      formatIn(view.language)(messages[name]),
      undefined,
      foldPart(name, explained, view),
    ),
  );
}

/** Returns the parts inside the folds. */
export function foldParts(explained: Explained | undefined, view: View): Markup[] {
  return foldNames.map((name) => foldPart(name, explained, view));
}

function foldPart(name: FoldName, explained: Explained | undefined, view: View): Markup {
  const block = name === 'roles' ? rolesBlock : arithmeticBlock;
  // The form asks for one fold at a time, so the folds inside it come filled.
  const draw = () => explained && block(explained, { ...view, folds: undefined });
  return foldContent(name, view, draw, html` id="${view.id}-${name}-content" data-part="plan"`);
}

function rolesBlock({ plan: { size }, input }: Explained, view: View): Markup {
  const { language } = view;
  const summary = tabSummary(size, input, view);
  const table = summary.wholeTable?.() ?? summary.table;
  const machines = size.memoryByProcess
    .slice(0, 1)
    .map((machine) => ({ ...memoryRowsSection(machine, language), items: [] }));
  return html`${table && tableBlock(table, view, 'answer')}${allBars(size.budgetsToday, language)}${reasonBlocks(machines, view)}${memorySizesBlock(size, view)}`;
}

function arithmeticBlock({ plan: { size, deployed, remedy }, chart, input }: Explained, view: View): Markup {
  const { id, language } = view;
  const format = formatIn(language);
  const summary = tabSummary(size, input, view);
  const [screen, rest] = [composeScreen(summary, language, 'page'), composeScreen(summary, language, 'rest')];
  const sections = rest.sections.filter(
    ({ id }) => !drawnSections.includes(id) && (id !== 'explain' || view.hrefOf),
  );
  const fold = (name: 'calculation' | 'table' | 'details', body: Markup | undefined) =>
    body && collapsedSection(`${id}-${name}`, format(messages[name]), undefined, body);
  const table = chart && html`<p>${chartTitle(chart, language)}</p>${planTable(chartTable(chart, language))}`;
  const reasons = [...shortageSections(deployed.needs, language, remedy), ...roomSection(size, language)];
  return html`${reasonBlocks(reasons, view)}${statementList([...screen.why, ...rest.why], 'why', view)}${fold('calculation', calculationList(size, language))}${fold('table', table)}${fold('details', detailsBody(screen, { ...rest, table: undefined, sections }, view))}`;
}

/** The tab's own tables and folds show these sections. */
const drawnSections = ['memory-sizes', 'memory-rows', 'room', 'basis', 'assumptions'];
