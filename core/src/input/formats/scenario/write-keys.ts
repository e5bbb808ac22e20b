/** The keys of a scenario file that are about writes. In a `path`, `events[]` is any item of the list `events`. */
import { tr } from '../../../base/messages/message';
import type { KeySpec } from '../schema/key-spec';

export const writeKeys: readonly KeySpec[] = [
  {
    path: 'events[].table',
    type: { kind: 'text' },
    description: tr(
      'A table from `workload.tables` in the plan file. Without it, `do: write` spreads evenly over all data.',
    ),
    example: 'orders',
  },
  {
    path: 'events[].rate',
    type: { kind: 'quantity', dimension: 'byteRate', min: '1 B/s', max: '1 TB/s', interval: false },
    description: tr(
      'The rate at which `do: write` adds rows and their indexes, for one replica before compression.',
    ),
    example: '20 MB/s',
  },
  {
    path: 'events[].for',
    type: { kind: 'quantity', dimension: 'duration', min: '1 s', max: '10 years', interval: false },
    description: tr('How long `do: write` lasts.'),
    example: '6 h',
  },
  {
    path: 'events[].share',
    type: { kind: 'quantity', dimension: 'share', min: '0', max: '100 %', interval: false },
    description: tr('The share of the rows that `do: delete` removes.'),
    example: '80 %',
  },
  {
    path: 'events[].regions',
    type: { kind: 'quantity', dimension: 'count', min: '1', max: '1000', interval: false },
    description: tr('The Regions that `do: split` cuts the table into. TiDB allows at most 1,000.'),
    example: '96',
  },
  {
    path: 'writes',
    type: { kind: 'word', words: ['plan'] },
    description: tr(
      'With `plan`, the writes and growth of the plan file continue during the whole simulation.',
    ),
    example: 'plan',
  },
];

/** The additional metrics that a scenario's `expect` list may name if the scenario writes data. */
export const writeMetrics = [
  {
    name: 'accepted',
    dimension: 'share',
    description: tr('The share of the attempted writes that the cluster accepts, in bytes.'),
  },
  {
    name: 'written',
    dimension: 'byteRate',
    description: tr('Bytes a second that the cluster accepts.'),
  },
  {
    name: 'hottest',
    dimension: 'share',
    description: tr('The share of the writes that go to leaders on the busiest store.'),
  },
  {
    name: 'regions',
    dimension: 'count',
    description: tr('The number of Regions in the cluster.'),
  },
  {
    name: 'writes.lowSpaceMs',
    dimension: 'duration',
    description: tr('When the first store is low on space.'),
  },
  {
    name: 'writes.fullMs',
    dimension: 'duration',
    description: tr('When the first write is refused for lack of space.'),
  },
] as const;
