import type { Operator } from '../../model/operator';
import { isLeader, peerOnStore } from '../../model/region';
import { createMoveLeader, createMovePeer, createTransferLeader } from '../../operator/build';
import type { BuildResult } from '../../operator/build-result';
import type { LoadDetail } from './load';
import type { HotRegionProblem } from './problem';
import type { HotMove, Solution } from './solution';

/**
 * Returns the operators for a solution of the hot-region scheduler. A solution moves one peer (`main`) from the source
 * store to the target, and may move another (`revert`) the opposite way. The result is empty if an operator cannot be
 * built or a Region is too large to move. PD may split such a Region instead, which is not modelled.
 */
export function operatorsOf(problem: HotRegionProblem, solution: Solution): readonly Operator[] {
  const { source, target, main, revert } = solution;
  const moves = revert === undefined ? [main] : [main, revert];
  const maxSizeMib = problem.view.config.schedule.maxMovableHotPeerSizeMib;
  if (problem.resource === 'write-peer' && moves.some(({ region }) => region.approximateSizeMib > maxSizeMib))
    return [];
  const built = [buildMove(problem, main, source, target)];
  if (revert !== undefined) built.push(buildMove(problem, revert, target, source));
  const operators = built.flatMap((result) => (result.ok ? [result.operator] : []));
  if (operators.length < built.length) return [];
  return operators.map((operator) => ({ ...operator, priority: 'high' as const }));
}

function buildMove(
  { view }: HotRegionProblem,
  { region }: HotMove,
  from: LoadDetail,
  to: LoadDetail,
): BuildResult {
  const request = (description: string) => ({ view, region, description, kinds: ['hot-region'] as const });
  const targetId = to.store.id;
  if (peerOnStore(region, targetId) !== undefined) {
    return createTransferLeader(request('transfer-hot-write-leader'), targetId);
  }
  const oldPeer = peerOnStore(region, from.store.id);
  if (oldPeer === undefined) return { ok: false, error: { code: 'no-peer', storeId: from.store.id } };
  const peer = { id: 0, storeId: targetId, role: oldPeer.role, isWitness: false };
  return isLeader(region, oldPeer)
    ? createMoveLeader(request('move-hot-write-leader'), oldPeer.storeId, peer)
    : createMovePeer(request('move-hot-write-peer'), oldPeer.storeId, peer);
}
