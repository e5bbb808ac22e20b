/** Decides whether the disks have room for the copies of lost stores. No other file decides this by formulas. */

import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { countTolerance } from '../../engines/placement/settle/follow-counts';
import { outOfService } from '../description/absent-nodes';
import type { Description } from '../description/describe';
import type { Node } from '../description/nodes';
import { componentOf } from '../sizing/components';
import type { Demand } from '../sizing/demand';
import type { Outlook } from '../sizing/work';
import { diskOf, foreignBytesOf, groupsWith } from './fleet';
import { fleetWithOtherBytes } from './other-bytes';
import { crowdedCopies, type Placed, placedCopies } from './placed-copies';
import type { Stores } from './spread';
import { isBeyond } from './usage';

type StoreComponent = 'tikv' | 'tiflash';

export interface RepairRoom {
  /**
   * `ample`: no disk comes near `low-space-ratio`, or PD has no store to rebuild on.
   * `tight`: the result is within the error of the formulas.
   * `fills`: a disk reaches the ratio, and the other copies are placed elsewhere.
   * `short`: some copies fit on no disk.
   */
  readonly state: 'ample' | 'tight' | 'fills' | 'short';
  /** The used fraction of all remaining disks together, once PD has rebuilt the copies that fit. */
  readonly meanFill: number;
  /** The used fraction of the remaining disks before the repair. */
  readonly meanFillBefore: number;
  /** True if the outlook has as much data as today. PD's checkers can only be run on today's data. */
  readonly hasDataOfToday: boolean;
}

/** The fraction of a disk by which PD stops short of the ratio, because it counts the copies in transit. */
const stopMargin = 0.01;

/**
 * The largest difference between the formulas and PD's checkers, as a fraction of a disk. `even` is for equal,
 * equally full stores.
 */
const formulaError = { usual: 0.05, even: 0.02 };

/** A store counts as a target of the repair if it gains more than this share of its copies. */
const leastGain = 1e-3;

const today: Outlook = { month: 0, end: 'mid' };

/**
 * Returns the room for the copies of the `lost` nodes and of the nodes that are already out of service. Returns
 * undefined if the amount of data or the size of a disk is unknown.
 */
export function roomAfter(
  cluster: Description,
  lost: ReadonlySet<Node>,
  component: StoreComponent,
  outlook = today,
): RepairRoom | undefined {
  const stores = cluster.stores.filter(({ node }) => componentOf(node) === component);
  const bytesToday = copyBytesOf(cluster, component);
  const added = addedBytesOf(cluster.demand, component, outlook, bytesToday);
  const copyBytes = bytesToday + added;
  if (!(copyBytes > 0) || stores.some(({ store }) => store.capacityBytes === 0)) return undefined;
  const { lowSpaceRatio } = cluster.view.config.schedule;
  const { groups, rules } = fleetWithOtherBytes(cluster);
  const absent = new Set(outOfService(cluster));
  const left = groupsWith(
    groups,
    stores.flatMap(({ node }) => (lost.has(node) || absent.has(node) ? [] : node)),
  );
  const filling = { copyBytes, lowSpaceRatio };
  const placed = placedCopies(groups, rules, filling);
  const before = heldByNode(placed);
  const heldBefore = ({ group, process: one }: Stores) => before.get(group.machines[0]?.[one.index]) ?? 0;
  const counted = countedShares(cluster);
  const isTarget = ({ group, process: one, held }: Placed) =>
    held > heldBefore({ group, process: one }) * (1 + leastGain) ||
    group.machines.some((nodes) => held > (counted.get(nodes[one.index]) ?? held) * (1 + countTolerance));
  const bytesOn = ({ group, process: one }: Stores, held: number) =>
    held * copyBytes + foreignBytesOf(group, one);
  // A lost store leaves its free part of a shared disk to the others, and its files stay.
  const fillOf = (one: Placed) => {
    const { group, process: store } = one;
    const sharing = diskSharers(cluster).get(group.machines[0]?.[store.index]) ?? [];
    const gone = sharing.filter((node) => lost.has(node) || absent.has(node));
    const kept = sum(gone.map((node) => bytesOn(one, before.get(node) ?? 0)));
    const users = Math.max(1, sharing.length - gone.length);
    return (users * bytesOn(one, one.held) + kept) / ((users + gone.length) * diskOf(group, store));
  };
  const fullest = (all: readonly Placed[]) => Math.max(0, ...all.filter(isTarget).map(fillOf));
  const after = placedCopies(left, rules, filling);
  const total = (amount: (one: Placed) => number) => sum(after.map((one) => one.group.count * amount(one)));
  const mean = (held: (one: Placed) => number) =>
    total((one) => bytesOn(one, held(one))) / (total((one) => diskOf(one.group, one.process)) || 1);
  const meanFillBefore = Math.min(1, mean(heldBefore));
  const means = {
    hasDataOfToday: added === 0,
    meanFillBefore,
    meanFill: Math.max(
      meanFillBefore,
      Math.min(
        lowSpaceRatio,
        mean(({ held }) => held),
      ),
    ),
  };
  const [fill, stop] = [fullest(after), lowSpaceRatio - stopMargin];
  if (!isBeyond(fill, stop)) {
    const kinds = placed.map(
      (one) => `${diskOf(one.group, one.process)} ${bytesOn(one, one.held).toPrecision(6)}`,
    );
    const isEven =
      new Set(kinds).size === 1 && cluster.classes.length === 1 && !cluster.dumps.includes('store');
    return {
      ...means,
      state: fill < lowSpaceRatio - formulaError[isEven ? 'even' : 'usual'] ? 'ample' : 'tight',
    };
  }
  // Within the margin the last copies may still fit, and the counts of `size` rely on that.
  const isShort = isBeyond(fullest(crowdedCopies(left, rules)), lowSpaceRatio);
  return { ...means, state: isShort ? 'short' : 'fills' };
}

/** Returns for each store that shares its disk all stores on that disk. */
const diskSharers = remembered(({ stores }: Description) => {
  const sharers = new Map<Node | undefined, readonly Node[]>();
  for (const same of groupBy(stores, ({ disk }) => disk).values()) {
    const nodes = same.map(({ node }) => node);
    if (nodes.length > 1) for (const node of nodes) sharers.set(node, nodes);
  }
  return sharers;
});

const heldByNode = remembered((placed: readonly Placed[]) => {
  const held = new Map<Node | undefined, number>();
  for (const { group, process: one, held: copies } of placed)
    for (const nodes of group.machines) held.set(nodes[one.index], copies);
  return held;
});

/** Returns the share of all Regions that a dump counts on each TiKV store. It can be less than PD's best placement gives. */
const countedShares = remembered(({ dumps, stores, data }: Description) => {
  const tikv = dumps.includes('store') ? stores.filter(({ node }) => node.role === 'tikv') : [];
  const isCounted = tikv.some(({ store }) => store.regionCount > 0);
  return new Map<Node | undefined, number>(
    isCounted ? tikv.map(({ node, store }) => [node, store.regionCount / data.regions]) : [],
  );
});

/** Returns the bytes of one copy of all data today, or 0 where they are unknown. */
function copyBytesOf({ data }: Description, component: StoreComponent): number {
  if (data.isAssumed) return 0;
  return data.regions * (component === 'tikv' ? data.copyBytes : (data.tiflashCopyBytes ?? 0));
}

/**
 * Returns the bytes by which a copy has grown in `outlook`. `bytesToday` includes the stores' Raft logs, which do not
 * grow.
 */
function addedBytesOf(
  { works, subject }: Demand,
  component: StoreComponent,
  outlook: Outlook,
  bytesToday: number,
): number {
  const work = works.find((one) => one.component === component && one.resource === 'disk-space');
  if (work === undefined || outlook === today) return 0;
  const stored = work.amount(today, subject.stores);
  return (work.amount(outlook, subject.stores) / stored - 1) * Math.min(bytesToday, stored / work.copies);
}
