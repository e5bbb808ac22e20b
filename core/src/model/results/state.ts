/**
 * Condenses the result of one failure to two values for display: the state of the service, and the recovery of the
 * copies.
 */

import type { Unrendered } from '../../base/messages/rendered';
import { printShare } from '../../base/units/print';
import type { BreachCause, BreachResult } from './breach-result';
import type { FailureEffect, FailureResult } from './results';
import { stopsService } from './service';

/**
 * Returns the worst breach that affects the service. `breaches` are sorted worst first. Breaches about the repair of
 * copies are skipped, because they are shown separately.
 */
export function serviceBreach<AnyBreach extends Unrendered<BreachResult>>({
  breaches,
}: {
  readonly breaches: readonly AnyBreach[];
}): AnyBreach | undefined {
  return breaches.find(({ what }) => what !== 'repair');
}

/**
 * The states of the service after a failure, from best to worst. The first three are marks. The last four refine the
 * mark `failed`. `overload`: the remaining nodes or links cannot carry the load. `partial`: some requests fail. `outage`: all
 * requests fail. `loss`: some Regions have no copy left.
 */
export const failureStates = ['ok', 'warning', 'unknown', 'overload', 'partial', 'outage', 'loss'] as const;

export type FailureState = (typeof failureStates)[number];

/** Returns true if a failure with this cause only slows the service down. */
export function isOverloadCause(cause: BreachCause | undefined): boolean {
  return cause === 'overload' || cause === 'busy-link';
}

export function failureState(failure: Omit<Unrendered<FailureEffect>, 'count' | 'domains'>): FailureState {
  const { status = 'ok', cause } = serviceBreach(failure) ?? {};
  if (status !== 'failed') return status;
  if (cause === 'data-lost') return 'loss';
  if (isOverloadCause(cause)) return 'overload';
  return failure.unavailable >= 1 || stopsService(failure.service) ? 'outage' : 'partial';
}

/** Returns true if a text must give both fractions of the Regions: those without a quorum, and those without a replica. */
export function stopsMoreThanIsLost(offline: number, lost: number): boolean {
  return lost > 0 && offline > lost && printShare(offline) !== printShare(lost);
}

/**
 * What happens to TiKV's missing copies. `back`: PD rebuilds them. `together`: PD rebuilds them, but two copies of a
 * Region can end up on one machine. `unknown`: it depends on facts that the files lack. `missing`: some are not
 * rebuilt.
 */
export type CopyRecovery = 'not-needed' | 'back' | 'together' | 'unknown' | 'missing';

export function recoveryOf({
  healing: { outcome },
  service: { pd },
}: Pick<Unrendered<FailureResult>, 'healing' | 'service'>): CopyRecovery {
  if (outcome === 'not-needed') return outcome;
  if (pd === 'quorum' && (outcome === 'full' || outcome === 'isolation-lowered')) return 'back';
  if (outcome === 'blocked' || outcome === 'no-quorum') return 'missing';
  return outcome === 'unknown' || pd === 'unknown' ? 'unknown' : 'together';
}

/** Returns true if only PD's location leaves the repair in doubt, and the zones of the subnets let it succeed. */
export function probablyRepairs({ healing, service, likely }: Unrendered<FailureResult>): boolean {
  return (
    service.pd === 'unknown' &&
    healing.tiflash?.outcome !== 'blocked' &&
    likely?.every(({ what, status }) => status === 'warning' && what !== 'repair') === true &&
    recoveryOf({ healing, service: { ...service, pd: 'quorum' } }) === 'back'
  );
}
