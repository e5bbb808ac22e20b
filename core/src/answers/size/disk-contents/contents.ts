/** Gives the account of what fills TiKV's disks. `why`, `size` and the report show it before any order for machines. */

import { message, tr } from '../../../base/messages/message';
import { paragraph } from '../../../base/messages/punctuation';
import type { Unrendered } from '../../../base/messages/rendered';
import { compressionOffOf, enlargingSettingsOf } from '../../../model/budgets/disk/enlarging-settings';
import { shownDiskOf } from '../../../model/budgets/disk/shown-disk';
import type { Description } from '../../../model/description/describe';
import type { DiskContents } from '../../../model/results/size/disk-contents';
import { firstReasonOf, isOrderForSpace, type Order } from '../order';
import { gcStep, otherFilesStep } from './steps';
import { exceedsTikvDisk, withoutOtherFiles } from './without-other-files';

const messages = {
  df: tr(
    'Before you buy, check with `df` that the disks are as full as TiKV counts. {setting} If the file system compresses instead, TiKV does not count the saving.',
  ),
  alsoGc: tr('Also check with `pd-ctl service-gc-safepoint` that GC advances.'),
  gc: tr(
    'Before you buy, check with `pd-ctl service-gc-safepoint` that GC advances. If it is stalled, old versions of rows take up disk space.',
  ),
  both: tr(
    'Before you buy, look for space to free. Find other files on the disks with `du`, and check with `pd-ctl service-gc-safepoint` that GC is not stalled.',
  ),
};

/**
 * Returns what fills the fullest disks of TiKV, or that of the store at `address`. `horizon` is in months. With
 * `isGuessNamed`, the answer already asks for the other files.
 */
export function diskContentsOf(
  described: Description,
  horizon: number,
  address?: string,
  isGuessNamed = false,
): Unrendered<DiskContents> {
  const shown = shownDiskOf(described, address);
  const { account: disk, isTypical = false, otherFiles = 'unseen', wordings: [seen] = [] } = shown ?? {};
  const trial = otherFiles === 'large' ? withoutOtherFiles(described, horizon) : undefined;
  const store =
    disk?.address ?? address ?? described.stores.find(({ node }) => node.role === 'tikv')?.node.id;
  const off = compressionOffOf(described);
  const enlarging = enlargingSettingsOf(described, disk?.sizeBytes ?? 0);
  const known = {
    ...(disk && { disk }),
    isTypical,
    otherFiles,
    ...(seen && { seen }),
    settings: off && enlarging.every(({ key }) => key !== off.key) ? [off, ...enlarging] : enlarging,
    ...(trial && { withoutOtherFiles: trial }),
  };
  if (store === undefined || !isUseMeasured(described)) return { ...known, next: [] };
  return {
    ...known,
    unseen: off
      ? paragraph([message(messages.df, { setting: off.sentence }), message(messages.alsoGc)])
      : message(otherFiles === 'unseen' && !isGuessNamed ? messages.both : messages.gc),
    next: [
      ...(otherFiles === 'small' ? [] : [otherFilesStep(described, store, trial?.isEnoughToday)]),
      gcStep(described),
    ],
  };
}

/** Returns true if the used space comes from a running cluster. An estimate has no GC and no files to look at. */
export function isUseMeasured({ dumps, demand: { subject } }: Description): boolean {
  const { observed, workload } = subject.plan ?? {};
  return (
    dumps.includes('store') ||
    subject.measured.usedBytes !== undefined ||
    (observed?.storeUsed ?? observed?.otherFiles) !== undefined ||
    workload?.dataFrom === 'sizeOnDisk'
  );
}

/** Returns the account for `size`, or undefined if TiKV has enough disk space until the horizon. */
export function diskContentsIfShort(
  described: Description,
  orders: readonly Order[],
  horizon: number,
): Unrendered<DiskContents> | undefined {
  const isShort = orders.some(isOrderForSpace) || exceedsTikvDisk(described, horizon);
  const isGuessNamed = orders.some(({ short }) => short?.guess?.load === 'other-files');
  if (!isShort) return undefined;
  const contents = diskContentsOf(described, horizon, undefined, isGuessNamed);
  const { unseen: _, ...withoutChecks } = contents;
  return isSpaceShortFirst(orders) ? contents : withoutChecks;
}

/** Returns false if the first order has another reason than TiKV's disk space. Freeing space does not delay that order. */
function isSpaceShortFirst(orders: readonly Order[]): boolean {
  const firstDay = Math.max(0, Math.min(...orders.flatMap(({ short }) => short?.daysToOrder ?? [])));
  const due = orders.filter(({ short }) => short !== null && short.daysToOrder <= firstDay);
  return (
    due.length === 0 ||
    due.some((order) => order.component === 'tikv' && firstReasonOf(order) === 'disk-space')
  );
}
