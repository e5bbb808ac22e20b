/** Gives the fills at which a disk is too full: for PD to place replicas on it, and for TiKV to accept writes. */

import { remembered } from '../../../base/collections/remembered';
import { type Message, message, tr } from '../../../base/messages/message';
import { printShare } from '../../../base/units/print';
import { defaultConfig } from '../../../engines/placement/model/config';
import { isLowSpace } from '../../../engines/placement/store/state';
import type { Description } from '../../description/describe';
import { instancesOf } from '../../sizing/components';
import type { Demand } from '../../sizing/demand';
import { diskBytesReader } from '../../sizing/disk-parts';
import {
  fileSystemShareOf,
  keepsReserve,
  minReserveShare,
  placeholderShareOfReserve,
  raisedReserveShare,
  reserveBytesOn,
} from '../../sizing/reserve';
import type { Subject } from '../../sizing/subject';

/** Each limit is a used fraction of the disk. A limit that does not apply is infinite. An assumption proves no refusal. */
export interface DiskLimits {
  /** PD's `low-space-ratio`. It applies to all space that is not available, which includes the file system's reserve. */
  readonly ratio: number;
  /** Above this fill, PD places no more replicas on the store. It is `ratio` less the file system's assumed reserve. */
  readonly lowSpace: number;
  /** From this fill on, TiKV refuses writes, except for `DROP`, `TRUNCATE` and `DELETE`. */
  readonly refusing: number;
  /** From this fill on, it refuses those too. */
  readonly refusingAll: number;
  /** The free bytes at which TiKV begins to refuse. 0 if it never does, or if the disk's size is unknown. */
  readonly reserveBytes: number;
}

export type DiskState = 'fine' | 'low-space' | 'refusing';

/**
 * Returns the limits of a disk of `sizeBytes`. If the size is 0, which means unknown, TiKV's reserve is its least share.
 * Only TiKV refuses writes. Source: tikv/tikv components/raftstore, check_normal_proposal_with_disk_full_opt.
 */
export function diskLimitsOf(source: Description | Subject, sizeBytes = 0, role = 'tikv'): DiskLimits {
  // A scenario can change PD's settings, and only the description's view has those changes.
  const [subject, ratio] =
    'view' in source
      ? [source.demand.subject, source.view.config.schedule.lowSpaceRatio]
      : [source, source.cluster.replication.lowSpaceRatio.value];
  const { cluster } = subject;
  const reserved = role === 'tikv' ? fileSystemShareOf(subject) : 0;
  const lowSpace = reserved === 0 ? ratio : Math.max(0, Math.round((ratio - reserved) * 1e9) / 1e9);
  if (role !== 'tikv' || !keepsReserve(cluster))
    return { ratio, lowSpace, refusing: Infinity, refusingAll: Infinity, reserveBytes: 0 };
  const reserveBytes = sizeBytes > 0 ? reserveBytesOn(cluster, sizeBytes) : 0;
  const reserve = sizeBytes > 0 ? reserveBytes / sizeBytes : minReserveShare;
  return { ratio, lowSpace, refusing: 1 - reserve, refusingAll: 1 - reserve / 2, reserveBytes };
}

/** Returns true if TiKV has no guard against a full disk, so that it goes down instead of refusing writes. */
export function goesDownWhenFull({ demand }: Description): boolean {
  return !keepsReserve(demand.subject.cluster);
}

/** A fill that is exactly at a limit must not land on either side by rounding. */
const noise = 1e-12;

/** Returns the state of a disk that is filled to the fraction `fill`. */
export function diskStateAt({ lowSpace, refusing }: DiskLimits, fill: number): DiskState {
  return fill >= refusing - noise ? 'refusing' : fill > lowSpace + noise ? 'low-space' : 'fine';
}

/** Returns true if a TiKV with this space refuses writes. A disk of unknown size, which is 0, never does. */
export function refusesWritesWith(
  described: Description,
  { capacityBytes, availableBytes }: { readonly capacityBytes: number; readonly availableBytes: number },
): boolean {
  const limits = diskLimitsOf(described, capacityBytes);
  return capacityBytes > 0 && diskStateAt(limits, 1 - availableBytes / capacityBytes) === 'refusing';
}

/** Returns true if PD's own filter keeps replicas off this store, which may be one of a simulation. `ratio` replaces PD's own. */
export function takesNoReplicas(
  described: Description,
  store: Parameters<typeof isLowSpace>[0],
  ratio = diskLimitsOf(described).ratio,
): boolean {
  return isLowSpace(store, ratio);
}

const lessReserve = tr('{fill} ({ratio} less the {reserve} that ext4 reserves)');

/** Prints the fill at which PD stops filling a disk, and how it follows from `low-space-ratio` if the two differ. */
export function printLowSpace({ ratio, lowSpace }: DiskLimits): Message {
  const fill = printShare(lowSpace);
  return ratio === lowSpace
    ? fill
    : message(lessReserve, { fill, ratio: printShare(ratio), reserve: printShare(ratio - lowSpace) });
}

/** The limit on space that PD has by default. */
export const defaultLowSpace = defaultConfig.schedule.lowSpaceRatio;

/** Returns true if some TiKV refuses writes before PD stops filling its disk. By default, that is so up to 25 GiB. */
export const stopsWritesFirst = remembered((subject: Subject) =>
  [...new Set(instancesOf(subject.cluster, 'tikv').map(diskBytesReader(subject.cluster)))].some((bytes) => {
    const limits = diskLimitsOf(subject, bytes);
    return Boolean(bytes) && diskStateAt(limits, limits.ratio) === 'refusing';
  }),
);

/** Returns the fraction of a disk that data can take before the disk is low on space. TiKV's placeholder file takes the rest. */
export function lowSpaceShare({ subject, sheet }: Demand): number {
  return diskLimitsOf(subject).lowSpace - (sheet.value('placeholder_share')?.mid ?? 0);
}

/** Returns the share of a TiKV's disk at which `storage.reserve-space` stops the writes. With the usual reserve, it is 1. */
export function writableShare({ subject, sheet }: Demand): number {
  const reserve = raisedReserveShare(subject.cluster, subject.shapes.tikv.diskBytes);
  // The placeholder file takes free space too.
  return reserve === undefined
    ? 1
    : 1 -
        reserve -
        fileSystemShareOf(subject) -
        (sheet.value('placeholder_share')?.mid ?? placeholderShareOfReserve * reserve);
}

/** PD tolerates some imbalance, so a store can be fuller than its balanced share by this fraction of its disk. */
export const imbalance = 0.02;
