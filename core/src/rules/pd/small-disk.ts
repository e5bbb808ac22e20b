import { advisedPdBytes } from '../../base/facts/hardware';
import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import type { Rule } from '../rule';

// TiDB Operator's examples give PD 10Gi, which holds etcd's largest database of 8 GiB. So only less than that is reported.
export const smallDisk: Rule = {
  code: 'pd/small-disk',
  severity: 'information',
  title: tr('Little disk for PD'),
  check: function* (_, context) {
    const pdWithSmallDisk = context
      .ofRole('pd')
      .find(({ resources: { diskBytes } }) => diskBytes?.at && diskBytes.value < advisedPdBytes / 2);
    const disk = pdWithSmallDisk?.resources.diskBytes;
    // Skip a trial cluster, which has fewer than three PD or TiKV, because small disks are expected there.
    if (
      pdWithSmallDisk === undefined ||
      disk?.at === undefined ||
      context.ofRole('pd').length < 3 ||
      context.tikv.length < 3
    )
      return;
    yield {
      at: disk.at,
      template: tr(
        'PD ({id}) has {disk} of disk. Its data, write-ahead log and log files may fill the disk, which stops PD. Give it 20 GB or more.',
      ),
      args: {
        disk: printBytes(disk.value, disk.value % 2 ** 30 === 0 ? 'binary' : 'decimal'),
        id: pdWithSmallDisk.id,
      },
    };
  },
};
