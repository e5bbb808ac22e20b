/** Computes what Regions still lack long after a failure, once PD's checkers have done what they can. */

import type { Region } from '../../engines/placement/model/region';
import type { Description } from '../../model/description/describe';
import { highestSafeFill, withoutLowSpaceLimit } from '../../simulator/pd/assumed-fill';
import type { Layout } from '../../simulator/pd/layout/regions';
import { Refill } from '../../simulator/pd/refill';
import { World } from '../../simulator/pd/world';
import { type Census, censusOf, type Judged, judged } from '../diagnosis/census';
import { blocked, type Circumstances } from '../diagnosis/want';

export interface Aftermath {
  readonly census: Census;
  /** The cluster after the repair. */
  readonly cluster: Description;
  /** The fraction of Regions that now have several copies on one machine, and did not before. */
  readonly together: number;
  /** If the amount of data is unknown, the highest disk fill at which all copies find room. */
  readonly roomUpTo?: number;
}

/** Simulates the repair after a failure. `failed` has PD's ids of the failed stores. */
export function aftermathOf(
  whole: Description,
  layout: Layout,
  failed: ReadonlySet<number>,
  circumstances: Circumstances,
): Aftermath {
  const cluster = withoutLowSpaceLimit(whole);
  const places = [...cluster.stores.keys()].filter((at) => failed.has(cluster.stores[at]?.store.id ?? 0));
  const { world, lacking, together } = new Refill(cluster, layout).after(
    places,
    new Set(whole.classes.keys()),
  );
  const short = new Set(lacking.map(({ id }) => id));
  const later = function* (): Generator<Judged, void, undefined> {
    for (const one of judged(world.now, world.regions, circumstances)) {
      const isMoved = one.region.peers !== layout.regions[one.region.id - 1]?.peers;
      const isShort = short.has(one.region.id);
      // A Region with all its copies, one of them on a leaving store, is not affected by the failure.
      const isWhole =
        !isShort && isOnLeaving(whole, one.region) && world.copiesOf(one.region) === one.region.peers.length;
      yield settled(isWhole ? { ...one, want: { what: 'well' } } : one, isShort, isMoved);
    }
  };
  const before = new World(whole, layout);
  const momentsOf = (one: World) => [...whole.stores.keys()].map((place) => one.momentOf(place));
  const fill = highestSafeFill(whole, momentsOf(before), momentsOf(world));
  return {
    census: censusOf(later(), layout.weight),
    cluster: { ...cluster, view: world.now },
    together,
    ...(fill === undefined ? {} : { roomUpTo: fill }),
  };
}

function isOnLeaving({ storeById }: Description, { peers }: Region): boolean {
  return peers.some(({ storeId }) => storeById.get(storeId)?.state === 'Offline');
}

/** Returns a Region's final state. Temporary blocks have ended by then, and a Region with a new copy counts as helped. */
function settled({ region, want }: Judged, isShort: boolean, isMoved: boolean): Judged {
  if (isShort) return { region, want: want.what === 'blocked' ? want : blocked('unexplained') };
  if (want.what === 'blocked' && !want.isTemporary) return { region, want };
  return { region, want: { what: isMoved ? 'helped' : 'well' } };
}
