import { tr } from '../../../../base/messages/message';
import type { KeySpec } from '../../schema/key-spec';
import { byteRateType, bytesUpTo } from './types';

/**
 * Returns the plan keys for the hardware of one machine. `path` is their parent, such as `hardware.tikv` or
 * `hosts.*`. With `interval: false`, a key takes a single value and not `{low, mid, high}`.
 */
export function machineKeysAt(path: string): KeySpec[] {
  return [
    {
      path: `${path}.cpu`,
      type: { kind: 'quantity', dimension: 'cores', min: '0.1', max: '4096', interval: false },
      description: tr('Cores (hardware threads) of the machine.'),
      example: '16',
    },
    {
      path: `${path}.memory`,
      type: { ...bytesUpTo('256 TiB'), min: '1 MB', context: 'memory', interval: false },
      description: tr('Memory of the machine.'),
      example: '64 GiB',
    },
    {
      path: `${path}.disk`,
      type: { ...bytesUpTo('10 PB'), min: '1 MB', interval: false },
      description: tr('The one data disk of the machine; `disks` lists several.'),
      example: '1.5 TB',
    },
    {
      path: `${path}.disks`,
      type: { kind: 'list' },
      description: tr(
        'The data disks of the machine. `[{ iops: 20000 }]` states the speed alone, for a size that stands elsewhere.',
      ),
    },
    {
      path: `${path}.disks[]`,
      type: { kind: 'map' },
      description: tr('A data disk.'),
    },
    {
      path: `${path}.disks[].path`,
      type: { kind: 'text', pattern: /^\/.*$/ },
      description: tr('Where it is mounted. An instance uses the disk whose path its data_dir begins with.'),
      example: '/data1',
    },
    {
      path: `${path}.disks[].size`,
      type: { ...bytesUpTo('10 PB'), min: '1 MB', interval: false },
      description: tr('Size of the disk.'),
      example: '1.5 TB',
    },
    {
      path: `${path}.disks[].iops`,
      type: { kind: 'quantity', dimension: 'rate', min: '0', max: '100000000', interval: false },
      description: tr('Operations per second.'),
      example: '20000',
    },
    {
      path: `${path}.disks[].bandwidth`,
      type: { ...byteRateType, interval: false },
      description: tr('Bytes read or written per second.'),
      example: '500 MB/s',
    },
    {
      path: `${path}.numa`,
      type: { kind: 'integer', min: 1, max: 64 },
      description: tr('NUMA nodes of the machine.'),
      example: '2',
    },
  ];
}
