/** The keys of a scenario that are about writes. */
import type { KeySpec } from '../schema/key-spec';

export const writeKeys: readonly KeySpec[] = [
  {
    path: 'events[].table',
    type: { kind: 'text' },
    description: {
      en: 'A table of the plan’s `workload.tables`. Without it, `do: write` spreads evenly over all data.',
      'zh-cn': '规划文件 `workload.tables` 中的表。省略时，`do: write` 均匀写入全部数据。',
    },
    example: 'orders',
  },
  {
    path: 'events[].rate',
    type: { kind: 'quantity', dimension: 'byteRate', min: '1 B/s', max: '1 TB/s', interval: false },
    description: {
      en: 'New rows for `do: write`: one copy with its indexes, before compression.',
      'zh-cn': '`do: write` 写入新行的速率：单副本，含索引，压缩前。',
    },
    example: '20 MB/s',
  },
  {
    path: 'events[].for',
    type: { kind: 'quantity', dimension: 'duration', min: '1 s', max: '10 years', interval: false },
    description: { en: 'How long `do: write` lasts.', 'zh-cn': '`do: write` 的持续时间。' },
    example: '6 h',
  },
  {
    path: 'events[].share',
    type: { kind: 'quantity', dimension: 'share', min: '0', max: '100 %', interval: false },
    description: {
      en: 'The share of the rows that `do: delete` removes.',
      'zh-cn': '`do: delete` 删除的行所占比例。',
    },
    example: '80 %',
  },
  {
    path: 'events[].regions',
    type: { kind: 'quantity', dimension: 'count', min: '1', max: '1000', interval: false },
    description: {
      en: 'The Regions that `do: split` cuts the table into. TiDB allows at most 1,000.',
      'zh-cn': '`do: split` 将表切分成的 Region 数。TiDB 最多允许 1,000 个。',
    },
    example: '96',
  },
  {
    path: 'writes',
    type: { kind: 'word', words: ['plan'] },
    description: {
      en: 'With `plan`, the plan’s writes and growth go on during the whole simulation.',
      'zh-cn': '设为 `plan` 时，规划文件中的写入与数据增长贯穿整个模拟过程。',
    },
    example: 'plan',
  },
];

/** What `expect` may name where data is written. */
export const writeMetrics = [
  {
    name: 'accepted',
    dimension: 'share',
    description: {
      en: 'The share of all offered bytes that is accepted.',
      'zh-cn': '被接受的写入占全部写入的比例。',
    },
  },
  {
    name: 'written',
    dimension: 'byteRate',
    description: { en: 'Bytes a second that the cluster accepts.', 'zh-cn': '集群每秒接受的字节数。' },
  },
  {
    name: 'hottest',
    dimension: 'share',
    description: {
      en: 'The share of the writes that the busiest store leads.',
      'zh-cn': 'leader 位于最忙 store 的写入占比。',
    },
  },
  {
    name: 'regions',
    dimension: 'count',
    description: { en: 'Regions of the cluster.', 'zh-cn': '集群的 Region 数。' },
  },
  {
    name: 'writes.lowSpaceMs',
    dimension: 'duration',
    description: { en: 'When the first store is low on space.', 'zh-cn': '首个 store 空间不足的时间。' },
  },
  {
    name: 'writes.fullMs',
    dimension: 'duration',
    description: {
      en: 'When the first write is refused for lack of space.',
      'zh-cn': '首次因空间不足拒绝写入的时间。',
    },
  },
] as const;
