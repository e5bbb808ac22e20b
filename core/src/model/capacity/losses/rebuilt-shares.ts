/**
 * Limits the replicas that a TiKV store gains after a loss to those that it can have: by the room on its disk, and by how
 * far the repair has got. Its writes, its Regions and its leaders follow from them.
 */

import { cached } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import { sum } from '../../../base/collections/sum';
import type { Work } from '../../sizing/work';
import { diskPoolOf, type FleetProcess } from '../fleet';
import type { ServingGroups, Share } from '../shares';

/** A load. For the disks, `amount` is the bytes of all copies, and `today` the same on the day of the figures. */
interface StoredData {
  readonly work: Work;
  readonly amount: number;
  readonly perNode: number;
  readonly today?: number | undefined;
}

/** A TiKV store on each of `count` equal machines. `space` is the bytes up to PD's limit, or infinite if unknown. */
interface Store {
  readonly share: Share;
  readonly count: number;
  readonly space: number;
  readonly before: () => Share | undefined;
}

const roundingError = 1e-9;

/**
 * Returns the situation with no more replicas on a store than fit below `low-space-ratio`. PD adds none to a fuller store,
 * and takes none away for a repair. Source: tikv/pd pkg/schedule/filter, StorageThresholdFilter.
 */
export function withinRoom(
  situation: ServingGroups,
  loads: readonly StoredData[],
  when: 'today' | 'later',
): ServingGroups {
  if (situation[0]?.repair === undefined) return situation;
  const data = loads.find(({ work }) => work.component === 'tikv' && work.resource === 'disk-space');
  if (data === undefined || !(data.amount > 0)) return situation;
  const { work, perNode, today = data.amount } = data;
  const amount = when === 'today' ? Math.min(today, data.amount) : data.amount;
  // A guessed disk proves nothing, so it may have any room.
  const typicalBytes = work.isStatedFill ? work.typicalCapacity : undefined;
  const stores = cached(storesCache(situation), typicalBytes, () => storesOf(situation, typicalBytes));
  const roomOf = ({ space }: Store) => ((space - perNode) * work.copies) / amount;
  if (stores.every((store) => Math.max(store.share.whenEmpty, store.share.whenFull) <= roomOf(store)))
    return situation;
  const recent = recentResults(stores);
  if (recent.size > maxRecentResults) recent.clear();
  return cached(recent, `${amount} ${perNode}`, () => {
    // What does not fit goes to the stores that a crowded placement gives more. Under `isolation-level` there are none.
    const limited = (key: 'whenEmpty' | 'whenFull') =>
      withSurplusMoved(stores, (store) => {
        const most = Math.max(roomOf(store), store.before()?.[key] ?? 0);
        return { wanted: store.share[key], most, takesUpTo: Math.min(most, store.share.room) };
      });
    const [whenEmpty, whenFull] = [limited('whenEmpty'), limited('whenFull')];
    const leaders = withSurplusMoved(stores, ({ share }, index) => {
      const most = whenEmpty[index] ?? 0;
      return { wanted: share.leaders, most, takesUpTo: most };
    });
    const indexOf = new Map(stores.map(({ share }, index) => [share, index]));
    return withShares(situation, (share) => {
      const index = indexOf.get(share) ?? -1;
      return { whenEmpty: whenEmpty[index], whenFull: whenFull[index], leaders: leaders[index] };
    });
  });
}

/** Returns the shares when the fraction `progress` of a repair is done. Both situations have the same machines. */
export function partlyRebuilt(start: ServingGroups, end: ServingGroups, progress: number): ServingGroups {
  const startShares = start.flatMap(({ shares }) => shares);
  return withShares(end, (share) => {
    const first = startShares[share.serial] ?? share;
    const between = (key: 'whenEmpty' | 'whenFull' | 'room' | 'leaders') =>
      first[key] + progress * (share[key] - first[key]);
    return {
      whenEmpty: between('whenEmpty'),
      whenFull: between('whenFull'),
      room: between('room'),
      leaders: between('leaders'),
    };
  });
}

type Amounts = { readonly [Key in 'whenEmpty' | 'whenFull' | 'room' | 'leaders']?: number | undefined };

function withShares(situation: ServingGroups, amountsOf: (share: Share) => Amounts): ServingGroups {
  return situation.map(({ group, shares, repair }) => ({
    group,
    repair,
    shares: shares.map((share) => {
      const amounts = amountsOf(share);
      return {
        component: share.component,
        index: share.index,
        serial: share.serial,
        whenEmpty: amounts.whenEmpty ?? share.whenEmpty,
        whenFull: amounts.whenFull ?? share.whenFull,
        room: amounts.room ?? share.room,
        leaders: amounts.leaders ?? share.leaders,
      };
    }),
  }));
}

/** Gives each store what is `wanted`, up to `most`. The others share the surplus, each up to its `takesUpTo`. */
function withSurplusMoved(
  stores: readonly Store[],
  boundsOf: (store: Store, index: number) => Record<'wanted' | 'most' | 'takesUpTo', number>,
): number[] {
  const parts = stores.map((store, index) => {
    const { wanted, most, takesUpTo } = boundsOf(store, index);
    const own = Math.min(wanted, most);
    return { count: store.count, own, surplus: wanted - own, spare: Math.max(0, takesUpTo - own) };
  });
  const allSurplus = sum(parts.map(({ count, surplus }) => count * surplus));
  const allSpare = sum(parts.map(({ count, spare }) => count * spare));
  const taken = allSpare > roundingError ? Math.min(1, allSurplus / allSpare) : 0;
  return parts.map(({ own, spare }) => own + taken * spare);
}

function storesOf(situation: ServingGroups, typicalBytes = Number.POSITIVE_INFINITY): Store[] {
  return situation.flatMap(({ group, shares, repair }) =>
    shares.flatMap((share, at) => {
      if (share.component !== 'tikv' || repair === undefined) return [];
      const disk = diskPoolOf(group, share);
      const space = repair.lowSpace * (disk?.capacity ?? typicalBytes) - (disk?.foreign ?? 0);
      const before = () => sharesByProcess(repair.before()).get(group.processes[at]);
      return { share, count: group.count, space, before };
    }),
  );
}

const sharesByProcess = remembered(
  (situation: ServingGroups) =>
    new Map<FleetProcess | undefined, Share>(
      situation.flatMap(({ group, shares }) =>
        shares.map((share, at) => [group.processes[at], share] as const),
      ),
    ),
);

const storesCache = remembered((_: ServingGroups) => new Map<number | undefined, readonly Store[]>());

/** A search asks about today's data in each of its months. */
const recentResults = remembered((_: readonly Store[]) => new Map<string, ServingGroups>());
const maxRecentResults = 8;
