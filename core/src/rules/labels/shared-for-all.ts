import { isMachineLevel } from '../../input/cluster/level-names';
import { byZone, exampleTopology, grid } from '../example';
import { keyPlace } from '../label-edits';
import type { Located } from '../locations';
import { listed, related } from '../messages';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';

export const sharedForAll: Rule = {
  code: 'labels/shared-for-all',
  severity: 'warning',
  title: {
    en: 'One set of labels for all stores',
    'zh-cn': '所有 TiKV 使用同一组标签',
  },
  why: {
    en: 'Labels below `server_configs` apply to every TiKV. If no store has its own, all are in one place \
for PD: the labels isolate nothing, and an `isolation-level` allows a single copy.',
    'zh-cn':
      '`server_configs` 中的标签对每个 TiKV 生效。如果没有 TiKV 设置自己的标签，在 PD 看来它们都在同一处：标签起不到隔离作\
用，设置了 `isolation-level` 时只能放置一个副本。',
  },
  sources: ['https://docs.pingcap.com/tidb/stable/schedule-replicas-by-topology-labels'],
  liveCheck: "pd-ctl store | jq '.stores[].store | {address, labels}'",
  example: {
    bad: exampleTopology({ levels: 'zone', tikvConfig: ['server.labels: { zone: z1 }'] }),
    good: exampleTopology({ levels: 'zone', tikv: grid(byZone) }),
  },
  check: function* (cluster, context) {
    if (!isTiUP(cluster)) return;
    const { levels, stores } = context.locations;
    const finest = levels.at(-1);
    // Of a level that names machines the same value on several is a finding of its own.
    if (finest === undefined || isMachineLevel(finest.name) || machines(stores) < 2) return;
    const labels = stores.flatMap((located) => located.labels.filter((label) => label !== undefined));
    const [first] = labels;
    if (first === undefined || labels.some(({ where }) => where !== 'server-configs')) return;
    yield {
      at: keyPlace(first),
      template: {
        en: 'These labels give all {count} TiKV one place ({values}): PD has nothing to spread copies by. Set them for \
each store.',
        'zh-cn':
          '这些标签使全部 {count} 个 TiKV 位于同一处（{values}）：PD 无法据此分散副本。请为每个 TiKV 分别设置。',
      },
      args: {
        count: stores.length,
        values: listed([...new Set(labels.map(({ key, value }) => `${key}=${value}`))]),
      },
      related: [related(finest.at, { en: 'The level.', 'zh-cn': '该级标签。' })],
    };
  },
};

function machines(stores: readonly Located[]): number {
  return new Set(stores.map(({ instance }) => instance.host?.value)).size;
}
