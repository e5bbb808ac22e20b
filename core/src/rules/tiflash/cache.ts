import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';
import { disaggregatedNodes, settingOf } from './disaggregation';
import { disaggregated } from './example';

const needed = ['storage.remote.cache.dir', 'storage.remote.cache.capacity'] as const;

export const cache: Rule = {
  code: 'tiflash/cache',
  severity: 'warning',
  title: tr('A Compute Node without a local cache'),
  why: tr(
    'A Compute Node keeps what it read from S3 in `storage.remote.cache.dir`, up to `storage.remote.cache.capacity` bytes. Without either it has no cache: every query reads from S3 again, which is slow and paid by the request.',
  ),
  sources: ['https://docs.pingcap.com/tidb/stable/tiflash-disaggregated-and-s3'],
  example: {
    bad: disaggregated().replace('      storage.remote.cache.capacity: 800000000000\n', ''),
    good: disaggregated(),
  },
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
