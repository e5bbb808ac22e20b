import { advisedStoreBytes } from '../../base/facts/hardware';
import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { regionSplitBytes } from '../../input/config/region-size';
import type { Rule } from '../rule';
import { storesIn } from './example';

/** What one store takes in by PD's default limit, 15 a minute. */
const regionsAnHour = 15 * 60;

export const storeTooLarge: Rule = {
  code: 'resources/store-too-large',
  severity: 'information',
  title: tr('A TiKV with more than 4 TB of disk'),
  why: tr(
    'TiDB’s documentation advises no more than 4 TB on NVMe for one TiKV, and 1.5 TB on other SSD. A larger store carries more Regions than its Raft threads were made for, takes a day to be refilled through PD’s store limit, and takes more with it when it fails. Two TiKV on the machine, each with its own disk, do better.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/hardware-and-software-requirements',
    'https://docs.pingcap.com/tidb/stable/massive-regions-best-practices',
  ],
  example: {
    bad: storesIn(1),
    good: storesIn(1, '  tikv:\n    raftstore.capacity: 3TiB\n'),
    beside: { 'topology.plan.yaml': 'hardware:\n  tikv: { disk: 8 TB }\n' },
  },
  check: function* (cluster, context) {
    const large = context.tikv.filter(
      ({ resources }) => (resources.diskBytes?.value ?? 0) > advisedStoreBytes,
    );
    const [first] = large;
    const disk = first?.resources.diskBytes;
    if (first === undefined || disk === undefined) return;
    yield {
      at: first.head,
      template: tr(
        '{store} has {disk} (stores like it: {count}): 4 TB are the most that is advised. To refill it takes at least {hours} h at PD’s default store limit.',
      ),
      args: {
        store: first.id,
        disk: printBytes(disk.value, disk.origin === 'plan' ? 'decimal' : 'binary'),
        count: large.length,
        hours: Math.round((disk.value * 0.8) / (regionsAnHour * regionSplitBytes(cluster))),
      },
    };
  },
};
