import type { Operator } from '../../model/operator';
import { isLeader, peerOnStore } from '../../model/region';
import { createMoveLeader, createMovePeer, createTransferLeader } from '../../operator/build';
import type { BuildResult } from '../../operator/build-result';
import type { LoadDetail } from './load';
import type { Problem } from './problem';
import type { HotMove, Solution } from './solution';

/**
 * Returns a solution's operators, or none if one cannot be built or a Region is too large. Bucket splits are not
 * modelled.
 */
export function operatorsOf(problem: Problem, solution: Solution): readonly Operator[] {
  const { source, target, main, revert } = solution;
  const moves = revert === undefined ? [main] : [main, revert];
  const most = problem.view.config.schedule.maxMovableHotPeerSizeMib;
  if (problem.resource === 'write-peer' && moves.some(({ region }) => region.approximateSizeMib > most))
    return [];
  const built = [move(problem, main, source, target)];
  if (revert !== undefined) built.push(move(problem, revert, target, source));
  const operators = built.flatMap((result) => (result.ok ? [result.operator] : []));
  if (operators.length < built.length) return [];
  return operators.map((operator) => ({ ...operator, priority: 'high' as const }));
}

function move({ view }: Problem, { region }: HotMove, from: LoadDetail, to: LoadDetail): BuildResult {
  const order = (description: string) => ({ view, region, description, kinds: ['hot-region'] as const });
  const target = to.store.id;
  if (peerOnStore(region, target) !== undefined) {
    return createTransferLeader(order('transfer-hot-write-leader'), target);
  }
  const old = peerOnStore(region, from.store.id);
  if (old === undefined) return { ok: false, error: { code: 'no-peer', storeId: from.store.id } };
  const peer = { id: 0, storeId: target, role: old.role, isWitness: false };
  return isLeader(region, old)
    ? createMoveLeader(order('move-hot-write-leader'), old.storeId, peer)
    : createMovePeer(order('move-hot-write-peer'), old.storeId, peer);
}
