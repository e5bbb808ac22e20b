import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { related, relatedAll } from '../messages';
import type { Rule } from '../rule';
import { divideMemoryFix } from './memory/divide-memory';
import { usualCacheShare } from './memory/settings';
import { memoryShortages } from './memory/shortages';
import { whereOf } from './memory/where';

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
  check: function* (cluster, context) {
    for (const shortages of memoryShortages(cluster, context.plan, 'caches')) {
      const [{ budget, taker, typed, bytes, ofBytes }] = shortages;
      const stores = budget.instances.filter(({ role }) => role === 'tikv');
      const count = stores.length + (budget.tenants?.stores ?? 0);
      yield {
        at: typed ?? taker.instance.head,
        severity: bytes > ofBytes ? 'error' : 'warning',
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
          ({ head, id }) => related(head, tr('{store}.'), { store: id }),
        ),
        fixes: divideMemoryFix(cluster, context, shortages),
      };
    }
  },
};
