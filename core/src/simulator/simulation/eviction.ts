/** Leaders leave a store, as fast as `leader-schedule-limit` lets them. */
import type { Process, Wait } from './event-queue';
import type { Stage } from './stage';

/** An eviction is played in so many parts, so that a failure or a timeout finds it partly done. */
const parts = 8;

/** Until the store has no leader, or `stop` comes. Returns the played leaders that were moved. */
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
    // No follower can lead: only another change in the cluster helps.
    const seen = periods.length;
    if (more === 0) yield { atMs, until: () => isOver() || periods.length > seen };
  }
  return moved;
}
