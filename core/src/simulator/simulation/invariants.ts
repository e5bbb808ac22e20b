/**
 * Checks the invariants at the end of every simulation. A broken invariant is a bug in Regionwise, so the simulation
 * then gives no answer.
 */
import type { SimulationRun } from './simulation';

/** Returns the names of the violated invariants. */
export function brokenInvariants({ stage }: SimulationRun): string[] {
  const { world } = stage;
  const peerCounts = Array.from(world.alive, () => 0);
  for (const { peers } of world.regions) {
    for (const { storeId } of peers)
      peerCounts[world.storeIndex(storeId)] = (peerCounts[world.storeIndex(storeId)] ?? 0) + 1;
  }
  const invariants = {
    'peers-conserved': peerCounts.every((peers, storeIndex) => peers === world.peersOn(storeIndex)),
    'one-copy-per-store': world.regions.every(
      ({ peers }) => new Set(peers.map(({ storeId }) => storeId)).size === peers.length,
    ),
    'leader-is-up': world.regions.every(({ leader }) => leader === null || world.isUp(leader.storeId)),
    'only-members-hold-copies': stage.script.described.stores.every(
      ({ node }, storeIndex) =>
        stage.members.has(node) || stage.faults.removedByRecovery.has(node) || peerCounts[storeIndex] === 0,
    ),
    'bytes-conserved': stage.writing?.writes.isConserved ?? true,
    'limits-kept': stage.pd.pace.overruns === 0,
    'time-runs-forward': stage.gaps.all.every(({ fromMs, toMs }) => fromMs <= toMs),
  };
  return Object.entries(invariants).flatMap(([name, holds]) => (holds ? [] : [name]));
}
