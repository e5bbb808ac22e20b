import { tr } from '../../../base/messages/message';
import { printBytes } from '../../../base/units/print';
import type { Cluster } from '../../../input/cluster/cluster';
import type { RuleContext } from '../../context';
import { related } from '../../messages';
import type { Violation } from '../../rule';
import { scalarSetting } from '../../settings';
import { divideMemoryFix } from './divide-memory';
import { cacheKey, usualCacheShare } from './settings';
import { memoryShortages } from './shortages';

/** Yields each configured block cache that is too large for its process or Pod, as a violation without a template. */
export function* cachesInLimits(cluster: Cluster, context: RuleContext) {
  for (const shortages of memoryShortages(cluster, context.plan, 'cache-in-limit')) {
    const [{ taker, bytes, ofBytes }] = shortages;
    const [at, limit] = [
      scalarSetting(cluster, taker.instance, cacheKey),
      taker.instance.resources.memoryBytes,
    ];
    if (at === undefined || limit?.at === undefined) continue;
    const [share, usual] = [bytes / ofBytes, usualCacheShare(cluster, taker.instance)];
    const violation: Omit<Violation, 'template'> = {
      at,
      severity: share < 1 ? 'warning' : 'error',
      args: {
        cache: at.text,
        limit: printBytes(ofBytes, 'binary'),
        share: Math.round(share * 100),
        wanted: printBytes(Math.round(ofBytes * usual), 'binary'),
        usual: Math.round(usual * 100),
      },
      related: [related(limit.at, tr('The memory limit.'))],
      fixes: divideMemoryFix(cluster, context, shortages),
    };
    yield { share, violation };
  }
}
