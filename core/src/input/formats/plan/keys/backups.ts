/** `backups`. */
import { tr } from '../../../../base/messages/message';
import type { KeySpec } from '../../schema/key-spec';
import { time } from './types';

export const backups: readonly KeySpec[] = [
  {
    path: 'backups',
    type: { kind: 'map' },
    description: tr('What BR keeps in object storage. `prices.s3` gives its price.'),
  },
  {
    path: 'backups.snapshots',
    type: { kind: 'integer', min: 1, max: 10_000 },
    description: tr('How many full snapshots are kept.'),
    fallback: '1',
    example: '7',
  },
  {
    path: 'backups.log',
    type: time('10 years'),
    description: tr(
      'How long the log backup is kept, for a restore to a point in time. By default there is none.',
    ),
    example: '7 days',
  },
];
