/**
 * Tracks the load that the hot-region scheduler's operators will move, or have moved but that the stores' figures do
 * not show yet. Source: tikv/pd pkg/schedule/schedulers/hot_region.go, calcPendingInfluence.
 */
import { mapped } from '../../../../base/collections/mapped';
import type { Loads } from './dimension';

export interface PendingMove {
  readonly regionId: number;
  readonly fromStore: number;
  readonly toStore: number;
  readonly loads: Loads;
  readonly zombieMs: number;
  readonly end: { readonly atMs: number; readonly isSuccess: boolean } | null;
}

/** Returns the moves that are running or ended less than `zombieMs` ago. Their Regions are not moved again. */
export function remembered(pendings: readonly PendingMove[], nowMs: number): readonly PendingMove[] {
  return pendings.filter(({ end, zombieMs }) => end === null || nowMs - end.atMs < zombieMs);
}

/** Marks the pending move of a Region as ended. */
export function withEnd(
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

export interface PendingShare {
  readonly loads: Loads;
  readonly sign: 1 | -1;
}

/** Returns the pending load changes of a store. Failed moves are ignored. */
export function pendingOf(pendings: readonly PendingMove[], storeId: number): readonly PendingShare[] {
  const shares: PendingShare[] = [];
  for (const { end, fromStore, toStore, loads } of pendings) {
    if (end?.isSuccess === false) continue;
    if (fromStore === storeId) shares.push({ loads, sign: -1 });
    if (toStore === storeId) shares.push({ loads, sign: 1 });
  }
  return shares;
}
