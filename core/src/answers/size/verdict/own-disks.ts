/** Asks whether each store has a disk of its own, if the answer would cancel an order. */

import { groupBy } from '../../../base/collections/maps';
import { type Message, message, tr } from '../../../base/messages/message';
import type { Instance } from '../../../input/cluster/cluster';
import { likelyMounts } from '../../../input/cluster/data-dir';
import { type Description, describeCluster } from '../../../model/description/describe';
import { proposedOrdersOf } from '../needs';
import type { Order } from '../order';

const question = {
  ...tr('Does each TiKV have a disk of its own? If not, add {more} TiKV'),
  short: tr('Does each TiKV have its own disk?'),
};

/**
 * Returns the question as a headline, or undefined. A plan's `disk` is the one disk of a machine, although the folders of
 * the stores may suggest a disk for each. The rule `plan/one-disk` has the fix.
 */
export function ownDisksQuestion(
  { source: { cluster, plan } }: Description,
  needs: readonly Order[],
  horizon: number,
): Message | undefined {
  const isShortTikv = ({ component, short }: Order) => component === 'tikv' && short !== null;
  const order = needs.find(isShortTikv);
  if (order?.because !== 'disk-space' || cluster.running !== undefined) return undefined;
  // The id of a shared disk ends with its path, which only `disks` gives.
  const sharing = cluster.instances.filter(({ resources }) => resources.sharedDisk?.endsWith(' '));
  const withOwnDisk = new Map<Instance, Instance>();
  for (const stores of groupBy(sharing, ({ resources }) => resources.sharedDisk).values())
    for (const store of likelyMounts(stores).length === 0 ? [] : stores) {
      const { sharedDisk: _, diskBytes: part, ...resources } = store.resources;
      if (part !== undefined)
        withOwnDisk.set(store, {
          ...store,
          resources: { ...resources, diskBytes: { ...part, value: part.value * stores.length } },
        });
    }
  if (withOwnDisk.size === 0) return undefined;
  const instances = cluster.instances.map((one) => withOwnDisk.get(one) ?? one);
  return proposedOrdersOf(describeCluster({ ...cluster, instances }, plan), horizon).some(isShortTikv)
    ? undefined
    : message(question, { more: order.count.mid - order.present });
}
