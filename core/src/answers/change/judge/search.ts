/** Searches for an order of the tasks in which no intermediate state has a flaw. */

import { render } from '../../../base/messages/message';
import type { Steps } from '../../../base/steps';
import type { Node } from '../../../model/description/nodes';
import type { Phase, Runbook } from '../runbook';
import { type Flaw, harms } from './flaw';
import type { StateJudge } from './state';

/** A group of steps that the search keeps together. */
export interface Task {
  readonly name: string;
  readonly run: Phase;
  /** The names of the tasks that must come before this task. */
  readonly follows?: readonly string[];
  /**
   * The same work as smaller tasks. They cost more restarts, so they are used only if the whole task fits nowhere
   * safely.
   */
  readonly parts?: readonly Task[];
}

type Obstacle = Pick<Flaw, 'key' | 'harm'>;

interface Blocked {
  readonly task: Task;
  readonly obstacles: readonly Obstacle[];
}

/** The maximum number of tasks that a round tries after its first dead end. Without it, all orders might be tried. */
const backtracksMost = 32;

/**
 * Writes the steps of the tasks, in the given order if that is safe. If no order is safe, the search first splits a
 * task and then accepts the mildest obstacle. An obstacle is accepted for one task only, so the next task must end
 * it.
 */
export function* writingInOrder(book: Runbook, tasks: readonly Task[], judge: StateJudge): Steps<void> {
  const goBack = book.checkpoint();
  const size = () => book.steps.length + book.refusals.length + book.risks.length;
  const [steps, refusals] = [book.steps.length, book.refusals.length];
  const idle = tasks.filter(({ run }) => {
    const before = size();
    run(book);
    return size() === before;
  });
  let open = tasks.filter((task) => !idle.includes(task));
  const hasChoice = open.length > 1 || open[0]?.parts !== undefined;
  if (!hasChoice || obstaclesSince(book, judge, steps, refusals, true).length === 0) return;
  const accepted = new Set<string>();
  for (;;) {
    goBack();
    const blocked = yield* searching(book, open, judge, accepted);
    const [mildest] = blocked.toSorted((a, b) => harmOf(a) - harmOf(b));
    if (mildest === undefined) break;
    const whole = blocked.find(({ task }) => task.parts !== undefined)?.task;
    if (whole?.parts !== undefined) open = open.toSpliced(open.indexOf(whole), 1, ...whole.parts);
    else for (const { key } of mildest.obstacles) accepted.add(`${mildest.task.name}: ${key}`);
  }
  for (const { run } of idle) run(book);
}

function harmOf({ obstacles }: Blocked): number {
  return Math.max(...obstacles.map(({ harm }) => harms.indexOf(harm)));
}

/**
 * Searches depth first. Returns an empty list once all tasks are written, or else the blocked tasks at the dead end
 * that is closest to the goal.
 */
function* searching(
  book: Runbook,
  tasks: readonly Task[],
  judge: StateJudge,
  accepted: ReadonlySet<string>,
): Steps<readonly Blocked[]> {
  // A set of tasks produces the same state in any order.
  const visited = new Set<string>();
  let deadEnd: { readonly open: number; readonly blocked: readonly Blocked[] } | undefined;
  let backtracks = 0;
  function* descending(open: readonly Task[]): Steps<boolean> {
    if (open.length === 0) return true;
    const goBack = book.checkpoint();
    const [steps, refusals] = [book.steps.length, book.refusals.length];
    const blocked: Blocked[] = [];
    for (const task of open.filter(({ follows }) => open.every(({ name }) => !follows?.includes(name)))) {
      const rest = open.filter((one) => one !== task);
      const left = rest.map(({ name }) => name).join();
      if (visited.has(left)) continue;
      if (deadEnd !== undefined && ++backtracks > backtracksMost) return false;
      task.run(book);
      const obstacles = obstaclesSince(book, judge, steps, refusals, rest.length === 0).filter(
        ({ key }) => !accepted.has(`${task.name}: ${key}`),
      );
      yield;
      if (obstacles.length > 0) blocked.push({ task, obstacles });
      else if (yield* descending(rest)) return true;
      else visited.add(left);
      goBack();
    }
    if (open.length < (deadEnd?.open ?? Number.POSITIVE_INFINITY)) deadEnd = { open: open.length, blocked };
    return false;
  }
  return (yield* descending(tasks)) ? [] : (deadEnd?.blocked ?? []);
}

/**
 * Returns the obstacles added since the runbook had `steps` steps and `refusals` refusals. If `isLast` is true, the
 * final state is the wanted cluster and is not judged.
 */
function obstaclesSince(
  book: Runbook,
  judge: StateJudge,
  steps: number,
  refusals: number,
  isLast: boolean,
): Obstacle[] {
  const refused = book.refusals.slice(refusals);
  // A refused action is not applied, so the later states are meaningless.
  if (refused.length > 0)
    return refused.map(({ reason }) => ({ key: render(reason, 'en'), harm: 'refused' }));
  return [
    ...book.states.slice(steps, isLast ? -1 : undefined).flatMap(judge),
    ...(restartsOnlyTidb(book, steps) ? [{ key: 'only TiDB', harm: 'error' } as const] : []),
  ];
}

/**
 * Returns true if a step at or after `from` restarts the only TiDB server, although the start or the end of the
 * change has several. The simulation reports the downtime.
 */
function restartsOnlyTidb({ steps, sides }: Runbook, from: number): boolean {
  const count = (nodes: readonly Node[]) => nodes.filter(({ role }) => role === 'tidb').length;
  let servers = count(sides.today.description.nodes);
  if (Math.max(servers, count(sides.wanted.description.nodes)) < 2) return false;
  return steps.some(({ operations = [] }, at) =>
    operations.some(({ what, nodes, joins, leaves }) => {
      servers += count(joins) - count(leaves);
      return at >= from && what === 'restart' && count(nodes) > 0 && servers < 2;
    }),
  );
}
