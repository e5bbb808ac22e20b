import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { related, valueFix } from '../messages';
import type { Rule } from '../rule';
import { scalarSetting } from '../settings';
import { disaggregatedNodes } from './disaggregation';

/** The fraction of its disk that the fix gives a cache, so that logs and spilled data have room. */
const shareMax = 0.9;

const capacity = 'storage.remote.cache.capacity';

export const cacheBeyondDisk: Rule = {
  code: 'tiflash/cache-beyond-disk',
  severity: 'warning',
  title: tr('A cache larger than its disk'),
  perPlace: ['store'],
  check: function* (cluster, context) {
    const seen = new Set<unknown>();
    for (const { instance, mode } of disaggregatedNodes(cluster, context)) {
      const at = scalarSetting(cluster, instance, capacity);
      const disk = instance.resources.diskBytes;
      if (mode !== 'compute' || at === undefined || disk === undefined || seen.has(at)) continue;
      if (!/^\d{1,15}$/.test(at.text) || Number(at.text) <= disk.value) continue;
      seen.add(at);
      const rounded = Math.floor((disk.value * shareMax) / 1e9) * 1e9;
      yield {
        at,
        template: tr(
          'The cache of {store} may take {cache}, and its disk has {disk}: it is full before TiFlash drops anything. Leave some of the disk.',
        ),
        args: { store: instance.id, cache: printBytes(Number(at.text)), disk: printBytes(disk.value) },
        fixes: rounded > 0 ? valueFix(at, String(rounded)) : [],
        related: [related(disk.at, tr('The disk.'))],
      };
    }
  },
};
