/** Draws the first screen of several clusters, in which each row and each action leads to a cluster's report. */

import { tr, translate } from '#core/base';
import type { ClusterRow, OverviewResult } from '#core/model';
import {
  allClustersSummary,
  asSentence,
  type Cell,
  composeScreen,
  type Screen,
  type ScreenLine,
  type Summary,
  type Table,
  toValue,
} from '#core/present';
import type { ReportTab } from '../../protocol/requests';
import { tabNames } from '../cluster';
import type { View } from '../links';
import { html, type Markup, prose } from '../markup';
import { screenHeading, statementList } from '../screen/answer';
import { figureRow } from '../screen/figures';
import { firstScreen } from '../screen/first-screen';
import { collapsedSection, collapsedSections } from '../screen/folds';
import { stepTasks, type TodoItem, taskList } from '../screen/tasks';
import { tableBlock } from '../screen/values';

export const allClustersTitle = tr('All clusters');

/** A link leads to a tab, or to the fold with the findings. */
type Target = ReportTab | 'findings';

const targetNames = { ...tabNames, findings: tr('Findings') };

/** Returns a link to a tab of a cluster's report, or undefined if the cluster has no report. */
export type ClusterLink = (
  row: ClusterRow,
  tab: Target,
  label: string,
  cssClass: string,
) => Markup | undefined;

/** The tab that has more on an action, by the id of the action. */
const tabOfAction: Readonly<Record<string, Target>> = {
  findings: 'findings',
  failures: 'failures',
  capacity: 'capacity',
  order: 'capacity',
  workload: 'capacity',
};

/** Returns the section of a page that has all clusters. `subject` says where they were found. */
export function allClustersSection(
  body: Markup,
  subject: string | undefined,
  view: View,
  isOpen = true,
): Markup {
  return html`<section class="cluster${isOpen ? ' open' : ''}" id="clusters">
<header><h2>${translate(allClustersTitle, view.language)}</h2>${subject ? html`<b>${subject}</b>` : undefined}</header>
${body}</section>`;
}

/** Returns the headline, the large figures, the table, the actions and the folds. */
export function allClustersScreen(result: OverviewResult, linkTo: ClusterLink, view: View): Markup {
  const { language } = view;
  const summary = withoutSources(allClustersSummary(result, { language }));
  const [page, all] = [composeScreen(summary, language, 'page'), composeScreen(summary, language, 'all')];
  const nameOf = (index: number) => {
    const row = result.clusters[index];
    return row && (linkTo(row, 'overview', row.label, 'cluster-name') ?? html`${row.label}`);
  };
  const tasks = stepTasks(all.todo, view).map(
    (task, index): TodoItem => ({
      ...task,
      ...linkedTask(all.todo[index], result, linkTo, view),
      canWait: true,
    }),
  );
  return firstScreen({
    heading: screenHeading(page, view),
    figures: figureRow(page.keyFigures, view),
    picture: all.table && html`<div class="clusters">${tableBlock(all.table, view, 'answer', nameOf)}</div>`,
    tasks: taskList(tasks, view),
    folds: [...collapsedSections(all.sections, view), ...statementFolds(all, view)],
  });
}

/** Replaces the command of an action by a link to the tab with that command's answer. */
function linkedTask(
  line: ScreenLine | undefined,
  { clusters }: OverviewResult,
  linkTo: ClusterLink,
  { language }: View,
): Partial<TodoItem> | undefined {
  const row = clusters.find(({ name }) => line?.topic === `step:${line?.id}-${name}`);
  if (line === undefined || row === undefined) return undefined;
  const tab = tabOfAction[line.id] ?? 'overview';
  const button = linkTo(row, tab, `${translate(targetNames[tab], language)} ›`, 'act');
  // The colon announces the command.
  const text = prose(asSentence(line.text.replace(/[:：]$/, ''), language));
  return button && { text, button, commands: undefined };
}

function statementFolds(screen: Screen, view: View): (Markup | undefined)[] {
  return screen.titled.map(({ part, title }) => {
    const list = part === 'todo' ? undefined : statementList(screen[part], part, view);
    return list && collapsedSection(`${view.id}-${part}`, title, screen[part].length, list);
  });
}

/** Leaves out the links to the first lines of the files, because the page links to the reports instead. */
function withoutSources(summary: Summary): Summary {
  const plainCell = (cell: Cell) => ({ ...toValue(cell), source: undefined });
  const plainTable = (table: Table | undefined) =>
    table && { ...table, rows: table.rows.map((row) => row.map(plainCell)) };
  return {
    ...summary,
    statements: summary.statements.map((one) => ({ ...one, source: undefined })),
    sections: () => summary.sections().map((one) => ({ ...one, table: plainTable(one.table) })),
  };
}
