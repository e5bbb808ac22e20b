import { advisedPdBytes } from '../../base/facts/hardware';
import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { exampleTopology } from '../example';
import type { Rule } from '../rule';

const plan = (disk: string) => `hardware:\n  pd: { disk: ${disk} }\n`;

export const smallDisk: Rule = {
  code: 'pd/small-disk',
  severity: 'information',
  title: tr('Little disk for PD'),
  why: tr(
    'PD’s database may grow to 8 GB, and its write-ahead log, snapshots and logs need room too. When the disk is full, PD stops accepting writes: it elects no leader, or has one that schedules by old data. 20 GB are enough for all of it.',
  ),
  sources: [
    'https://github.com/tikv/pd/issues/5976',
    'https://docs.pingcap.com/tidb/stable/pd-configuration-file',
  ],
  liveCheck: 'df -h',
  example: {
    path: 'topology.plan.yaml',
    bad: plan('8 GB'),
    good: plan('100 GB'),
    beside: { 'topology.yaml': exampleTopology() },
  },
  check: function* (_, context) {
    const [small] = context.ofRole('pd').flatMap(({ id, resources: { diskBytes: disk } }) => {
      return disk?.at !== undefined && disk.value < advisedPdBytes
        ? [{ id, value: disk.value, at: disk.at }]
        : [];
    });
    // A cluster to try things has little of everything.
    if (small === undefined || context.ofRole('pd').length < 3 || context.tikv.length < 3) return;
    yield {
      at: small.at,
      template: tr(
        '{disk} of disk for PD ({id}): its data, their log and its own logs may fill it, and PD stops. Give it 20 GB or more.',
      ),
      args: {
        disk: printBytes(small.value, small.value % 2 ** 30 === 0 ? 'binary' : 'decimal'),
        id: small.id,
      },
    };
  },
};
