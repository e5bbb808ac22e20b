import { tr } from '../../../base/messages/message';
import { printBytes } from '../../../base/units/print';
import type { Cluster } from '../../../input/cluster/cluster';
import { cacheKey } from '../../../model/sizing/memory/size-keys';
import type { RuleContext } from '../../context';
import { related } from '../../messages';
import type { Violation } from '../../rule';
import { scalarSetting } from '../../settings';
import { memoryCure } from './divide-memory';
import { memoryShortages } from './shortages';

/**
 * Yields a violation for each configured block cache that is too large for the memory limit of its process or Pod.
 * `share` is the cache as a fraction of that limit. The caller adds the message's template.
 */
export function* oversizedCaches(cluster: Cluster, context: RuleContext) {
  for (const shortages of memoryShortages(cluster, context.plan, 'cache-in-limit')) {
    // These shortages all come from one setting, and the worst is first. `mainConsumer` is the process with the cache.
    const [{ mainConsumer, bytes: cacheBytes, availableBytes: limitBytes }] = shortages;
    const [cacheSetting, limit] = [
      scalarSetting(cluster, mainConsumer.instance, cacheKey),
      mainConsumer.instance.resources.memoryBytes,
    ];
    if (cacheSetting === undefined || limit?.at === undefined) continue;
    const share = cacheBytes / limitBytes;
    const { advice, fixes } = memoryCure(cluster, context, shortages);
    const violation: Omit<Violation, 'template'> = {
      at: cacheSetting,
      severity: share < 1 ? 'warning' : 'error',
      args: {
        cache: cacheSetting.text,
        limit: printBytes(limitBytes, 'binary'),
        share: Math.round(share * 100),
        advice,
      },
      related: [related(limit.at, tr('The memory limit.'))],
      fixes,
    };
    yield { share, violation };
  }
}
