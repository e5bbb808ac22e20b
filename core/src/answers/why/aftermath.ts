/**
 * Computes the state of each Region long after a failure, once PD's checkers have done what they can: `well`
 * (unaffected), `helped` (it got a new copy) or `blocked` (PD cannot repair it).
 */

import type { Region } from '../../engines/placement/model/region';
import type { Description } from '../../model/description/describe';
import { takesNoReplicas } from '../../model/disks/account/limits';
import { highestSafeFill, smallerAmounts } from '../../simulator/pd/assumed-fill';
import type { RegionLayout } from '../../simulator/pd/layout/regions';
import { Refill } from '../../simulator/pd/refill';
import { World } from '../../simulator/pd/world';
import { censusOf, type RegionCensus, type RegionWithNeed, regionsWithNeeds } from '../diagnosis/census';
import { blockedFor, type Circumstances } from '../diagnosis/region-need';

export interface Aftermath {
  /** The number of Regions in each state. */
  readonly census: RegionCensus;
  /** The cluster after the repair. */
  readonly described: Description;
  /** The fraction of Regions that now have several copies on one machine, and did not before. */
  readonly together: number;
  /** If the amount of data is unknown, the highest disk fill at which all copies find room. */
  readonly roomUpTo?: number;
}

/**
 * Simulates the repair after a failure. `layout` has the sampled Regions before the failure. Region ids start at 1.
 * `failed` has PD's ids of the failed stores.
 */
export function aftermathOf(
  described: Description,
  layout: RegionLayout,
  failed: ReadonlySet<number>,
  circumstances: Circumstances,
): Aftermath {
  const first = repaired(described, layout, failed, circumstances);
  if (!lacksRoom(first)) return first;
  // An assumed amount proves no lack of room. The Regions shrink here, so that the layout still stands for them.
  for (const data of smallerAmounts({ ...described, data: { ...described.data, hasFixedRegions: true } })) {
    const aftermath = repaired({ ...described, data }, layout, failed, circumstances);
    if (!lacksRoom(aftermath)) return aftermath;
  }
  return first;
}

function lacksRoom({ census, described }: Aftermath): boolean {
  return census.counts.stuck > 0 && described.view.stores.some((store) => takesNoReplicas(described, store));
}

function repaired(
  described: Description,
  layout: RegionLayout,
  failed: ReadonlySet<number>,
  circumstances: Circumstances,
): Aftermath {
  const failedStoreIndexes = [...described.stores.keys()].filter((index) =>
    failed.has(described.stores[index]?.store.id ?? 0),
  );
  // `Refill` runs PD's repair, here for all data classes. `lacking` has the Regions that still miss a copy.
  const { world, lacking, addedSameMachineShare } = new Refill(described, layout).after(
    failedStoreIndexes,
    new Set(described.classes.keys()),
  );
  const lackingIds = new Set(lacking.map(({ id }) => id));
  const finalStates = function* (): Generator<RegionWithNeed, void, undefined> {
    for (const judgedRegion of regionsWithNeeds(world.now, world.regions, circumstances)) {
      const hasNewPeers = judgedRegion.region.peers !== layout.regions[judgedRegion.region.id - 1]?.peers;
      const lacksCopy = lackingIds.has(judgedRegion.region.id);
      // PD also wants to replace a copy on a store that is being removed. If all copies of the Region are alive, that
      // need has nothing to do with the failure.
      const isUnaffected =
        !lacksCopy &&
        hasPeerOnLeavingStore(described, judgedRegion.region) &&
        world.liveCopiesOf(judgedRegion.region) === judgedRegion.region.peers.length;
      yield finalStateOf(
        isUnaffected ? { ...judgedRegion, need: { what: 'well' } } : judgedRegion,
        lacksCopy,
        hasNewPeers,
      );
    }
  };
  const before = new World(described, layout);
  const storeFiguresIn = (someWorld: World) =>
    [...described.stores.keys()].map((storeIndex) => someWorld.figuresOf(storeIndex));
  const maxSafeFill = highestSafeFill(described, storeFiguresIn(before), storeFiguresIn(world));
  return {
    census: censusOf(finalStates(), layout.weight),
    described: { ...described, view: world.now },
    together: addedSameMachineShare,
    ...(maxSafeFill === undefined ? {} : { roomUpTo: maxSafeFill }),
  };
}

function hasPeerOnLeavingStore({ storeById }: Description, { peers }: Region): boolean {
  return peers.some(({ storeId }) => storeById.get(storeId)?.state === 'Offline');
}

/** Returns a Region's final state. Temporary obstacles have ended by then, and a Region with a new copy counts as helped. */
function finalStateOf(
  { region, need }: RegionWithNeed,
  lacksCopy: boolean,
  hasNewPeers: boolean,
): RegionWithNeed {
  if (lacksCopy) return { region, need: need.what === 'blocked' ? need : blockedFor('unexplained') };
  if (need.what === 'blocked' && !need.isTemporary) return { region, need };
  return { region, need: { what: hasNewPeers ? 'helped' : 'well' } };
}
