/** `backups`. */
import type { KeySpec } from '../../schema/key-spec';
import { time } from './types';

export const backups: readonly KeySpec[] = [
  {
    path: 'backups',
    type: { kind: 'map' },
    description: {
      en: 'What BR keeps in object storage. `prices.s3` gives its price.',
      'zh-cn': 'BR 保存在对象存储中的备份，按 `prices.s3` 计价。',
    },
  },
  {
    path: 'backups.snapshots',
    type: { kind: 'integer', min: 1, max: 10_000 },
    description: { en: 'How many full snapshots are kept.', 'zh-cn': '保留的全量快照备份份数。' },
    fallback: '1',
    example: '7',
  },
  {
    path: 'backups.log',
    type: time('10 years'),
    description: {
      en: 'How long the log backup is kept, for a restore to a point in time. By default there is none.',
      'zh-cn': '日志备份的保留时长，用于按时间点恢复（PITR）。默认不开启日志备份。',
    },
    example: '7 days',
  },
];
