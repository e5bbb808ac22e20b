/** Searches for a sequence of the steps of a change in which no intermediate state has a flaw. */

import { message, tr, wordingKey } from '../../../base/messages/message';
import type { Steps } from '../../../base/steps';
import type { ClusterState } from '../../actions/action';
import type { Phase, Runbook, WrittenStep } from '../runbook';
import { type Flaw, harms } from './flaw';
import { untimelyRestarts } from './restarts';
import type { StateJudge } from './state';

/** A group of steps that the search keeps together. `run` writes the steps into the runbook. */
export interface ChangeTask {
  readonly name: string;
  readonly run: Phase;
  /** The names of the tasks that must come before this task. */
  readonly follows?: readonly string[];
  /**
   * The same steps divided into smaller tasks. These cost more restarts, so they are used only if the whole task fits
   * nowhere safely.
   */
  readonly parts?: readonly ChangeTask[];
}

/** Why a task cannot run next: it would cause a flaw, or it is refused. */
type Obstacle = Pick<Flaw, 'key' | 'harm'>;

interface BlockedTask {
  readonly task: ChangeTask;
  readonly obstacles: readonly Obstacle[];
}

/**
 * The maximum number of tasks that one search tries after its first dead end. Without this limit, the search might
 * try every order of the tasks.
 */
const maxBacktracks = 32;

const cachesDecide = tr(
  'Keep this order. If step {n} came earlier, the block caches could take {share} % of a machine’s memory.',
);

/**
 * Writes the steps of the tasks in the given order if that is safe, and otherwise searches for a safe order. A failed
 * search is repeated after one of two concessions:
 * - If a blocked task has parts, the parts replace it.
 * - Otherwise the least harmful blocked task may run despite its obstacles. The same obstacles still block other tasks.
 */
export function* writingInOrder(
  runbook: Runbook,
  tasks: readonly ChangeTask[],
  judge: StateJudge,
): Steps<void> {
  const restoreCheckpoint = runbook.checkpoint();
  const entryCount = () => runbook.steps.length + runbook.refusals.length + runbook.risks.length;
  const [stepCount, refusalCount] = [runbook.steps.length, runbook.refusals.length];
  // As the first attempt, run all tasks in the given order. This also shows which tasks write nothing.
  const emptyTasks = tasks.filter(({ run }) => {
    const before = entryCount();
    run(runbook);
    return entryCount() === before;
  });
  let pending = tasks.filter((task) => !emptyTasks.includes(task));
  const hasChoice = pending.length > 1 || pending[0]?.parts !== undefined;
  if (!hasChoice || obstaclesSince(runbook, judge, stepCount, refusalCount, true).length === 0) return;
  const cacheFlawOf = (state: ClusterState) =>
    judge(state).find(({ key }) => key === 'resources/block-caches');
  const firstCacheFlaw = () => {
    const index = runbook.states.slice(0, -1).findIndex(cacheFlawOf);
    const [step, state] = [runbook.steps[index], runbook.states[index]];
    return step && state && { index, title: titleOf(step), share: cacheFlawOf(state)?.share };
  };
  const avoided = runbook.refusals.length === refusalCount ? firstCacheFlaw() : undefined;
  // The accepted obstacles, each as `task name: obstacle key`.
  const accepted = new Set<string>();
  for (;;) {
    restoreCheckpoint();
    const blocked = yield* searching(runbook, pending, judge, accepted);
    const [mildest] = blocked.toSorted((a, b) => worstHarmRank(a) - worstHarmRank(b));
    if (mildest === undefined) break;
    const splittable = blocked.find(({ task }) => task.parts !== undefined)?.task;
    if (splittable?.parts !== undefined)
      pending = pending.toSpliced(pending.indexOf(splittable), 1, ...splittable.parts);
    else for (const { key } of mildest.obstacles) accepted.add(`${mildest.task.name}: ${key}`);
  }
  for (const { run } of emptyTasks) run(runbook);
  if (avoided?.share === undefined || runbook.refusals.length > refusalCount || firstCacheFlaw()) return;
  const index = runbook.steps.findIndex((step) => titleOf(step) === avoided.title);
  if (index > avoided.index)
    runbook.orderReason = message(cachesDecide, { n: index + 1, share: avoided.share });
}

function titleOf({ kind, args }: WrittenStep): string {
  return wordingKey(message(kind.title, args));
}

function worstHarmRank({ obstacles }: BlockedTask): number {
  return Math.max(...obstacles.map(({ harm }) => harms.indexOf(harm)));
}

/**
 * Searches depth first. Returns an empty list once all tasks are written, or else the blocked tasks at the dead end
 * that is closest to the goal.
 */
function* searching(
  runbook: Runbook,
  tasks: readonly ChangeTask[],
  judge: StateJudge,
  accepted: ReadonlySet<string>,
): Steps<readonly BlockedTask[]> {
  // The sets of remaining tasks that have led to a dead end. The finished tasks produce the same state in any order,
  // so no set is tried twice.
  const failedSets = new Set<string>();
  let deadEnd: { readonly pendingCount: number; readonly blocked: readonly BlockedTask[] } | undefined;
  let backtracks = 0;
  /** Writes the pending tasks in some order without obstacles. Returns false if it finds no such order. */
  function* writingRest(pending: readonly ChangeTask[]): Steps<boolean> {
    if (pending.length === 0) return true;
    const restoreCheckpoint = runbook.checkpoint();
    const [stepCount, refusalCount] = [runbook.steps.length, runbook.refusals.length];
    const blocked: BlockedTask[] = [];
    const ready = pending.filter(({ follows }) => pending.every(({ name }) => !follows?.includes(name)));
    for (const task of ready) {
      const rest = pending.filter((other) => other !== task);
      const restKey = rest.map(({ name }) => name).join();
      if (failedSets.has(restKey)) continue;
      if (deadEnd !== undefined && ++backtracks > maxBacktracks) return false;
      task.run(runbook);
      const obstacles = obstaclesSince(runbook, judge, stepCount, refusalCount, rest.length === 0).filter(
        ({ key }) => !accepted.has(`${task.name}: ${key}`),
      );
      yield;
      if (obstacles.length > 0) blocked.push({ task, obstacles });
      else if (yield* writingRest(rest)) return true;
      else failedSets.add(restKey);
      restoreCheckpoint();
    }
    if (pending.length < (deadEnd?.pendingCount ?? Number.POSITIVE_INFINITY))
      deadEnd = { pendingCount: pending.length, blocked };
    return false;
  }
  return (yield* writingRest(tasks)) ? [] : (deadEnd?.blocked ?? []);
}

/**
 * Returns the obstacles added since the runbook had `stepCount` steps and `refusalCount` refusals. If `isLast` is
 * true, the final state is the wanted cluster and is not judged.
 */
function obstaclesSince(
  runbook: Runbook,
  judge: StateJudge,
  stepCount: number,
  refusalCount: number,
  isLast: boolean,
): Obstacle[] {
  const refused = runbook.refusals.slice(refusalCount);
  // A refused action is not applied, so the later states are meaningless.
  if (refused.length > 0) return refused.map(({ reason }) => ({ key: wordingKey(reason), harm: 'refused' }));
  return [
    ...runbook.states.slice(stepCount, isLast ? -1 : undefined).flatMap(judge),
    ...untimelyRestarts(runbook, stepCount).map(
      (role): Obstacle => ({ key: `restart ${role}`, harm: 'error' }),
    ),
  ];
}
