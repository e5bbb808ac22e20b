import { advisedStoreBytes } from '../../base/facts/hardware';
import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { regionSplitBytes } from '../../input/config/region-size';
import type { Rule } from '../rule';

/** The Regions that one store can receive in an hour at PD's default store limit of 15 a minute. */
const regionsPerHour = 15 * 60;

export const storeTooLarge: Rule = {
  code: 'resources/store-too-large',
  severity: 'information',
  title: tr('A TiKV with more than 4 TB of disk'),
  check: function* (cluster, context) {
    const largeStores = context.tikv.filter(
      ({ resources }) => (resources.diskBytes?.value ?? 0) > advisedStoreBytes,
    );
    const [first] = largeStores;
    const disk = first?.resources.diskBytes;
    if (first === undefined || disk === undefined) return;
    yield {
      at: first.head,
      template: tr(
        '{store} has {disk} (stores like it: {count}), but at most 4 TB is advised. Refilling it takes at least {hours} h at PD’s default store limit.',
      ),
      args: {
        store: first.id,
        disk: printBytes(disk.value, disk.origin === 'plan' ? 'decimal' : 'binary'),
        count: largeStores.length,
        // Assume that the disk is 80 % full, which is PD's default `low-space-ratio`.
        hours: Math.round((disk.value * 0.8) / (regionsPerHour * regionSplitBytes(cluster))),
      },
    };
  },
};
