/**
 * Computes how much data the cluster holds. The amount comes from the sizing formulas, which use the dumps or the
 * plan. If neither gives it, it is assumed.
 */

import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { typicalFill } from '../../base/facts/assumed-fill';
import { maxIsolatedCopies } from '../../engines/placement/filter/isolation';
import { matchesConstraints } from '../../engines/placement/label-constraint';
import type { PdRule } from '../../engines/placement/model/rule';
import type { Store } from '../../engines/placement/model/store';
import type { Role } from '../../input/cluster/cluster';
import { instancesOf } from '../sizing/components';
import type { Demand } from '../sizing/demand';
import { nonRegionPartsReader } from '../sizing/disk/own-parts';
import { diskBytesReader } from '../sizing/disk-parts';
import { storageGrowthOf } from '../sizing/forecast/growing';
import { fillSheet } from '../sizing/sheet';
import { regionsOnDisk } from '../sizing/workload';
import { type DataClass, isForTiflash, tikvCopies } from './classes';

export interface Data {
  /** The number of Regions in the cluster. */
  readonly regions: number;
  /** The mean disk space of one copy of a Region on TiKV, in bytes. */
  readonly copyBytes: number;
  /**
   * The same on TiFlash. Undefined unless a dump has measured it or the plan gives the sizes of the tables with TiFlash
   * replicas.
   */
  readonly tiflashCopyBytes?: number;
  /** The bytes on the local disk of a TiFlash Write Node. They do not include its copies, which are in S3. */
  readonly writeNodeBytes: number;
  /** True if no file gives the amount. */
  readonly isAssumed: boolean;
  /**
   * The used fraction of TiKV's disks that an assumed amount stands for. `withAssumedData` sets it. Until then, the
   * amount is only that of a typical cluster.
   */
  readonly assumedFill?: number;
  /** True if a simulation assumes less than the cluster's own fill, because that found no room. */
  readonly isLowered?: true;
  /** True if the number of Regions must stay when the assumed amount changes. */
  readonly hasFixedRegions?: true;
  /** True if a scenario has replaced the amount, so that it differs from the cluster's demand. */
  readonly isReplaced?: true;
}

/** The disk size that is assumed if neither the data nor the disk is known. */
export const assumedDiskBytes = 1.5e12;

/** Returns the formulas that give the real bytes. The `textbook` profile is only a rule of thumb for buying disks. */
export const physicalSheetOf = remembered(({ subject, sheet }: Demand) =>
  subject.plan?.profile?.value === 'textbook' ? fillSheet(subject, 'physical').sheet : sheet,
);

/** Returns the cluster's data. `splitBytes` is the size at which TiKV splits a Region. */
export function dataOf(demand: Demand, splitBytes: number): Data {
  const { subject } = demand;
  const [writeNode] = instancesOf(subject.cluster, 'tiflash-write');
  const writeNodeParts = writeNode === undefined ? [] : nonRegionPartsReader(demand, 0)(writeNode);
  const writeNodeBytes = sum(writeNodeParts.map(({ bytes }) => bytes.mid));
  const { cluster, copies } = subject;
  const tikvStores = cluster.instances.filter(({ role }) => role === 'tikv');

  if (subject.workload.knowsData) {
    const sheet = physicalSheetOf(demand);
    const regionCount = sheet.value('regions_count')?.mid;
    const bytesPerStore = sheet.value('storage_per_store')?.mid;
    if (regionCount !== undefined && bytesPerStore !== undefined && regionCount > 0) {
      // Measured bytes cover only the copies that exist (`copies`). Estimated bytes cover all copies that the rules
      // ask for (`replicas`).
      const { peers, usedBytes } = subject.measured;
      const copiesPerRegion = usedBytes === undefined ? subject.replicas : copies;
      // The sheet has the figures of `asOf`, which may have grown since.
      const { growing } = demand;
      const moreRegions = growing.regions(0, 'mid');
      const tiflashBytes = (sheet.value('tiflash_storage')?.mid ?? 0) * growing.data(0, 'mid');
      const tiflashCopyBytes = tiflashBytes / (regionCount * moreRegions * subject.tiflashCopies);
      const tikvBytes = bytesPerStore * tikvStores.length * storageGrowthOf({ sheet, growing }, 0);
      return {
        ...(tiflashCopyBytes > 0 && Number.isFinite(tiflashCopyBytes) ? { tiflashCopyBytes } : {}),
        regions: Math.max(1, Math.round(regionCount * moreRegions)),
        copyBytes: tikvBytes / ((peers ?? regionCount * Math.max(1, copiesPerRegion)) * moreRegions),
        writeNodeBytes,
        isAssumed: false,
      };
    }
  }
  return { ...dataAtFill(demand, typicalFill.mid, splitBytes), writeNodeBytes, isAssumed: true };
}

/** Returns the bytes of one copy of all data, if it takes the fraction `fill` of TiKV's stated or assumed disks. */
export function oneCopyAtFill({ subject: { cluster, copies } }: Demand, fill: number): number {
  const disks = instancesOf(cluster, 'tikv').map(diskBytesReader(cluster));
  return (fill * sum(disks.map((bytes) => bytes || assumedDiskBytes))) / Math.max(1, copies);
}

/** Returns the Regions that take the fraction `fill` of those disks. */
export function dataAtFill(
  demand: Demand,
  fill: number,
  splitBytes: number,
): Pick<Data, 'regions' | 'copyBytes'> {
  const bytes = oneCopyAtFill(demand, fill);
  const regions = regionsOnDisk(bytes, splitBytes);
  return { regions, copyBytes: bytes / regions };
}

/**
 * Returns the mean number of copies of a Region on TiKV. A Region has at most `storeCount` copies. If `labelledStores`
 * are given, a rule's isolation level limits the copies too: isolation by zone allows only two copies if the stores are
 * in two zones.
 */
export function copiesOf(
  classes: readonly DataClass[],
  storeCount = Number.POSITIVE_INFINITY,
  labelledStores: readonly Store[] = [],
): number {
  const withAllowedCount = (rule: PdRule): PdRule => {
    const matching = labelledStores.filter((store) => matchesConstraints(store, rule.labelConstraints));
    return matching.length === 0
      ? rule
      : { ...rule, count: Math.min(rule.count, maxIsolatedCopies(rule, matching)) };
  };
  const mean = classes.reduce(
    (sum, { rules, share }) => sum + share * Math.min(tikvCopies(rules.map(withAllowedCount)), storeCount),
    0,
  );
  // Round, because the shares add up to 1 only approximately.
  return Number(mean.toPrecision(12));
}

/** Returns the mean number of copies of a Region in TiFlash, with at most one on each of `storeCount` stores. */
export function tiflashCopiesOf(
  classes: readonly DataClass[],
  storeCount = Number.POSITIVE_INFINITY,
): number {
  return classes.reduce(
    (sum, { rules, share }) => sum + share * Math.min(rules.find(isForTiflash)?.count ?? 0, storeCount),
    0,
  );
}

/** Returns the disk space of one copy on a store of that role, in bytes. */
export function copyBytesOn({ copyBytes, tiflashCopyBytes = copyBytes }: Data, role: Role): number {
  return role === 'tiflash' ? tiflashCopyBytes : copyBytes;
}

/** Returns the bytes of one copy of all data before compression, or 0 if no file gives them. */
export function logicalBytesOf({ subject, sheet }: Demand): number {
  return subject.workload.knowsData ? (sheet.value('data')?.mid ?? 0) : 0;
}
