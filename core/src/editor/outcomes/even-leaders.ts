/** Takes the noise of the sample out of the leaders that the editor shows beside the stores. */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import type { SimulatedStore } from '../../model/results/simulation/store-result';

/**
 * How far equal stores may be from their mean, as a fraction of it. The sample starts out even, but each election has a
 * random winner. A larger difference is taken as real.
 */
const noise = { before: 0.05, after: 0.25 };

/** Returns the stores, in any order. Equal stores that gain leaders have the mean leaders of their group. */
export function withEvenLeaders(stores: readonly SimulatedStore[]): SimulatedStore[] {
  const gains = ({ before, after }: SimulatedStore) => after.leaders > before.leaders;
  // Two zones are alike if they have as many stores, and as many of them take over.
  const zoneShapes = new Map(
    [...groupBy(stores, ({ location }) => location)].map(([location, members]) => [
      location,
      `${members.filter(gains).length}/${members.length}`,
    ]),
  );
  const groups = groupBy(stores, (store) =>
    gains(store) ? `${store.capacityBytes} ${zoneShapes.get(store.location)}` : store.address,
  );
  return [...groups.values()].flatMap((group) => {
    const [before, after] = [commonLeaders(group, 'before'), commonLeaders(group, 'after')];
    if (before === undefined || after === undefined) return group;
    return group.map((store) => ({
      ...store,
      before: { ...store.before, leaders: before },
      after: { ...store.after, leaders: after },
    }));
  });
}

function commonLeaders(group: readonly SimulatedStore[], moment: keyof typeof noise): number | undefined {
  const counts = group.map((store) => store[moment].leaders);
  const mean = sum(counts) / counts.length;
  return counts.every((count) => Math.abs(count - mean) <= noise[moment] * mean) ? mean : undefined;
}
