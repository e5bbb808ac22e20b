/**
 * Tracks moves of the hot-region scheduler whose effect is not in the stores' load statistics yet, because they are
 * still running or have just ended. Source: tikv/pd pkg/schedule/schedulers/hot_region.go, calcPendingInfluence.
 */
import { mapped } from '../../../../base/collections/mapped';
import type { Loads } from './dimension';

export interface PendingMove {
  readonly regionId: number;
  readonly fromStore: number;
  readonly toStore: number;
  readonly loads: Loads;
  /** How long the move still counts after its end. PD calls such a move a zombie. */
  readonly zombieMs: number;
  /** Null while the operator runs. */
  readonly end: { readonly atMs: number; readonly isSuccess: boolean } | null;
}

/** Returns the moves that are running or ended less than `zombieMs` ago. Their Regions are not moved again. */
export function unexpiredMoves(pendings: readonly PendingMove[], nowMs: number): readonly PendingMove[] {
  return pendings.filter(({ end, zombieMs }) => end === null || nowMs - end.atMs < zombieMs);
}

/** Marks the pending move of a Region as ended. */
export function withMoveEnded(
  pendings: readonly PendingMove[],
  regionId: number,
  atMs: number,
  isSuccess: boolean,
): readonly PendingMove[] {
  return mapped(pendings, (pending) =>
    pending.regionId === regionId && pending.end === null
      ? { ...pending, end: { atMs, isSuccess } }
      : pending,
  );
}

/** The load that one move adds to a store (1) or takes from it (-1). */
export interface PendingLoadChange {
  readonly loads: Loads;
  readonly sign: 1 | -1;
}

/** Returns the pending load changes of a store. Failed moves are ignored. */
export function pendingChangesOf(
  pendings: readonly PendingMove[],
  storeId: number,
): readonly PendingLoadChange[] {
  const changes: PendingLoadChange[] = [];
  for (const { end, fromStore, toStore, loads } of pendings) {
    if (end?.isSuccess === false) continue;
    if (fromStore === storeId) changes.push({ loads, sign: -1 });
    if (toStore === storeId) changes.push({ loads, sign: 1 });
  }
  return changes;
}
