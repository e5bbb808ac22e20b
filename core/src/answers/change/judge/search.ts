/** Searches for an order of the tasks in which no state on the way has a flaw. */

import { render } from '../../../base/messages/message';
import type { Steps } from '../../../base/steps';
import type { Node } from '../../../model/description/nodes';
import type { Phase, Runbook } from '../runbook';
import { type Flaw, harms } from './flaw';
import type { StateJudge } from './state';

/** Steps that stay together. */
export interface Task {
  readonly name: string;
  readonly run: Phase;
  /** The names of the tasks that it continues. */
  readonly follows?: readonly string[];
  /** The same work in smaller tasks. They cost more restarts, so they are taken only if the whole has no safe place. */
  readonly parts?: readonly Task[];
}

type Obstacle = Pick<Flaw, 'key' | 'harm'>;

interface Blocked {
  readonly task: Task;
  readonly obstacles: readonly Obstacle[];
}

/** Tasks that one round tries after its first dead end. A flaw that no order avoids would else cost all orders. */
const backtracksMost = 32;

/**
 * Writes the tasks, in the given order if that is safe. Where no order is, it splits a task, and then accepts the mildest
 * obstacle. It accepts that for one task only, so the next task must end it.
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

/** Depth first. Returns nothing with all tasks written, or else what blocks each task at the dead end that is nearest to the goal. */
function* searching(
  book: Runbook,
  tasks: readonly Task[],
  judge: StateJudge,
  accepted: ReadonlySet<string>,
): Steps<readonly Blocked[]> {
  // The same tasks leave the same state in any order.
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

/** Of what was written after so many steps and refusals. `isLast`: it ends in the wanted cluster, which needs no judge. */
function obstaclesSince(
  book: Runbook,
  judge: StateJudge,
  steps: number,
  refusals: number,
  isLast: boolean,
): Obstacle[] {
  const refused = book.refusals.slice(refusals);
  // A refused action is not applied, so the states behind it mean nothing.
  if (refused.length > 0)
    return refused.map(({ reason }) => ({ key: render(reason, 'en'), harm: 'refused' }));
  return [
    ...book.states.slice(steps, isLast ? -1 : undefined).flatMap(judge),
    ...(restartsOnlyTidb(book, steps) ? [{ key: 'only TiDB', harm: 'error' } as const] : []),
  ];
}

/** Whether a step from this one on restarts TiDB while there is one, and an end has several. The simulation names the downtime. */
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
