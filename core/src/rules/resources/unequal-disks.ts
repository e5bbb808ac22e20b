import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import type { Instance } from '../../input/cluster/cluster';
import { cappedStores } from '../../input/config/capped-stores';
import { related } from '../messages';
import type { Rule } from '../rule';

/** The largest accepted ratio between disk sizes. PD's balancing compensates for smaller differences. */
const maxSizeRatio = 2;

const messages = {
  weights: tr(
    '{small} has {least} and {large} has {most}: the small disks fill first. Give them disks of one size, or set store weights.',
  ),
  holdsAll: tr(
    '{small} has {least} and {large} has {most}. Each store holds all data, so the smallest limits the cluster.',
  ),
  capped: tr(
    'raftstore.capacity limits {small} to {least}, and {large} has {most}. The small store fills first, so raise that setting.',
  ),
};

export const unequalDisks: Rule = {
  code: 'resources/unequal-disks',
  severity: 'information',
  title: tr('TiKV disks of very unequal size'),
  check: function* (cluster, context) {
    const storesWithSize = context.tikv.filter(({ resources }) => resources.diskBytes !== undefined);
    if (storesWithSize.length < 2) return;
    const smallest = storesWithSize.reduce((a, b) => (diskBytesOf(b) < diskBytesOf(a) ? b : a));
    const largest = storesWithSize.reduce((a, b) => (diskBytesOf(b) > diskBytesOf(a) ? b : a));
    if (diskBytesOf(largest) <= maxSizeRatio * diskBytesOf(smallest)) return;
    const print = (store: Instance) =>
      printBytes(diskBytesOf(store), store.resources.diskBytes?.origin === 'plan' ? 'decimal' : 'binary');
    const isCapped = cappedStores(cluster).some(({ store }) => store === smallest);
    // Weights move nothing if every store needs every Region.
    const holdsAll = context.tikv.length <= cluster.replication.maxReplicas.value;
    yield {
      at: smallest.head,
      template: isCapped ? messages.capped : holdsAll ? messages.holdsAll : messages.weights,
      args: { small: smallest.id, least: print(smallest), large: largest.id, most: print(largest) },
      related: [related(largest.head, tr('The largest.'))],
    };
  },
};

function diskBytesOf({ resources }: Instance): number {
  return resources.diskBytes?.value ?? 0;
}
