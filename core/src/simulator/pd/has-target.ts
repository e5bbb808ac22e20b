import { isLowSpace, isUp } from '../../engines/placement/store/state';
import type { World } from './world';

/** Returns true if some store is up and has both the space and the store limit for another copy. */
export function hasTarget({ now, alive }: World): boolean {
  const { lowSpaceRatio } = now.config.schedule;
  return now.stores.some(
    (store, storeIndex) =>
      alive[storeIndex] === 1 && isUp(store) && store.limit.addPeer && !isLowSpace(store, lowSpaceRatio),
  );
}
