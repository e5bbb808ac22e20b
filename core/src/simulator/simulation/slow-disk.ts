/**
 * Simulates a slow disk. TiKV reports a slow score from 1 (healthy) to 100, and PD's evict-slow-store scheduler
 * reacts by evicting the store's leaders.
 */

import { atLeast } from '../../base/facts/versions';
import { slowScoreRisesMs } from '../../engines/elections/hang';
import {
  defaultEvictSlowStore,
  initialEvictSlowStoreState,
  stepEvictSlowStore,
} from '../../engines/placement/schedulers/evict-slow-store';
import type { Node } from '../../model/description/nodes';
import { healthyWriteMs } from './blocked-requests';
import type { SimulatedProcess } from './event-queue';
import { evicting } from './eviction';
import type { Fault } from './faults';
import type { Failure } from './script/script';
import type { Stage } from './stage';

/** A slow score falls back from 100 within this time. Source: tikv/tikv slow_score.rs. */
const slowScoreFallsMs = 300_000;

/** Returns true if the failure makes a write take at least TiKV's `inspect-interval`. */
export function raisesSlowScore({ pd }: Stage, { how }: Failure): boolean {
  return how.kind === 'slowDisk' && how.factor * healthyWriteMs >= pd.described.requests.inspectMs;
}

/**
 * Simulates one store's slow disk. PD evicts its leaders only if it is the only slow store. Each `yield` waits for a
 * delay or an `until` condition, whichever comes first.
 */
export function* slowDisk(stage: Stage, fault: Fault, node: Node, storeIndex: number): SimulatedProcess {
  const { pd, world, faults } = stage;
  const { requests, raftstore } = pd.described;
  const isSlow = () => faults.nodesWith((failure) => raisesSlowScore(stage, failure)).has(node);
  const isFast = () => !isSlow();
  const evictedStore = () => world.now.stores.find(({ evictedAsSlow }) => evictedAsSlow);
  // The process of an earlier failure may already have evicted this store. That process will also end the eviction.
  const isAlreadyEvicted = () => world.storeIndex(evictedStore()?.id ?? 0) === storeIndex;
  const config = {
    ...defaultEvictSlowStore,
    ...(!atLeast(pd.described.version, 'v8.5.3') && { recoveryMs: 600_000 }),
  };
  let state = initialEvictSlowStoreState;
  // The clock of PD's view stands still, so the scheduler is given the simulation's time.
  const nextState = () =>
    stepEvictSlowStore(state, { ...world.now, nowMs: Math.round(stage.nowMs) }, config).state;
  // Returns true if the scheduler's next step would choose this store for eviction.
  const wouldBeEvicted = () =>
    pd.isWorking &&
    pd.runsScheduler('evict-slow-store') &&
    evictedStore() === undefined &&
    world.storeIndex(nextState().evicted ?? 0) === storeIndex;
  const reportScore = (score: number) => {
    world.change(storeIndex, { slowScore: score });
    if (state.evicted !== null) state = nextState();
  };

  yield { ...stage.after(slowScoreRisesMs(requests.inspectMs)), until: isFast };
  if (isFast() || isAlreadyEvicted()) return;
  world.change(storeIndex, { slowScore: 100 });
  // PD learns the score from the next heartbeat, on average after half an interval.
  yield stage.after(raftstore.storeHeartbeatMs / 2);
  yield { until: () => isFast() || isAlreadyEvicted() || wouldBeEvicted() };
  if (isAlreadyEvicted()) return;
  if (isFast()) return world.change(storeIndex, { slowScore: 1 });
  state = nextState();
  world.change(storeIndex, { evictedAsSlow: true });
  stage.note('slow', fault.failure, node.id);
  // The eviction lasts until the score has fallen and has stayed low for the scheduler's recovery time. If the disk
  // becomes slow again before that, the loop starts over.
  while (state.evicted !== null) {
    reportScore(100);
    while (isSlow()) {
      yield* evicting(stage, storeIndex, { until: isFast });
      yield { until: () => isFast() || world.leadersOn(storeIndex) > 0 };
    }
    yield { ...stage.after(slowScoreFallsMs), until: isSlow };
    if (isSlow()) continue;
    reportScore(1);
    yield { ...stage.after(config.recoveryMs), until: isSlow };
    // The recovery time has passed, so this report makes the scheduler release the store.
    if (isFast()) reportScore(1);
  }
  world.change(storeIndex, { evictedAsSlow: false });
  stage.note('fast', fault.failure, node.id);
  pd.reconsiderLeaders();
}
