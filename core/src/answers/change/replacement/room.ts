/**
 * Checks that the stores that stay can hold the data of the replaced ones. Balancing has no filter for low space, so a
 * Region weight of 0 would fill them beyond `low-space-ratio`. Source: tikv/pd, schedulers/balance_region.go.
 */

import { sum } from '../../../base/collections/sum';
import { type Message, message, tr } from '../../../base/messages/message';
import { printBytes, printShare } from '../../../base/units/print';
import { isTiKV } from '../../../input/cluster/cluster';
import { knowsFill } from '../../../model/disks/account/known-fill';
import { diskLimitsOf, printLowSpace } from '../../../model/disks/account/limits';
import type { Ending } from '../../simulate/ending';
import { isReplacement } from '../phases/drain';
import type { Runbook } from '../runbook';

const messages = {
  total: tr(
    'The replicas take {bytes}, but the {count} TiKV after the change hold only {room}: {limit} of {capacity} (low-space-ratio).',
  ),
  store: tr('{store} would fill to {fill} of {capacity}, and low-space-ratio allows {limit}.'),
};

/** Returns true if the new TiKV stores are known to have less disk space than those that leave. */
export function getsSmallerDisks({
  difference,
  described,
}: Pick<Runbook, 'difference' | 'described'>): boolean {
  const [oldBytes = 0, newBytes = 0] = [difference.removed, difference.added].map((instances) => {
    const ids = new Set(instances.filter(isTiKV).map(({ id }) => id));
    return sum(described.stores.map(({ node, store }) => (ids.has(node.id) ? store.capacityBytes : 0)));
  });
  return newBytes < oldBytes;
}

/** Returns why the data does not fit after a replacement. Returns undefined if it fits, or if its size is unknown. */
export function lackOfRoom(runbook: Runbook, ending: Ending): Message | undefined {
  const leaving = runbook.difference.removed.filter(isTiKV);
  if (!isReplacement(runbook, leaving) || !knowsFill(ending)) return undefined;
  const { world, before } = ending.stage;
  const lowSpaceRatio = diskLimitsOf(ending.described).lowSpace;
  const limit = printLowSpace(diskLimitsOf(ending.described));
  const stores = ending.described.stores.flatMap(({ node, disk }, index) =>
    node.role === 'tikv' ? { id: node.id, disk, index, usedBytes: world.figuresOf(index).usedBytes } : [],
  );
  const staying = stores.filter(({ id }) => leaving.every((old) => old.id !== id));
  const overfull = staying.find(
    ({ index, usedBytes }) =>
      usedBytes > (before[index]?.usedBytes ?? 0) && world.space.usedShare(index) > lowSpaceRatio,
  );
  if (overfull === undefined) return undefined;
  const bytes = sum(stores.map(({ usedBytes }) => usedBytes));
  const capacity = sum([
    ...new Map(staying.map(({ disk, index }) => [disk, world.space.capacityOf(index)])).values(),
  ]);
  return bytes > capacity * lowSpaceRatio
    ? message(messages.total, {
        bytes: printBytes(bytes),
        count: staying.length,
        room: printBytes(capacity * lowSpaceRatio),
        limit,
        capacity: printBytes(capacity),
      })
    : message(messages.store, {
        store: overfull.id,
        fill: printShare(world.space.usedShare(overfull.index)),
        capacity: printBytes(world.space.capacityOf(overfull.index)),
        limit,
      });
}
