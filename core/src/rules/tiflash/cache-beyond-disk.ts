import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { related, valueFix } from '../messages';
import type { Rule } from '../rule';
import { scalarSetting } from '../settings';
import { disaggregatedNodes } from './disaggregation';

/** The fraction of the disk that the fix gives to the cache, so that logs and spilled query data have room. */
const maxCacheShare = 0.9;

const capacityKey = 'storage.remote.cache.capacity';

export const cacheBeyondDisk: Rule = {
  code: 'tiflash/cache-beyond-disk',
  severity: 'warning',
  onFragments: true,
  title: tr('A cache larger than its disk'),
  varyingArgs: ['store'],
  check: function* (cluster, context) {
    const reportedSettings = new Set<unknown>();
    for (const { instance, mode } of disaggregatedNodes(cluster, context)) {
      const capacity = scalarSetting(cluster, instance, capacityKey);
      const disk = instance.resources.diskBytes;
      if (
        mode !== 'compute' ||
        capacity === undefined ||
        disk === undefined ||
        reportedSettings.has(capacity)
      )
        continue;
      const isByteCount = /^\d{1,15}$/.test(capacity.text);
      if (!isByteCount || Number(capacity.text) <= disk.value) continue;
      reportedSettings.add(capacity);
      const suggestedBytes = Math.floor((disk.value * maxCacheShare) / 1e9) * 1e9;
      yield {
        at: capacity,
        template: tr(
          'The cache of {store} may grow to {cache}, but its disk has only {disk}. The disk fills before TiFlash evicts anything. Make the cache smaller.',
        ),
        args: { store: instance.id, cache: printBytes(Number(capacity.text)), disk: printBytes(disk.value) },
        fixes: suggestedBytes > 0 ? valueFix(capacity, String(suggestedBytes)) : [],
        related: [related(disk.at, tr('The disk.'))],
      };
    }
  },
};
