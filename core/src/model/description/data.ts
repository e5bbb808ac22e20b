/** Computes how much data the cluster holds: the figure of the sizing, from dumps or the plan, or else an assumption. */

import { sum } from '../../base/collections/sum';
import { assumedFill } from '../../base/facts/assumed-fill';
import type { Role } from '../../input/cluster/cluster';
import { instancesOf } from '../sizing/components';
import type { Demand } from '../sizing/demand';
import { ownPartsReader } from '../sizing/disk/own-parts';
import { fillSheet } from '../sizing/sheet';
import { type DataClass, isForTiflash, tikvCopies } from './classes';

export interface Data {
  /** The number of Regions in the cluster. */
  readonly regions: number;
  /** The mean disk space of one copy of a Region, in bytes. */
  readonly copyBytes: number;
  /**
   * The mean disk space of one copy in TiFlash. Set if a dump has measured it, or the plan gives the sizes of its
   * tables.
   */
  readonly tiflashCopyBytes?: number;
  /** The bytes on a Write Node's own disk, from its budget in `size`. Its copies are in S3. */
  readonly writeNodeBytes: number;
  /** True if the amount is unknown, and the disks are assumed to be filled to `assumedFill`. */
  readonly isAssumed: boolean;
}

/** The disk size that is assumed if neither the data nor the disk is known. */
export const assumedDiskBytes = 1.5e12;

/** Returns the cluster's data. `splitBytes` is the size at which TiKV splits a Region. */
export function dataOf(demand: Demand, splitBytes: number): Data {
  const { subject, sheet: planned } = demand;
  const [writeNode] = instancesOf(subject.cluster, 'tiflash-write');
  const parts = writeNode === undefined ? [] : ownPartsReader(demand, 0)(writeNode);
  const writeNodeBytes = sum(parts.map(({ bytes }) => bytes.mid));
  const { cluster, plan, copies } = subject;
  const stores = cluster.instances.filter(({ role }) => role === 'tikv');

  if (subject.workload.knowsData) {
    const sheet = plan?.profile?.value === 'textbook' ? fillSheet(subject, 'physical').sheet : planned;
    const count = sheet.value('regions_count')?.mid;
    const used = sheet.value('storage_per_store')?.mid;
    if (count !== undefined && used !== undefined && count > 0) {
      // A measurement covers the copies that exist, but the formulas count all copies that the rules ask for.
      const { peers, usedBytes } = subject.measured;
      const held = usedBytes === undefined ? subject.replicas : copies;
      const tiflashCopyBytes = (sheet.value('tiflash_storage')?.mid ?? 0) / (count * subject.tiflashCopies);
      return {
        ...(tiflashCopyBytes > 0 && Number.isFinite(tiflashCopyBytes) ? { tiflashCopyBytes } : {}),
        regions: Math.max(1, Math.round(count)),
        copyBytes: (used * stores.length) / (peers ?? count * Math.max(1, held)),
        writeNodeBytes,
        isAssumed: false,
      };
    }
  }
  const bytes =
    sum(stores.map(({ resources }) => resources.diskBytes?.value ?? assumedDiskBytes)) * assumedFill.mid;
  const regions = Math.max(1, Math.round(bytes / Math.max(1, copies) / splitBytes));
  return { regions, copyBytes: splitBytes, writeNodeBytes, isAssumed: true };
}

/** Returns the mean number of copies of a Region on TiKV, with at most one on each of `stores` stores. */
export function copiesOf(classes: readonly DataClass[], stores = Number.POSITIVE_INFINITY): number {
  const mean = classes.reduce(
    (sum, { rules, share }) => sum + share * Math.min(tikvCopies(rules), stores),
    0,
  );
  // Round, because the shares add up to 1 only approximately.
  return Number(mean.toPrecision(12));
}

/** Returns the mean number of copies of a Region in TiFlash, with at most one on each of `stores` stores. */
export function tiflashCopiesOf(classes: readonly DataClass[], stores = Number.POSITIVE_INFINITY): number {
  return classes.reduce(
    (sum, { rules, share }) => sum + share * Math.min(rules.find(isForTiflash)?.count ?? 0, stores),
    0,
  );
}

/** Returns the disk space of one copy on a store of that role, in bytes. */
export function copyBytesOn({ copyBytes, tiflashCopyBytes = copyBytes }: Data, role: Role): number {
  return role === 'tiflash' ? tiflashCopyBytes : copyBytes;
}
