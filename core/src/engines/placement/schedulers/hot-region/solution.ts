/** Defines a solution: the move of a hot peer from one store to another, optionally swapped with a second peer. */
import type { Region } from '../../model/region';
import type { Dimension } from './dimension';
import type { HotPeer } from './hot-peer';
import type { LoadDetail } from './load';

export interface HotMove {
  readonly peer: HotPeer;
  readonly region: Region;
}

export interface Solution {
  readonly source: LoadDetail;
  readonly target: LoadDetail;
  readonly main: HotMove;
  /** A move in the opposite direction, which keeps the other dimension from getting worse. */
  readonly revert?: HotMove;
}

/** Returns the net load that moves from the source to the target. It is negative if the reverse move is larger. */
export function movedRate({ main, revert }: Solution, dimension: Dimension): number {
  return main.peer.loads[dimension] - (revert?.peer.loads[dimension] ?? 0);
}

/** Returns the pessimistic loads of the two stores: pending moves are counted so that they argue against this move. */
export function cautiousLoads(
  solution: Solution,
  dimension: Dimension,
): { readonly source: number; readonly target: number } {
  const { source, target } = solution;
  return movedRate(solution, dimension) >= 0
    ? { source: source.low.loads[dimension], target: target.high.loads[dimension] }
    : { source: source.high.loads[dimension], target: target.low.loads[dimension] };
}

export function pendingLoad({ high, low }: LoadDetail, dimension: Dimension): number {
  return high.loads[dimension] - low.loads[dimension];
}
