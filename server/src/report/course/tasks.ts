/** Draws the things to do about a simulated failure. */

import { tr, translate } from '#core/base';
import type { ClusterReport, SimulateResult } from '#core/model';
import type { Screen, ScreenLine } from '#core/present';
import { commandBlocks } from '../command';
import { mistakeButton } from '../findings';
import type { View } from '../links';
import { html, type Markup } from '../markup';
import { type TodoItem, taskList, tasksOf } from '../screen/tasks';
import { valueMarkup } from '../screen/values';

const tryIt = tr('Try it');

/** What a page shows at once, and what it folds. */
interface Screens {
  readonly screen: Screen;
  readonly rest: Screen;
}

/**
 * Returns the list of tasks, and what is left for the folds. The mistake that causes an outage comes first. A cure that
 * can be tried is always listed, and a remark without a mark moves to *Why*.
 */
export function simulationTasks(
  { screen, rest }: Screens,
  result: SimulateResult,
  cluster: ClusterReport,
  view: View,
): Screens & { readonly tasks: Markup | undefined } {
  const isCure = ({ step }: ScreenLine) => step?.edit !== undefined;
  const isTask = ({ status, rank }: ScreenLine) => status !== undefined || rank === 'vital';
  const cures = rest.todo.filter(isCure);
  // A cure takes the place of the line on replacing the nodes, whose steps are among the details.
  const todo = [...screen.todo.filter(({ id }) => id !== 'replacement' || cures.length === 0), ...cures];
  const tasks = tasksOf({ ...screen, todo, also: screen.also.filter(isTask) }, view).map((task, index) => ({
    ...task,
    ...cureParts(todo[index]?.step, result, view),
  }));
  const why = [
    ...screen.why.filter(({ id }) => id !== 'mistake'),
    ...screen.also.filter((one) => !isTask(one)),
  ];
  return {
    tasks: taskList([...mistakeTasks(result, cluster, view), ...tasks], view),
    screen: { ...screen, why },
    rest: { ...rest, todo: rest.todo.filter((line) => !isCure(line)) },
  };
}

/** Returns the button that simulates the same failure with a step's edit, or else the commands that do so. */
function cureParts(step: ScreenLine['step'], { scenario }: SimulateResult, view: View): Partial<TodoItem> {
  if (step?.edit === undefined) return {};
  // A scenario names its own files, so it cannot run on a proposal.
  if (view.hrefOf !== undefined || scenario !== undefined)
    return { button: undefined, commands: html`${commandBlocks(step.commands, view.language)}` };
  return {
    button: html`<button type="button" class="act" data-try-edit="${step.edit}" data-cluster="${view.cluster}">${translate(tryIt, view.language)}</button>`,
    commands: undefined,
  };
}

function mistakeTasks({ mistake }: SimulateResult, cluster: ClusterReport, view: View): TodoItem[] {
  if (mistake === undefined) return [];
  const text = valueMarkup({ text: mistake.message, source: mistake }, view);
  return [{ id: 'mistake', sign: 'failed', text, button: mistakeButton(mistake, cluster, view) }];
}
