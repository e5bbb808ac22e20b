/** Simulates the eviction of a store's leaders, as fast as `leader-schedule-limit` allows. */
import type { SimulatedProcess, SimulatedWait } from './event-queue';
import type { Stage } from './stage';

/** An eviction runs in this many batches, so that a failure or a timeout can interrupt it partway. */
const batchCount = 8;

/** Evicts leaders until the store has none or `stop` occurs. Returns the number of simulated leaders that moved. */
export function* evicting(
  stage: Stage,
  storeIndex: number,
  stop: SimulatedWait = {},
): SimulatedProcess<number> {
  const { pd, world, periods } = stage;
  const { atMs = Number.POSITIVE_INFINITY, until = () => false } = stop;
  const batchSize = Math.ceil(world.leadersOn(storeIndex) / batchCount);
  const isOver = () => world.leadersOn(storeIndex) === 0 || stage.nowMs >= atMs || until();
  const canMove = () => pd.isWorking && Number.isFinite(pd.leaderMoveMs);
  let moved = 0;
  while (!isOver()) {
    yield { atMs, until: () => isOver() || canMove() };
    if (isOver()) break;
    // Wait for the time that one batch takes, and then move as many leaders as fit into the time that has passed.
    const fromMs = stage.nowMs;
    yield { atMs: Math.min(atMs, fromMs + Math.ceil(batchSize * pd.leaderMoveMs)), until };
    if (!canMove()) continue;
    const evicted = pd.evict(storeIndex, Math.max(1, Math.round((stage.nowMs - fromMs) / pd.leaderMoveMs)));
    moved += evicted;
    if (evicted > 0 && stage.faults.active.length > 0) stage.update();
    // If no leader moved, no follower can take over. Wait for the next change in the cluster, which starts a new
    // period.
    const periodCount = periods.length;
    if (evicted === 0) yield { atMs, until: () => isOver() || periods.length > periodCount };
  }
  return moved;
}
