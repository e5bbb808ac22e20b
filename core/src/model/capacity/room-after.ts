/**
 * Decides whether the disks have room for the copies of lost stores, from what each store holds once PD has balanced
 * them. That is much faster than running PD's checkers. In `held`, 1 is one copy of all data.
 */

import { cached } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { countTolerance } from '../../engines/placement/settle/follow-counts';
import { absentNodes, outOfService } from '../description/absent-nodes';
import type { Description } from '../description/describe';
import type { Node } from '../description/nodes';
import { diskLimitsOf, imbalance, writableShare } from '../disks/account/limits';
import { copyBytesOf, judgedDiskWorkOf } from '../disks/account/stated-disks';
import { storeDisks } from '../disks/account/store-disks';
import { busyShare } from '../results/overload';
import { componentOf } from '../sizing/components';
import type { Demand } from '../sizing/demand';
import { statedFillOf } from '../sizing/measured/stated-fill';
import type { Outlook } from '../sizing/work';
import { diskOf, foreignBytesOf, groupsWith, type StoreOfGroup, type StoreWithCopies } from './fleet';
import { endsInAnyOrder } from './losses/any-order';
import { type Overflow, overflowOf } from './losses/overflow';
import { repairableData } from './losses/repair-way';
import { fleetWithOtherBytes } from './other-bytes';
import { crowdedCopies, placedCopies, proportionalCopies } from './placed-copies';
import { sampledCopies, staysBelowInAnySample } from './sampled-copies';
import { isBeyond } from './usage';

type StoreComponent = 'tikv' | 'tiflash';

export interface RepairRoom {
  /**
   * How much room the disks have:
   * - `ample`: no disk comes near `low-space-ratio`, or PD has no store to rebuild on.
   * - `tight`: the fullest disk stays below the ratio, but by less than the imbalance that PD tolerates.
   * - `fills`: a disk reaches the ratio, and the remaining copies go to other disks.
   * - `short`: some copies fit on no disk.
   */
  readonly state: 'ample' | 'tight' | 'fills' | 'short';
  /** True if the copies fit so narrowly that only PD's checkers can tell whether the repair ends. */
  readonly isClose: boolean;
  /** True if the copies fit by the mean shares, but the stores differ so that some Regions may find none with room. */
  readonly dependsOnOrder?: boolean;
  /** True if the last copies fit only into the space that TiKV's placeholder files take. */
  readonly isUsedUp?: boolean;
  /** The failure domain that cannot take all of its copies, if other domains take the rest. */
  readonly overflow?: Overflow | undefined;
  /** The used fraction of all remaining disks together, once PD has rebuilt the copies that fit. */
  readonly meanFill: number;
  /** The used fraction of the remaining disks before the repair. */
  readonly meanFillBefore: number;
  /** The data of the outlook divided by today's. */
  readonly growth: number;
}

/** The fraction of a disk by which PD stops short of `low-space-ratio`, because it counts the copies in transit. */
const stopMargin = 0.01;

/** A store counts as a target of the repair if its data grows by more than this fraction. */
const minGain = 1e-3;

const today: Outlook = { month: 0, end: 'mid' };

/**
 * Returns the room for the copies of the `lost` nodes and of the nodes that are already out of service. Returns
 * undefined if the amount of data or the size of a disk is unknown, unless the plan file states their fill.
 */
export function roomAfter(
  { described, needsSample }: { readonly described: Description; readonly needsSample: boolean },
  lost: ReadonlySet<Node>,
  component: StoreComponent,
  outlook = today,
): RepairRoom | undefined {
  const addedBytes = addedBytesOf(described.demand, component, outlook, copyBytesOf(described, component));
  const lostStores = [...lost]
    .flatMap(({ id, role }) => (role === 'tikv' || role === 'tiflash' ? id : []))
    .sort();
  return cached(roomCache(described), `${component} ${needsSample} ${addedBytes} ${lostStores}`, () =>
    roomWith(described, needsSample, lost, component, addedBytes),
  );
}

/** A host, its machine and its store often lose the same copies, and both the marks and the figures ask about them. */
const roomCache = remembered((_: Description) => new Map<string, RepairRoom | undefined>());

/** Returns the room once one copy of all data has grown by `addedBytes`. */
function roomWith(
  described: Description,
  needsSample: boolean,
  lost: ReadonlySet<Node>,
  component: StoreComponent,
  addedBytes: number,
): RepairRoom | undefined {
  const stores = described.stores.filter(({ node }) => componentOf(node) === component);
  const copyBytes = copyBytesOf(described, component) + addedBytes;
  const hasSizes = stores.every(({ store }) => store.capacityBytes > 0);
  const hasStatedFill = component === 'tikv' && statedFillOf(described.demand.subject) !== undefined;
  if (!(copyBytes > 0) || !(hasSizes || hasStatedFill)) return undefined;
  const lowSpaceRatio = diskLimitsOf(described, 0, component).lowSpace;
  // A group is a set of equal machines, so the formulas compute only one machine of each group. A `StoreOfGroup` is a
  // store on that machine. Its `process` has an `index`, which selects the same store on each of `group.machines`.
  const { groups, rules } = fleetWithOtherBytes(described);
  // The replicas of a lost store stay where they are if PD cannot rebuild them. A store that is emptied still serves.
  const isRebuilt = component !== 'tikv' || repairableData(rules) !== 'none';
  const moved = isRebuilt ? new Set([...lost, ...outOfService(described)]) : absentNodes(described).leaving;
  const remainingGroups = groupsWith(
    groups,
    stores.flatMap(({ node }) => (moved.has(node) ? [] : node)),
  );
  const scoreInputs = { copyBytes, lowSpaceRatio };
  // On a small disk, or with a raised reserve, TiKV may refuse writes before PD stops the repair.
  const fullAt = Math.min(lowSpaceRatio, component === 'tikv' ? writableShare(described.demand) : 1);
  const byFormulas = placedCopies(remainingGroups, rules, scoreInputs);
  // Below this fill, the state is `ample` and no figure is shown.
  const notableFill = Math.min(busyShare, fullAt - imbalance);
  const usesSample =
    component === 'tikv' && needsSample && !staysBelowInAnySample(notableFill, byFormulas, rules, copyBytes);
  const placedBefore = (usesSample ? sampledCopies : placedCopies)(groups, rules, scoreInputs);
  const heldBeforeByNode = heldByNode(placedBefore);
  const heldBefore = ({ group, process: store }: StoreOfGroup) =>
    heldBeforeByNode.get(group.machines[0]?.[store.index]) ?? 0;
  const dumpedShares = dumpedSharesOf(described);
  // A store receives copies if it will hold more than it does now. What it holds now comes from the formulas, or from
  // its Region count in a dump.
  const receivesCopies = ({ group, process: store, held }: StoreWithCopies) =>
    held > heldBefore({ group, process: store }) * (1 + minGain) ||
    group.machines.some(
      (nodes) => held > (dumpedShares.get(nodes[store.index]) ?? held) * (1 + countTolerance),
    );
  const bytesOn = ({ group, process: store }: StoreOfGroup, held: number) =>
    held * copyBytes + foreignBytesOf(group, store);
  // Returns the used fraction of a store's disk, which several stores may share. The files of a lost store stay on
  // the disk, and the remaining stores can use its free space.
  const fillOf = (placedStore: StoreWithCopies) => {
    const { group, process: store } = placedStore;
    const sharing = storeDisks(described).get(group.machines[0]?.[store.index]?.id ?? '')?.sharedBy ?? [];
    const goneStores = sharing.filter((node) => moved.has(node));
    const bytesOfGoneStores = sum(
      goneStores.map((node) => bytesOn(placedStore, heldBeforeByNode.get(node) ?? 0)),
    );
    const remainingStoreCount = Math.max(1, sharing.length - goneStores.length);
    return (
      (remainingStoreCount * bytesOn(placedStore, placedStore.held) + bytesOfGoneStores) /
      ((remainingStoreCount + goneStores.length) * diskOf(group, store))
    );
  };
  const highestTargetFill = (placedStores: readonly StoreWithCopies[]) =>
    Math.max(0, ...placedStores.filter(receivesCopies).map(fillOf));
  const placedAfter = usesSample ? sampledCopies(remainingGroups, rules, scoreInputs) : byFormulas;
  const sumOverStores = (amount: (placedStore: StoreWithCopies) => number) =>
    sum(placedAfter.map((placedStore) => placedStore.group.count * amount(placedStore)));
  const meanFillOf = (held: (placedStore: StoreWithCopies) => number) =>
    sumOverStores((placedStore) => bytesOn(placedStore, held(placedStore))) /
    (sumOverStores((placedStore) => diskOf(placedStore.group, placedStore.process)) || 1);
  const meanFillBefore = Math.min(1, meanFillOf(heldBefore));
  const figures = {
    growth: copyBytes / copyBytesOf(described, component),
    meanFillBefore,
    meanFill: Math.max(
      meanFillBefore,
      Math.min(
        lowSpaceRatio,
        meanFillOf(({ held }) => held),
      ),
    ),
  };
  const [highestFill, stopFill] = [
    highestTargetFill(placedAfter),
    Math.min(fullAt, lowSpaceRatio - stopMargin),
  ];
  const isNearLimit = (fill: number) => fill >= fullAt - imbalance;
  if (!isBeyond(highestFill, stopFill))
    return {
      ...figures,
      state: isNearLimit(highestFill) ? 'tight' : 'ample',
      isClose: isNearLimit(highestFill),
    };
  // A disk fills up, so place the copies again with `crowdedCopies`, which keeps them apart only as far as
  // `isolation-level` demands. This test omits `stopMargin`: the last copies may still fit within that margin, and
  // the node counts of the `size` command rely on that.
  const crowded = crowdedCopies(remainingGroups, rules);
  const crowdedFill = highestTargetFill(crowded);
  // A domain that is full already does not overflow in a repair that gives it nothing.
  const dueBefore = heldByNode(proportionalCopies(groups, rules));
  const isDueMore = ({ group, process: store, held }: StoreWithCopies) =>
    isBeyond(held, dueBefore.get(group.machines[0]?.[store.index]) ?? 0);
  const isTooFull = (store: StoreWithCopies) => isBeyond(fillOf(store), stopFill);
  const overflow = overflowOf(remainingGroups, rules, isTooFull, isDueMore);
  if (isBeyond(crowdedFill, fullAt)) return { ...figures, state: 'short', isClose: false, overflow };
  const freeBytes = (store: StoreWithCopies) => {
    const limitBytes = fullAt * diskOf(store.group, store.process);
    return {
      before: limitBytes - bytesOn(store, heldBefore(store)),
      after: limitBytes - bytesOn(store, store.held),
    };
  };
  return {
    ...figures,
    state: 'fills',
    isClose: isNearLimit(crowdedFill),
    dependsOnOrder: needsSample && !endsInAnyOrder(crowded, rules, freeBytes),
    isUsedUp:
      component === 'tikv' &&
      isBeyond(crowdedFill, lowSpaceRatio - (described.demand.sheet.value('placeholder_share')?.mid ?? 0)),
    overflow,
  };
}

/** Returns the amount of copies that each node holds. */
const heldByNode = remembered((placed: readonly StoreWithCopies[]) => {
  const held = new Map<Node | undefined, number>();
  for (const { group, process: store, held: copies } of placed)
    for (const nodes of group.machines) held.set(nodes[store.index], copies);
  return held;
});

/**
 * Returns each TiKV store's share of all Regions, according to the dump. A store can hold less than the formulas
 * predict.
 */
const dumpedSharesOf = remembered(({ dumps, stores, data }: Description) => {
  const tikv = dumps.includes('store') ? stores.filter(({ node }) => node.role === 'tikv') : [];
  const hasRegionCounts = tikv.some(({ store }) => store.regionCount > 0);
  return new Map<Node | undefined, number>(
    hasRegionCounts ? tikv.map(({ node, store }) => [node, store.regionCount / data.regions]) : [],
  );
});

/**
 * Returns the bytes by which one copy of all data has grown in `outlook`. Only the stored data grows, and not the Raft
 * logs, which `bytesToday` also includes.
 */
function addedBytesOf(
  demand: Demand,
  component: StoreComponent,
  outlook: Outlook,
  bytesToday: number,
): number {
  const { subject } = demand;
  const work = judgedDiskWorkOf(demand, component);
  if (work === undefined || outlook === today) return 0;
  const storedBytesToday = work.amount(today, subject.stores);
  return (
    (work.amount(outlook, subject.stores) / storedBytesToday - 1) *
    Math.min(bytesToday, storedBytesToday / work.copies)
  );
}
