import { isLowSpace, isUp } from '../../engines/placement/store/state';
import type { World } from './world';

/**
 * Returns true if some store can receive another copy: it runs, PD lists it as up, and both its free space and its
 * store limit allow it.
 */
export function hasTarget({ now, alive }: World): boolean {
  const { lowSpaceRatio } = now.config.schedule;
  return now.stores.some(
    (store, storeIndex) =>
      alive[storeIndex] === 1 && isUp(store) && store.limit.addPeer && !isLowSpace(store, lowSpaceRatio),
  );
}
