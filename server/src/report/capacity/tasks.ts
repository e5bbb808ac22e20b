/** Lists what the tab *Capacity* asks the user to do, beside its options, and what its answer assumes. */

import { message, tr, translate } from '#core/base';
import type { ClusterReport, SizeResult } from '#core/model';
import { asSentence, composeScreen, type Statement, type Summary, sizeSummary } from '#core/present';
import { missingValueTasks } from '../acts/chips';
import { fixButton } from '../findings';
import { actionButton, type View } from '../links';
import { html, type Markup, prose } from '../markup';
import { assumptionsFold } from '../screen/answer';
import { type TodoItem, tasksOf } from '../screen/tasks';

const messages = {
  write: tr('Write this into the file'),
  describe: tr('Describe the queries…'),
  workload: tr('Enter your data and your load, to see how many nodes they need.'),
};

/** The tab's own pictures, cards and tables show these statements. */
const drawnStatements = [
  'saving',
  'option',
  'order-dates',
  'fast-growth',
  'storage',
  's3',
  'hot-data',
  'memory-limits',
  'memory-rows',
  'memory-sizes',
];

/** These statements only qualify the answer, so the tab folds them. */
const foldedStatements = [
  'check-disks',
  'repair-price',
  'unasked-repair',
  'outage-room',
  'waits',
  'durations',
];

/** Returns the summary of `size` without what the tab draws itself. */
export function tabSummary(size: SizeResult, input: ClusterReport['input'] | undefined, view: View): Summary {
  const summary = sizeSummary(size, { language: view.language, ...(input && { input }) });
  return { ...summary, statements: summary.statements.flatMap((one) => forTab(one, view)) };
}

/** Returns a statement as the tab shows it, or nothing. A link to this tab would lead nowhere, so its command goes. */
function forTab(statement: Statement, { hrefOf }: View): Statement[] {
  const { id, step } = statement;
  if (drawnStatements.includes(id)) return [];
  const commands = step?.commands.filter((command) => hrefOf || !command.startsWith('regionwise size')) ?? [];
  const rank = foldedStatements.includes(id) ? 'detail' : statement.rank;
  const text = id === 'state-workload' && !hrefOf ? message(messages.workload) : statement.text;
  // The picture of the memory has this problem as its headline, so the style sheet must know the task.
  const name = id === 'condition' && statement.topic === 'memory' ? 'lacks-memory' : id;
  return [{ ...statement, id: name, rank, text, step: step && { ...step, commands } }];
}

/** Returns the tasks of the files, and the fold of their assumptions. */
export function tasksAndAssumptions(
  size: SizeResult,
  { input, noSpare, file }: ClusterReport,
  view: View,
): { readonly tasks: readonly TodoItem[]; readonly assumptions: Markup | undefined } {
  const { language } = view;
  const { statements, outcome, subject, settled } = tabSummary(size, input, view);
  const only = (...parts: readonly Statement['part'][]): Summary => ({
    outcome,
    subject,
    settled,
    statements: statements.filter(({ part }) => parts.includes(part)),
    sections: () => [],
  });
  const screen = composeScreen(only('reason', 'todo', 'also', 'assumed'), language, 'page');
  const analytics = { kind: 'ask', keys: ['workload.analytics'] } as const;
  const buttons = new Map([
    ['memory-advice', memoryFixButton(file, view)],
    ['order', view.button],
    ['state-analytics', actionButton(analytics, translate(messages.describe, language), view)],
  ]);
  const stepKeys = screen.todo.flatMap(({ step }) => step?.keys ?? []);
  const tasks: TodoItem[] = [
    // An option may take the place of a step, so the steps have no numbers.
    ...tasksOf(screen, view).map((task) => ({
      ...task,
      sign: typeof task.sign === 'number' ? undefined : task.sign,
      button: buttons.get(task.id) ?? task.button,
    })),
    ...(noSpare
      ? [{ id: 'no-spare', sign: 'warning', text: prose(asSentence(noSpare, language)) } as const]
      : []),
    ...(outcome.status === 'unknown' ? missingValueTasks(stepKeys, view) : []),
  ];
  const shown = screen.assumed.filter(({ rank }) => rank === 'vital').map(({ id }) => id);
  const assumed = composeScreen(only('assumed'), language, 'all').assumed.filter(
    ({ id }) => !shown.includes(id),
  );
  const listed = { id: 'assumptions', title: '', items: size.assumptions };
  return { tasks, assumptions: assumptionsFold(assumed, [listed], view) };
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
