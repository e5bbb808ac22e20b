import { silentStores } from './silent-stores';
import type { Trouble, TroubleObstacle } from './trouble';

const ofDisks: ReadonlySet<string> = new Set(['low-space', 'low-space-ratio', 'disk-full']);

/** One obstacle for each thing to do, with all the stores that it is about. */
export function joinedObstacles(trouble: Trouble): readonly TroubleObstacle[] {
  // The disk of a store that does not answer is no place, however empty.
  const silent = new Set(silentStores(trouble).map(({ address }) => address));
  const felt = trouble.obstacles.filter(
    ({ reason, stores }) => !ofDisks.has(reason) || stores.some((store) => !silent.has(store)),
  );
  const found = new Map<string, TroubleObstacle>();
  for (const obstacle of felt) {
    const { reason, level, rule, setting, tiflash } = obstacle;
    const key = JSON.stringify([reason, level, rule, setting, tiflash !== undefined]);
    const stores = new Set([...(found.get(key)?.stores ?? []), ...obstacle.stores]);
    found.set(key, { ...obstacle, stores: [...stores] });
  }
  return [...found.values()];
}
