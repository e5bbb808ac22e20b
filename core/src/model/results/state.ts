import type { Unrendered } from '../../base/messages/rendered';
import { overloadOf } from './overload';
import type { FailureResult } from './results';
import { stopsService } from './service';

/**
 * What a failure means for who uses the cluster, from best to worst. `thin`: keeps serving, but is less safe
 * afterwards; `partial`: some Regions are unavailable; `outage`: all are, or PD or TiDB is gone; `loss`: Regions
 * without any copy; `unknown`: it depends on what the files do not say; `overload`: the rest cannot carry the load.
 */
export const failureStates = ['serves', 'thin', 'unknown', 'overload', 'partial', 'outage', 'loss'] as const;

export type FailureState = (typeof failureStates)[number];

export function failureState(failure: Unrendered<FailureResult>): FailureState {
  if (failure.lost > 0) return 'loss';
  if (failure.unavailable >= 1 || stopsService(failure.service)) return 'outage';
  if (failure.unavailable > 0) return 'partial';
  if (overloadOf(failure) !== undefined) return 'overload';
  if (!failure.service.ok || failure.service.pd === 'unknown' || failure.range.high > 0) return 'unknown';
  if (failure.healing.outcome === 'unknown') return 'unknown';
  return failure.heals ? 'serves' : 'thin';
}

/**
 * What becomes of TiKV's missing copies. `back`: PD makes them anew; `together`: it does, and two of a Region can end up on
 * one machine; `unknown`: it depends on what the files do not say; `missing`: not all come back.
 */
export type Recovery = 'not-needed' | 'back' | 'together' | 'unknown' | 'missing';

export function recoveryOf({
  healing: { outcome },
  service: { pd },
}: Pick<Unrendered<FailureResult>, 'healing' | 'service'>): Recovery {
  if (outcome === 'not-needed') return outcome;
  if (pd === 'quorum' && (outcome === 'full' || outcome === 'isolation-lowered')) return 'back';
  if (outcome === 'blocked' || outcome === 'no-quorum') return 'missing';
  return outcome === 'unknown' || pd === 'unknown' ? 'unknown' : 'together';
}
