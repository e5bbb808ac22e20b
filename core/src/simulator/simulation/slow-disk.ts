/** Simulates a slow disk: TiKV's slow score rises and falls, and PD's evict-slow-store reacts. */
import { slowScoreRisesMs } from '../../engines/elections/hang';
import {
  defaultEvictSlowStore,
  firstEvictSlowStore,
  stepEvictSlowStore,
} from '../../engines/placement/schedulers/evict-slow-store';
import type { Node } from '../../model/description/nodes';
import { healthyWriteMs } from './blocked-requests';
import type { Process } from './event-queue';
import { evicting } from './eviction';
import type { Fault } from './faults';
import type { Failure } from './script/script';
import type { Stage } from './stage';

/** A slow score falls back from 100 within this time. Source: tikv/tikv slow_score.rs. */
const slowScoreFallsMs = 300_000;

/** Returns true if the failure makes a write take at least TiKV's `inspect-interval`. */
export function raisesSlowScore({ pd }: Stage, { how }: Failure): boolean {
  return how.kind === 'slowDisk' && how.factor * healthyWriteMs >= pd.cluster.requests.inspectMs;
}

/** Simulates one store's slow disk. PD evicts its leaders only if it is the only slow store. */
export function* slowDisk(stage: Stage, fault: Fault, node: Node, storeIndex: number): Process {
  const { pd, world, faults } = stage;
  const { requests, raftstore } = pd.cluster;
  const isSlow = () => faults.nodesWith((failure) => raisesSlowScore(stage, failure)).has(node);
  const isFast = () => !isSlow();
  const evicted = () => world.now.stores.find(({ evictedAsSlow }) => evictedAsSlow);
  // The simulation of an earlier failure may already have evicted this store. That simulation then also ends the
  // eviction.
  const isTaken = () => world.place(evicted()?.id ?? 0) === storeIndex;
  let state = firstEvictSlowStore;
  // `world.now.nowMs` never advances, so give the scheduler the simulation's time.
  const step = () => stepEvictSlowStore(state, { ...world.now, nowMs: Math.round(stage.nowMs) }).state;
  const isCaptured = () =>
    pd.isWorking &&
    pd.runs('evict-slow-store') &&
    evicted() === undefined &&
    world.place(step().evicted ?? 0) === storeIndex;
  const report = (score: number) => {
    world.change(storeIndex, { slowScore: score });
    if (state.evicted !== null) state = step();
  };

  yield { ...stage.after(slowScoreRisesMs(requests.inspectMs)), until: isFast };
  if (isFast() || isTaken()) return;
  world.change(storeIndex, { slowScore: 100 });
  // PD learns the score from the next heartbeat, on average after half an interval.
  yield stage.after(raftstore.storeHeartbeatMs / 2);
  yield { until: () => isFast() || isTaken() || isCaptured() };
  if (isTaken()) return;
  if (isFast()) return world.change(storeIndex, { slowScore: 1 });
  state = step();
  world.change(storeIndex, { evictedAsSlow: true });
  stage.note('slow', fault.failure, node.id);
  while (state.evicted !== null) {
    report(100);
    while (isSlow()) {
      yield* evicting(stage, storeIndex, { until: isFast });
      yield { until: () => isFast() || world.leadersOn(storeIndex) > 0 };
    }
    yield { ...stage.after(slowScoreFallsMs), until: isSlow };
    if (isSlow()) continue;
    report(1);
    yield { ...stage.after(defaultEvictSlowStore.recoveryMs), until: isSlow };
    if (isFast()) report(1);
  }
  world.change(storeIndex, { evictedAsSlow: false });
  stage.note('fast', fault.failure, node.id);
  pd.reconsiderLeaders();
}
