import { tr } from '../../base/messages/message';
import { keyPlace } from '../../edits/label-edits';
import { isMachineLevel } from '../../input/cluster/level-names';
import type { LocatedStore } from '../locations';
import { listed, related } from '../messages';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';
import { labellingOf } from './store-fixes';

export const sharedForAll: Rule = {
  code: 'labels/shared-for-all',
  severity: 'warning',
  title: tr('One set of labels for all stores'),
  check: function* (cluster, context) {
    if (!isTiUP(cluster)) return;
    const { levels, stores } = context.locations;
    const finest = levels.at(-1);
    // If the finest level names machines, `labels/host-reused` reports the shared value.
    if (finest === undefined || isMachineLevel(finest.name) || machineCount(stores) < 2) return;
    const labels = stores.flatMap((located) => located.labels.filter((label) => label !== undefined));
    const [first] = labels;
    if (first === undefined || labels.some(({ where }) => where !== 'server-configs')) return;
    yield {
      at: keyPlace(first),
      template: tr(
        'These labels give all {count} TiKV the same location ({values}): PD has nothing to spread replicas by. Set them for each store.',
      ),
      args: {
        count: stores.length,
        values: listed([...new Set(labels.map(({ key, value }) => `${key}=${value}`))]),
      },
      related: [related(finest.at, tr('PD expects this label.'))],
      ...labellingOf(
        cluster,
        context,
        levels.map(({ name }) => name),
      ),
    };
  },
};

function machineCount(stores: readonly LocatedStore[]): number {
  return new Set(stores.map(({ instance }) => instance.host?.value)).size;
}
