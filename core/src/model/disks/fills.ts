/**
 * Decides how full each store's disk is today, how that is known, and whether it is too full. Commands, rules and lenses
 * only word this. The room for a repair is another question, which `capacity/room-after.ts` answers.
 */

import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { majority } from '../../base/facts/majority';
import { dataMeasures } from '../../input/formats/plan/other-sizes';
import { diskOf, diskPoolOf, foreignBytesOf, type StoreWithCopies } from '../capacity/fleet';
import { atLowEnd, guessedLoadsOf } from '../capacity/guesses';
import { fleetWithOtherBytes } from '../capacity/other-bytes';
import { crowdedCopies, proportionalCopies } from '../capacity/placed-copies';
import { isBeyond } from '../capacity/usage';
import { outOfService } from '../description/absent-nodes';
import type { Description } from '../description/describe';
import type { Node } from '../description/nodes';
import { busyShare, type Overload } from '../results/overload';
import type { Component } from '../results/resource';
import { isDumpOutdated } from '../sizing/measured/measured';
import { fillGrowthOf, statedFillOf } from '../sizing/measured/stated-fill';
import { type DiskLimits, type DiskState, diskLimitsOf, diskStateAt, writableShare } from './account/limits';
import { copyBytesOf } from './account/stated-disks';
import { storeDisks } from './account/store-disks';

/**
 * How a fill is known. It is `measured` by a dump of the stores, `stated` as used space in the plan file, or `estimated`
 * from an amount of data and a guess of the compression. If no file gives the data, a fill is only assumed. That proves
 * nothing, so such a store has no entry here.
 */
export type FillStanding = 'measured' | 'stated' | 'estimated';

export interface DiskFill {
  readonly node: Node;
  /** The used fraction of the disk. Unless it is measured, it can exceed 1. */
  readonly fill: number;
  readonly standing: FillStanding;
  /** It is `refusing` only if that is certain, so never by an estimate. */
  readonly state: DiskState;
  readonly limits: DiskLimits;
  /** The data of the day of the figures, divided by what the disk can take at all. Above 1, the data does not fit. 0 if it is measured. */
  readonly need: number;
  /** Set if the disk is low on space only with guessed files: its fill without them. */
  readonly withoutGuess?: number;
}

/** Returns the fill of each store for which the files give one, the fullest first. A dump outranks the plan file, unless it is older. */
export const diskFills = remembered((described: Description): readonly DiskFill[] => {
  const measured = measuredFills(described);
  return (measured.length > 0 ? measured : provedFills(described)).sort((a, b) => b.fill - a.fill);
});

function measuredFills(described: Description): DiskFill[] {
  const { subject } = described.demand;
  if (!described.dumps.includes('store') || isDumpOutdated(subject.cluster, subject.plan)) return [];
  const disks = storeDisks(described);
  return described.stores.flatMap(({ node, store: { capacityBytes, availableBytes } }) => {
    if (!disks.get(node.id)?.isMeasured) return [];
    const [fill, limits] = [
      1 - availableBytes / capacityBytes,
      diskLimitsOf(described, capacityBytes, node.role),
    ];
    return { node, fill, standing: 'measured', state: diskStateAt(limits, fill), limits, need: 0 };
  });
}

/**
 * Returns the planned fills. Guessed files can make a disk low on space, but they prove no refusal. A disk that is too full
 * without them gets that proved fill.
 */
function provedFills(described: Description): DiskFill[] {
  const fills = plannedFills(described);
  if (fills.every(({ state }) => state === 'fine') || !guessedLoadsOf(described).includes('other-files'))
    return fills;
  const leastByNode = new Map(diskFills(atLowEnd(described)).map((least) => [least.node, least]));
  return fills.map((disk) => {
    const least = leastByNode.get(disk.node) ?? disk;
    if (least.state !== 'fine') return least;
    if (disk.state === 'fine') return disk;
    return { ...disk, state: 'low-space', need: least.need, withoutGuess: least.fill };
  });
}

/** Divides the planned data among the stores as PD does when the disks fill up. */
function plannedFills(described: Description): DiskFill[] {
  const copyBytes = { tikv: copyBytesOf(described, 'tikv'), tiflash: copyBytesOf(described, 'tiflash') };
  if (copyBytes.tikv + copyBytes.tiflash === 0) return [];
  const { groups, rules } = fleetWithOtherBytes(described);
  const lowShare = statedLowShare(described);
  const hasStatedFill = statedFillOf(described.demand.subject) !== undefined;
  const writable = writableShare(described.demand);
  const grown = Math.max(1, grownSinceFigures(described));
  return proportionalCopies(groups, rules).flatMap((placed, index) => {
    const { group, process: store } = placed;
    const role = store.component;
    if (role !== 'tikv' && role !== 'tiflash') return [];
    const isTikv = role === 'tikv';
    const hasSize = diskPoolOf(group, store)?.capacity !== undefined;
    if (copyBytes[role] === 0 || !(hasSize || (isTikv && hasStatedFill))) return [];
    const fillWith = ({ held }: StoreWithCopies, share = 1) =>
      (share * held * copyBytes[role] + foreignBytesOf(group, store)) / diskOf(group, store);
    const disk = storeDisks(described).get(group.machines[0]?.[store.index]?.id ?? '');
    const sizeBytes = (disk?.sizeBytes ?? 0) * (disk?.sharedBy.length ?? 1);
    const limits = diskLimitsOf(described, sizeBytes, role);
    const isStated = isTikv && lowShare !== undefined;
    // Used space includes TiKV's placeholder file, but an estimate of the data does not.
    const fill =
      fillWith(placed) + (isStated || !disk?.sizeBytes ? 0 : disk.placeholderBytes / disk.sizeBytes);
    const likely = diskStateAt(limits, fill);
    // A stated mean proves a refusal only if PD cannot have put the replicas elsewhere, also at the low end of a range.
    // More than a full disk describes no running store, so that is data which does not fit.
    const isProved = () => {
      const leastFill = fillWith(crowdedCopies(groups, rules)[index] ?? placed, (lowShare ?? 1) / grown);
      return isStated && diskStateAt(limits, leastFill) === 'refusing' && !isBeyond(leastFill, 1);
    };
    const figures = {
      fill,
      standing: isStated && grown === 1 ? 'stated' : 'estimated',
      state: likely === 'refusing' && !isProved() ? 'low-space' : likely,
      limits,
      need: fillWith(placed, 1 / grown) / (isTikv ? writable : 1),
    } as const;
    return group.machines.flatMap((nodes) => {
      const node = nodes[store.index];
      return node ? { node, ...figures } : [];
    });
  });
}

/** Returns the factor by which the used space is expected to have grown since the day of its figure. That proves nothing. */
function grownSinceFigures({ demand, data }: Description): number {
  if (data.isReplaced) return 1;
  return (statedFillOf(demand.subject) ? fillGrowthOf(demand) : demand.growing.stored)(0, 'mid');
}

/** Returns the low end of TiKV's stated used space, as a fraction of its middle. Undefined if the space is estimated. */
function statedLowShare({ demand: { subject }, data }: Description): number | undefined {
  const { plan, measured } = subject;
  if (data.isReplaced) return 1;
  if (statedFillOf(subject) ?? measured.usedBytes) {
    const { low = 1, mid = 1 } = plan?.observed.storeUsed?.value ?? {};
    return low / mid;
  }
  const { data: amount, dataFrom } = plan?.workload ?? {};
  if (amount === undefined || dataFrom !== 'sizeOnDisk') return undefined;
  const { low, mid } = dataMeasures.sizeOnDisk.dataPerByte;
  return amount.value.low / low / (amount.value.mid / mid);
}

/**
 * Returns the fill of a TiKV's disk without guessed files, or that of the fullest one if `id` is undefined. The result is
 * undefined unless the plan states the used space.
 */
export function fillWithoutGuess(described: Description, id?: string): number | undefined {
  if (statedLowShare(described) === undefined) return undefined;
  return diskFills(atLowEnd(described)).find(
    ({ node }) => node.role === 'tikv' && node.id === (id ?? node.id),
  )?.fill;
}

/** Returns the stores that are too full to accept writes. They still vote, and they serve reads. */
export const refusingStores = remembered((described: Description): readonly Node[] =>
  diskFills(described).flatMap(({ node, state }) => (state === 'refusing' ? node : [])),
);

/** With less than this share of its disk free, a TiKV without a reserve is about to go down. */
const lastFreeShare = 0.02;

/** Returns the TiKV whose last heartbeat showed a full disk: they refuse writes, or have next to nothing free. */
export function reportedFullStores(described: Description): Node[] {
  if (!described.dumps.includes('store')) return [];
  const full = diskFills(described).flatMap(({ node, standing, state, fill }) =>
    standing === 'measured' && (state === 'refusing' || fill >= 1 - lastFreeShare) ? node.id : [],
  );
  return described.nodes.filter(({ id, role }) => role === 'tikv' && full.includes(id));
}

/** Returns the least full of the refusing stores, if so many refuse that no Region has a quorum for its writes. */
export function writeStopOf(described: Description): DiskFill | undefined {
  const { shapes, copies } = described.demand.subject;
  const refusing = diskFills(described).filter(({ state }) => state === 'refusing');
  return shapes.tikv.count - refusing.length < majority(Math.floor(copies)) ? refusing.at(-1) : undefined;
}

/** Returns the fullest of a role's disks, if it is low on space or worse. */
export function tooFullDisk(described: Description, role: 'tikv' | 'tiflash'): DiskFill | undefined {
  return diskFills(described).find(({ node, state }) => node.role === role && state !== 'fine');
}

/** Returns true if the planned data cannot fit on the disks of `role`, or of any role, even with all nodes up. */
export function isOverfull(described: Description, role?: 'tikv' | 'tiflash'): boolean {
  return diskFills(described).some(
    ({ node, need }) => isBeyond(need, 1) && node.role === (role ?? node.role),
  );
}

/**
 * Returns the fullest disk of each role that is too full, in the form of a load. The `lost` stores are left out, unless
 * the data does not fit. A role whose disks are equally full is named as a whole.
 */
export function diskOverloads(described: Description, lost: ReadonlySet<Node> = new Set()): Overload[] {
  const counted = diskFills(described).filter(({ node, need }) => isBeyond(need, 1) || !lost.has(node));
  return [...groupBy(counted, ({ node }) => node.role)].flatMap(([role, [fullest]]) => {
    const { node, fill, need, state, standing, withoutGuess } = fullest;
    if (state === 'fine' && !isBeyond(need, 1)) return [];
    const isEven =
      standing !== 'measured' &&
      diskFills(described).every((other) => other.node.role !== role || !isBeyond(fill, other.fill));
    const at = isBeyond(need, 1) ? need : Math.min(1, fill);
    const guess = withoutGuess !== undefined && {
      guess: { load: 'other-files', low: withoutGuess } as const,
    };
    return {
      scope: isEven ? role : node.id,
      resource: 'disk-space',
      at,
      ...lowMark(at, fullest.limits),
      ...guess,
    };
  });
}

/** Returns the mark of a load for a disk that is low on space, if its fill alone would not count as busy. */
export function lowMark(fill: number, limits: DiskLimits): Pick<Overload, 'isLowOnSpace'> {
  const isLow = limits.lowSpace < limits.ratio && isBeyond(fill, limits.lowSpace);
  return isLow && !isBeyond(fill, busyShare) ? { isLowOnSpace: true } : {};
}

/** Returns the id and the fill of a component's fullest store in service, if a dump has measured it. */
export function fullestInService(
  described: Description,
  component: Component,
): { readonly scope: string; readonly use: number } | undefined {
  if (!described.dumps.includes('store')) return undefined;
  const absent = outOfService(described);
  const fullest = diskFills(described).find(
    ({ node, standing }) => standing === 'measured' && node.role === component && !absent.includes(node),
  );
  return fullest && { scope: fullest.node.id, use: fullest.fill * grownSinceFigures(described) };
}
