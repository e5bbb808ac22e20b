/**
 * Keeps the account of each store's disk today: data, old versions, Raft log, TiKV's placeholder file and other files.
 * Every answer about space starts from this account.
 */

import { groupBy } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import { sum } from '../../../base/collections/sum';
import { physicalSheetOf } from '../../description/data';
import type { Description } from '../../description/describe';
import type { Node } from '../../description/nodes';
import { storesOnSameDisk } from '../../description/stores';
import type { BudgetPart } from '../../results/budget';
import { partlyScaled } from '../../sizing/forecast/growing';
import { statedFillOf } from '../../sizing/measured/stated-fill';
import { placeholderBytesOn } from '../../sizing/reserve';

/**
 * One store's part of its disk. If several stores share a disk, each gets an equal part of its size and of
 * `otherBytes`, the bytes that belong to no store.
 */
export interface StoreDisk {
  /** All stores on this disk, including this one. */
  readonly sharedBy: readonly Node[];
  /** The store's part of the disk's size. 0 if no file gives it. */
  readonly sizeBytes: number;
  /** What the store uses: the next three parts, and the placeholder file if `StoredSize.includesPlaceholder`. */
  readonly ownBytes: number;
  /** The compressed copies. A measurement cannot tell the old versions and the Raft log from them, so it has all here. */
  readonly dataBytes: number;
  /** The old versions of rows, and what compaction has not dropped yet. */
  readonly oldVersionBytes: number;
  readonly raftLogBytes: number;
  /** TiKV's placeholder file, which `storage.reserve-space` sizes. It neither grows with the data nor moves with it. */
  readonly placeholderBytes: number;
  /**
   * The bytes of everything else, such as logs and backups. They come from a dump, or else from the estimate for the
   * colocated processes.
   */
  readonly otherBytes: number;
  /** The part of `otherBytes` that grows with the queries. */
  readonly growingBytes: number;
  /** True if `otherBytes` comes from a dump, even from one that no longer applies to the store's own bytes. */
  readonly isOtherMeasured: boolean;
  /**
   * True if a dump shows the store much fuller than the size of its Regions explains. PD balances by that size, so the
   * store stays fuller than the others.
   */
  readonly compressesWorse: boolean;
  /** True if a dump has measured these figures. */
  readonly isMeasured: boolean;
}

/** What the used space of the TiKV stores consists of. */
export interface StoredSize {
  /** True if the used space was measured or assumed, and so includes the placeholder files. */
  readonly includesPlaceholder: boolean;
  /** The bytes of one store's Raft log. 0 unless the formulas give the used space. */
  readonly raftLogBytes: number;
  /** The share of the copies that is old versions. 0 unless the formulas give the used space. */
  readonly oldShare: number;
  /** The share of a measured size that grows with the data. The rest is mostly placeholder files. Otherwise 1. */
  readonly growingShare: number;
}

export const storedSizeOf = remembered(({ data, demand }: Description): StoredSize => {
  const undivided = { includesPlaceholder: true, raftLogBytes: 0, oldShare: 0, growingShare: 1 };
  if (data.isAssumed) return undivided;
  const sheet = physicalSheetOf(demand);
  if (demand.subject.measured.usedBytes !== undefined)
    return { ...undivided, growingShare: partlyScaled(sheet, 'stored', 2) - 1 };
  if (data.isReplaced) return undivided;
  const figure = (name: string) => sheet.value(name)?.mid ?? 0;
  return {
    includesPlaceholder: false,
    raftLogBytes: figure('raft_log'),
    oldShare: figure('stored_old_versions') / (figure('stored_copies') || 1),
    growingShare: 1,
  };
});

/** A store compresses worse if it has this share of its disk more than the size of its Regions explains. */
const notableSurplus = 0.05;

/** Returns the account of each store, by the id of its node. */
export const storeDisks = remembered((described: Description): ReadonlyMap<string, StoreDisk> => {
  const { stores, colocated, data } = described;
  const hasDump = described.dumps.includes('store');
  const { cluster: files } = described.demand.subject;
  const stored = storedSizeOf(described);
  const tikv = hasDump ? stores.filter(({ node }) => node.role === 'tikv') : [];
  const bytesPerMib =
    sum(tikv.map(({ store }) => store.usedBytes)) / sum(tikv.map(({ store }) => store.regionSizeMib));
  const hasOnlyFill = data.isAssumed || statedFillOf(described.demand.subject) !== undefined;
  const disks = new Map<string, StoreDisk>();
  for (const describedStore of stores) {
    const { node, store, hasPdId } = describedStore;
    const storesOnDisk = storesOnSameDisk(stores, describedStore);
    const storesBytes = sum(storesOnDisk.map((other) => other.store.usedBytes));
    // `hasPdId` means that the dump lists this store.
    const isMeasured = hasDump && hasPdId && store.capacityBytes > 0;
    const restBytes = (store.capacityBytes - store.availableBytes - storesBytes) / storesOnDisk.length;
    // Use the estimate for the colocated processes only if the disk is not measured and the amount of data is known.
    // Otherwise the fill of the whole disk is assumed or stated, and already includes those processes.
    const colocatedEstimate = isMeasured || hasOnlyFill ? undefined : colocated.get(node.id);
    const isTikv = node.role === 'tikv';
    const includesPlaceholder = isMeasured || stored.includesPlaceholder;
    const expectedBytes = isTikv ? placeholderBytesOn(files, store.capacityBytes) : 0;
    // A store that uses less than the file would take has none.
    const placeholderBytes = includesPlaceholder && store.usedBytes < expectedBytes ? 0 : expectedBytes;
    const isModelled = isTikv && !includesPlaceholder;
    const raftLogBytes = isModelled ? Math.min(stored.raftLogBytes, store.usedBytes) : 0;
    const copiesBytes = store.usedBytes - raftLogBytes - (includesPlaceholder ? placeholderBytes : 0);
    const oldVersionBytes = isModelled ? copiesBytes * stored.oldShare : 0;
    const surplusBytes = store.usedBytes - store.regionSizeMib * bytesPerMib;
    disks.set(node.id, {
      sharedBy: storesOnDisk.map((other) => other.node),
      sizeBytes: store.capacityBytes / storesOnDisk.length,
      ownBytes: store.usedBytes,
      dataBytes: copiesBytes - oldVersionBytes,
      oldVersionBytes,
      raftLogBytes,
      placeholderBytes,
      otherBytes: isMeasured ? Math.max(0, Math.round(restBytes)) : (colocatedEstimate?.bytes ?? 0),
      growingBytes: colocatedEstimate?.growingBytes ?? 0,
      isOtherMeasured:
        isMeasured || (colocatedEstimate !== undefined && files.otherBytes?.has(node.id) === true),
      compressesWorse: isMeasured && isTikv && surplusBytes > notableSurplus * store.capacityBytes,
      isMeasured,
    });
  }
  return disks;
});

/**
 * Lists the parts of a store's account that are not empty. They add up to `ownBytes` and `otherBytes`. A dump without
 * the used size does not tell them apart, and gives none.
 */
export function usedPartsOf(
  described: Description,
  id: string,
): { name: BudgetPart['name']; bytes: number }[] {
  const disk = storeDisks(described).get(id);
  if (disk === undefined || (described.data.isAssumed && !disk.isMeasured)) return [];
  if (described.stores.some(({ node, reported }) => node.id === id && reported && !reported.usedBytes))
    return [];
  const countsPlaceholder = disk.isMeasured || storedSizeOf(described).includesPlaceholder;
  const parts = [
    ['data', disk.dataBytes],
    ['old-versions', disk.oldVersionBytes],
    ['raft-log', disk.raftLogBytes],
    ['placeholder', countsPlaceholder ? disk.placeholderBytes : 0],
    ['other', disk.otherBytes],
  ] as const;
  return parts.flatMap(([name, bytes]) => (bytes > 0 ? { name, bytes } : []));
}

/** Measured other bytes are rounded to this fraction of the disk, so that similar machines stay in one group. */
export const measuredFillStep = 0.01;

/**
 * Returns the other bytes that a dump has measured, by store id. They stay on their disks when copies move. Similar
 * disks get their mean, as they do in the fleet of the dump itself.
 */
export function measuredOtherBytes(described: Description): ReadonlyMap<string, number> {
  const similarDisks = groupBy(
    [...storeDisks(described)].filter(([, disk]) => disk.isOtherMeasured),
    ([, { otherBytes, sizeBytes }]) =>
      `${sizeBytes.toPrecision(4)} ${Math.round(otherBytes / sizeBytes / measuredFillStep)}`,
  );
  return new Map(
    [...similarDisks.values()].flatMap((disks) => {
      const mean = Math.round(sum(disks.map(([, { otherBytes }]) => otherBytes)) / disks.length);
      return disks.map(([id]) => [id, mean]);
    }),
  );
}
