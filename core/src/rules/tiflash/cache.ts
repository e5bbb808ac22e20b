import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';
import { settingOf } from '../settings';
import { disaggregatedNodes } from './disaggregation';

const needed = ['storage.remote.cache.dir', 'storage.remote.cache.capacity'] as const;

export const cache: Rule = {
  code: 'tiflash/cache',
  severity: 'warning',
  title: tr('A Compute Node without a local cache'),
  perPlace: ['store'],
  check: function* (cluster, context) {
    const seen = new Set<unknown>();
    for (const { instance, mode, modeNode } of disaggregatedNodes(cluster, context)) {
      if (mode !== 'compute' || modeNode === undefined || seen.has(modeNode)) continue;
      const missing = needed.filter((path) => settingOf(cluster, instance, path)?.value === undefined);
      if (missing.length === 0) continue;
      seen.add(modeNode);
      yield {
        at: modeNode,
        template: tr(
          '{store} has no {missing}: it keeps nothing of what it reads from S3. Set a directory and its capacity in bytes.',
        ),
        args: { store: instance.id, missing: missing.join(', ') },
      };
    }
  },
};
