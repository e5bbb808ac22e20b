/** How much the cluster holds: as sizing has it, from dumps or the plan; else an assumption. */

import { sum } from '../../base/collections/sum';
import { assumedFill } from '../../base/facts/assumed-fill';
import type { Role } from '../../input/cluster/cluster';
import { instancesOf } from '../sizing/components';
import type { Demand } from '../sizing/demand';
import { ownPartsReader } from '../sizing/disk/own-parts';
import { fillSheet } from '../sizing/sheet';
import { type DataClass, isForTiflash, tikvCopies } from './classes';

export interface Data {
  /** Regions of the cluster. */
  readonly regions: number;
  /** Room of one copy on disk, the mean. Bytes. */
  readonly copyBytes: number;
  /** The same in TiFlash, where a dump has measured it or the plan gives the sizes of its tables. */
  readonly tiflashCopyBytes?: number;
  /** What a Write Node keeps on its own disk, as its budget in `size` has it. Its copies are in S3. */
  readonly writeNodeBytes: number;
  /** Nothing tells the amount: the disks are taken to be as full as `assumedFill` says. */
  readonly isAssumed: boolean;
}

/** Where no disk is known either. */
export const assumedDiskBytes = 1.5e12;

/** `splitBytes`: the size at which TiKV splits a Region. */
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
      // What was measured is there whatever the rules say; the formulas count all that they ask for.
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

/** Copies of a Region on TiKV, the mean over all data. */
export function copiesOf(classes: readonly DataClass[], stores = Number.POSITIVE_INFINITY): number {
  const mean = classes.reduce(
    (sum, { rules, share }) => sum + share * Math.min(tikvCopies(rules), stores),
    0,
  );
  // Shares add up to 1 only nearly.
  return Number(mean.toPrecision(12));
}

/** The same in TiFlash, on so many stores. */
export function tiflashCopiesOf(classes: readonly DataClass[], stores = Number.POSITIVE_INFINITY): number {
  return classes.reduce(
    (sum, { rules, share }) => sum + share * Math.min(rules.find(isForTiflash)?.count ?? 0, stores),
    0,
  );
}

/** Room of one copy on a store of that role. Bytes. */
export function copyBytesOn({ copyBytes, tiflashCopyBytes = copyBytes }: Data, role: Role): number {
  return role === 'tiflash' ? tiflashCopyBytes : copyBytes;
}
