/** Asks whether each store has a disk of its own, if the answer would cancel an order. */

import { groupBy } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import { type Message, message, tr } from '../../../base/messages/message';
import { withInstances } from '../../../input/cluster/as-running';
import type { Instance } from '../../../input/cluster/cluster';
import { likelyMounts } from '../../../input/cluster/data-dir';
import { type Description, describeCluster } from '../../../model/description/describe';
import { proposedOrdersOf } from '../needs';
import type { Order } from '../order';

const question = {
  ...tr('Does each TiKV have a disk of its own? If not, add {more} TiKV'),
  short: tr('Does each TiKV have its own disk?'),
};

const note = tr('No TiKV has to be bought if each has a disk of its own. Then list the disks under `disks`.');

/** Returns the question as a headline and as a note, or undefined if its answer changes no order. */
export function ownDisksQuestion(
  described: Description,
  needs: readonly Order[],
  horizon: number,
): { readonly headline: Message; readonly note: Message } | undefined {
  const order = needs.find(isShortTikv);
  const withOwnDisks = order?.because === 'disk-space' ? describedWithOwnDisks(described) : undefined;
  return !order || !withOwnDisks || proposedOrdersOf(withOwnDisks, horizon).some(isShortTikv)
    ? undefined
    : { headline: message(question, { more: order.count.mid - order.present }), note: message(note) };
}

function isShortTikv({ component, short }: Order): boolean {
  return component === 'tikv' && short !== null;
}

/**
 * Returns the cluster with a whole disk for each store, or undefined if nothing suggests that. A plan's `disk` is the one disk of a machine, although the folders of
 * the stores may suggest a disk for each. The rule `plan/one-disk` has the fix.
 */
const describedWithOwnDisks = remembered(
  ({ source: { cluster, plan } }: Description): Description | undefined => {
    if (cluster.running !== undefined) return undefined;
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
    return describeCluster(withInstances(cluster, instances), plan);
  },
);
