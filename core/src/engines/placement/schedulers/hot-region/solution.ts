/**
 * Defines a "solution" of PD's hot-region scheduler: the move of a hot peer from one store to another, optionally
 * swapped with a second peer.
 */
import type { Region } from '../../model/region';
import type { HotDimension } from './dimension';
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
  /**
   * A move in the opposite direction. Load is balanced in two dimensions, such as bytes and keys, and this move
   * undoes the harm that `main` does in one of them.
   */
  readonly revert?: HotMove;
}

/** Returns the net load that moves from the source to the target. It is negative if the reverse move is larger. */
export function movedRate({ main, revert }: Solution, dimension: HotDimension): number {
  return main.peer.loads[dimension] - (revert?.peer.loads[dimension] ?? 0);
}

/**
 * Returns the loads that make this move look least useful. Each store has two loads: the current one, and the one after
 * its pending moves. Uses the lower (`low`) for the store that sheds load, and the higher (`high`) for the store that
 * gains it.
 */
export function cautiousLoads(
  solution: Solution,
  dimension: HotDimension,
): { readonly source: number; readonly target: number } {
  const { source, target } = solution;
  return movedRate(solution, dimension) >= 0
    ? { source: source.low.loads[dimension], target: target.high.loads[dimension] }
    : { source: source.high.loads[dimension], target: target.low.loads[dimension] };
}

/** Returns by how much the pending moves will change a store's load, in either direction. */
export function pendingLoad({ high, low }: LoadDetail, dimension: HotDimension): number {
  return high.loads[dimension] - low.loads[dimension];
}
