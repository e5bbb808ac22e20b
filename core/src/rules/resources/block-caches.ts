import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { exampleTopology, twoPerMachine, withLabels } from '../example';
import { relatedAll } from '../messages';
import type { Rule } from '../rule';
import { usualCacheShare } from '../usual-cache';
import { shareOut } from './memory/share-out';
import { memoryShortages } from './memory/shortages';
import { whereOf } from './memory/where';

const topology = (cache: string) =>
  exampleTopology({
    levels: 'host',
    tikvConfig: [`storage.block-cache.capacity: ${cache}`],
    tikv: twoPerMachine((n) => [withLabels(`host: h${n}`)]),
  });

const messages = {
  one: tr(
    'The block cache is {share} % of the memory ({cache} of {memory}) on {where}. Set `storage.block-cache.capacity` to at most {each}.',
  ),
  several: tr(
    'The block caches of {count} TiKV are {share} % of the memory ({cache} of {memory}) on {where}. Set `storage.block-cache.capacity` to at most {each} each.',
  ),
};

export const blockCaches: Rule = {
  code: 'resources/block-caches',
  severity: 'error',
  title: tr('Block caches beyond the memory of the machine'),
  why: tr(
    'Every TiKV takes 45 % of the memory that it sees for its block cache and knows nothing of its neighbours. Together they must leave room for memtables, Raft, the page cache and the other processes: 45 % of the machine divided by the number of TiKV each. Beyond that the kernel kills one of them under load, and all of a machine soon after.\n\nIt is reported where the memory budget of the machine does not hold and the caches take more than 60 %: as a warning, and above 100 % as an error. The memory comes from the plan. With `partitioned-raft-kv` the default is 30 %.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/hybrid-deployment-topology',
    'tikv/tikv: src/config/mod.rs, BLOCK_CACHE_RATE',
    'https://github.com/pingcap/tidb-map/blob/master/maps/diagnose-case-study/case991.md',
  ],
  liveCheck: `mysql -e "SHOW CONFIG WHERE type = 'tikv' AND name = 'storage.block-cache.capacity'"`,
  example: {
    bad: topology('72GiB'),
    good: topology('28GiB'),
    beside: { 'topology.plan.yaml': 'hardware:\n  tikv: { memory: 128 GiB }\n' },
  },
  check: function* (cluster, context) {
    for (const shortages of memoryShortages(cluster, context.plan, 'caches')) {
      const [{ budget, taker, typed, bytes, ofBytes }] = shortages;
      const stores = budget.instances.filter(({ role }) => role === 'tikv');
      const count = stores.length + (budget.tenants?.stores ?? 0);
      yield {
        at: typed ?? taker.instance.head,
        ...(bytes > ofBytes ? {} : { severity: 'warning' as const }),
        template: count === 1 ? messages.one : messages.several,
        args: {
          count,
          where: whereOf(shortages),
          cache: printBytes(bytes, 'binary'),
          memory: printBytes(ofBytes, 'binary'),
          share: Math.round((bytes / ofBytes) * 100),
          each: printBytes((usualCacheShare(cluster, taker.instance) * ofBytes) / count, 'binary'),
        },
        related: relatedAll(
          stores.filter((store) => typed !== undefined || store !== taker.instance),
          ({ head }) => head,
          tr('{store}.'),
          ({ id }) => ({ store: id }),
        ),
        fixes: shareOut(cluster, context, shortages),
      };
    }
  },
};
