/** Sizes a cluster again as if the files that are not TiKV's had been removed from its disks. */

import { remembered } from '../../../base/collections/remembered';
import { message, tr } from '../../../base/messages/message';
import type { Unrendered } from '../../../base/messages/rendered';
import type { RunningStore } from '../../../input/cluster/running';
import { spaceBudgetsOf } from '../../../model/budgets/disk/space';
import { type Description, describeCluster } from '../../../model/description/describe';
import { storeDisks } from '../../../model/disks/account/store-disks';
import type { WithoutOtherFiles } from '../../../model/results/size/disk-contents';
import { ordersOf } from '../verdict/accepted-orders';

const messages = {
  enough: tr('Without the other files, the {present} TiKV are enough.'),
  enoughToday: tr(
    'Without the other files, the {present} TiKV are enough today, and {count} are needed within {months} months.',
  ),
  more: tr('Even without the other files, {count} TiKV are needed.'),
  smallDisk: tr('Even without the other files, a disk is too small.'),
};

/** Returns true if the budget of one of TiKV's disks is exceeded in `month`. */
export function exceedsTikvDisk(described: Description, month: number): boolean {
  return spaceBudgetsOf(described, month).some(
    ({ status, components }) => status === 'failed' && components.includes('tikv'),
  );
}

/** Returns whether the present TiKV would be enough. Undefined if the sizing has no count of TiKV. */
export function withoutOtherFiles(
  described: Description,
  horizon: number,
): Unrendered<WithoutOtherFiles> | undefined {
  const cleaned = cleanedCluster(described);
  const order = ordersOf(cleaned, horizon).find(({ component }) => component === 'tikv');
  if (!order?.because) return undefined;
  const { present, short } = order;
  const isEnough = short === null && !exceedsTikvDisk(cleaned, horizon);
  const isEnoughToday = isEnough || (short?.month !== 0 && !exceedsTikvDisk(cleaned, 0));
  const count = short === null ? present : order.count.mid;
  const ifShort = short === null ? messages.smallDisk : isEnoughToday ? messages.enoughToday : messages.more;
  const sentence = message(isEnough ? messages.enough : ifShort, { present, count, months: horizon });
  return { isEnoughToday, isEnough, count, sentence };
}

/** Returns the cluster in which the measured other files on TiKV's disks are free space. */
const cleanedCluster = remembered((described: Description): Description => {
  const { cluster, plan } = described.source;
  const otherBytes = new Map<string, number>();
  const freedByStoreId = new Map<number, number>();
  for (const { node, reported } of described.stores) {
    const disk = storeDisks(described).get(node.id);
    if (!disk?.isOtherMeasured) continue;
    const isCleaned = disk.sharedBy.some(({ role }) => role === 'tikv');
    if (!disk.isMeasured) otherBytes.set(node.id, isCleaned ? 0 : disk.otherBytes);
    else if (isCleaned && reported) freedByStoreId.set(reported.id, disk.otherBytes * disk.sharedBy.length);
  }
  const cleaned = (store: RunningStore): RunningStore => {
    const { id, availableBytes: available } = store;
    const value = (available?.value ?? 0) + (freedByStoreId.get(id) ?? 0);
    return available ? { ...store, availableBytes: { ...available, value } } : store;
  };
  const { running } = cluster;
  if (running?.state.stores === undefined) return describeCluster({ ...cluster, otherBytes }, plan);
  const state = { ...running.state, stores: running.state.stores.map(cleaned) };
  const storeOf = new Map([...running.storeOf].map(([instance, store]) => [instance, cleaned(store)]));
  return describeCluster({ ...cluster, running: { ...running, state, storeOf } }, plan);
});
