/** Reports TiKV block caches that together take too much of a machine's memory. */

import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { related, relatedForFirstFew } from '../messages';
import type { Rule } from '../rule';
import { defaultCacheViolations } from './memory/defaults';
import { memoryCure } from './memory/divide-memory';
import { memoryShortages } from './memory/shortages';
import { shortageScopeText } from './memory/where';

const messages = {
  one: tr('The block cache is {share} % of the memory ({cache} of {memory}) on {where}. {advice}'),
  several: tr(
    'The block caches of {count} TiKV are {share} % of the memory ({cache} of {memory}) on {where}. {advice}',
  ),
};

export const blockCaches: Rule = {
  code: 'resources/block-caches',
  severity: 'error',
  title: tr('Block caches beyond the memory of the machine'),
  check: function* (cluster, context) {
    yield* defaultCacheViolations(cluster, context);
    for (const shortages of memoryShortages(cluster, context.plan, 'caches')) {
      // These shortages have the same cause, and the first is the worst.
      const [{ budget, mainConsumer, settingAt, bytes: cacheBytes, availableBytes, capped }] = shortages;
      const stores = budget.instances.filter(({ role }) => role === 'tikv');
      const storesOfOtherClusters = budget.tenants?.stores ?? 0;
      // On a NUMA node, the figures are those of one store.
      const storeCount = capped ? 1 : stores.length + storesOfOtherClusters;
      const { advice, fixes } = memoryCure(cluster, context, shortages);
      yield {
        at: settingAt ?? mainConsumer.instance.head,
        severity: cacheBytes > availableBytes ? 'error' : 'warning',
        template: storeCount === 1 ? messages.one : messages.several,
        args: {
          count: storeCount,
          where: shortageScopeText(shortages),
          cache: printBytes(cacheBytes, 'binary'),
          memory: printBytes(availableBytes, 'binary'),
          share: Math.round((cacheBytes / availableBytes) * 100),
          advice,
        },
        related: relatedForFirstFew(
          stores.filter((store) => settingAt !== undefined || store !== mainConsumer.instance),
          ({ head, id }) => related(head, tr('{store}.'), { store: id }),
        ),
        fixes,
      };
    }
  },
};
