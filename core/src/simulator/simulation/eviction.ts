/** Simulates the eviction of a store's leaders, as fast as `leader-schedule-limit` allows. */
import type { Process, Wait } from './event-queue';
import type { Stage } from './stage';

/** The number of batches in an eviction, so that a failure or a timeout can interrupt it partway. */
const parts = 8;

/** Evicts leaders until the store has none or `stop` occurs. Returns the number of simulated leaders that moved. */
export function* evicting(stage: Stage, storeIndex: number, stop: Wait = {}): Process<number> {
  const { pd, world, periods } = stage;
  const { atMs = Number.POSITIVE_INFINITY, until = () => false } = stop;
  const batch = Math.ceil(world.leadersOn(storeIndex) / parts);
  const isOver = () => world.leadersOn(storeIndex) === 0 || stage.nowMs >= atMs || until();
  const canMove = () => pd.isWorking && Number.isFinite(pd.leaderMs);
  let moved = 0;
  while (!isOver()) {
    yield { atMs, until: () => isOver() || canMove() };
    if (isOver()) break;
    const fromMs = stage.nowMs;
    yield { atMs: Math.min(atMs, fromMs + Math.ceil(batch * pd.leaderMs)), until };
    if (!canMove()) continue;
    const more = pd.evict(storeIndex, Math.max(1, Math.round((stage.nowMs - fromMs) / pd.leaderMs)));
    moved += more;
    if (more > 0 && stage.faults.lasting.length > 0) stage.update();
    // If no follower can lead, wait for another change in the cluster.
    const seen = periods.length;
    if (more === 0) yield { atMs, until: () => isOver() || periods.length > seen };
  }
  return moved;
}
