/**
 * Handles the stores whose scale-in began before the change. They are not scaled in again, because TiUP fails on a
 * store that has become Tombstone meanwhile (`ErrStoreRemoved`).
 */

import { type Message, message, tr } from '../../../base/messages/message';
import { isAssumedLeaving, shownStateOf } from '../../../input/cluster/as-running';
import type { Cluster, Instance } from '../../../input/cluster/cluster';
import { isPrinted } from '../../../model/difference/tiup-filled';
import type { Runbook, StepKind } from '../runbook';

/** The texts of a removal step in which all stores are leaving already. */
export const awaitStores: Pick<StepKind, 'title' | 'before' | 'ifSkipped'> = {
  title: tr('Wait for the removal of {nodes}'),
  before: [],
  ifSkipped: tr('The clean-up skips a store that is not yet Tombstone.'),
};

const messages = {
  assumed: tr(
    '`tiup cluster display` shows {names} as Pending Offline or Tombstone. If it shows Up, the scale-in was cancelled: plan again with the output of `pd-ctl store`.',
  ),
  byTiup: tr(
    '`tiup cluster display` shows {names} as Pending Offline or Tombstone. If it shows only Offline, the store was deleted with pd-ctl: scale it in with TiUP now, or prune will skip it.',
  ),
};

/**
 * Returns true if TiUP has begun to remove a store of today's cluster. If TiUP's own file lacks `offline: true`, the
 * store was deleted with pd-ctl. It then still needs the scale-in, because `prune` takes only marked stores.
 */
export function isScaledIn(today: Cluster, store: Instance): boolean {
  if (today.kubernetes !== undefined || shownStateOf(today, store) !== 'Offline') return false;
  return store.offlineMark !== undefined || !isPrinted(today);
}

/** Returns what the user must confirm about these stores, because the files do not show it. */
export function begunConditions(runbook: Runbook, stores: readonly Instance[]): Message[] {
  const storesByCondition = [
    [messages.assumed, stores.filter((store) => isAssumedLeaving(runbook.difference.before, store))],
    [messages.byTiup, stores.filter(({ offlineMark }) => offlineMark === undefined)],
  ] as const;
  return storesByCondition.flatMap(([template, group]) =>
    group.length === 0 ? [] : message(template, { names: runbook.names(group) }),
  );
}
