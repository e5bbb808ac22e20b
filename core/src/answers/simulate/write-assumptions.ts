/** What a simulation with writes assumes. */

import { type Message, message, type Template } from '../../base/messages/message';
import { printNumber } from '../../base/units/print';
import { printBytes } from '../../model/results/amounts';
import type { Ending } from './ending';

const messages = {
  costs: {
    en: 'Each byte takes {disk} bytes on the disk of each copy, and causes {work} bytes of traffic there. The plan can replace compression_ratio, space_amplification and disk_work.',
    'zh-cn':
      '每写入 1 字节，每个副本占用 {disk} 字节磁盘空间，并产生 {work} 字节磁盘流量。可在规划文件中覆盖 compression_ratio、space_amplification 和 disk_work。',
  },
  ceiling: {
    en: 'One Region is assumed to take {rows} rows (from {low} to {high}) or {bytes} a second. No ceiling is published: the plan can replace hot_region_rows and hot_region_bytes.',
    'zh-cn':
      '假设单个 Region 每秒可写入 {rows} 行（{low} 到 {high}）或 {bytes}。官方没有公布上限：可在规划文件中覆盖 hot_region_rows 和 hot_region_bytes。',
  },
  indexes: {
    en: 'Secondary indexes are assumed to have random values. An index on a rising column, such as a time, has a hot Region.',
    'zh-cn': '假设二级索引的值是随机的。建在递增列（如时间）上的索引会有热点 Region。',
  },
  partitions: {
    en: 'All partitions are assumed to take inserts, as with HASH. With RANGE by time, only the newest does.',
    'zh-cn': '假设所有分区都有插入（如 HASH 分区）。按时间做 RANGE 分区时，只有最新的分区有插入。',
  },
  plan: {
    en: 'The plan’s writes go on at a steady rate, day and night. Its growth is inserted, and the rest overwrites rows.',
    'zh-cn': '规划文件中的写入以恒定速率全天进行：数据增长部分为插入，其余为覆盖写。',
  },
  speed: {
    en: 'The cores or the disk bandwidth of TiKV are unknown, so they limit nothing here. Give them under `hardware` in the plan.',
    'zh-cn': 'TiKV 的核数或磁盘带宽未知，因此未作为限制。请在规划文件的 `hardware` 中填写。',
  },
  delete: {
    en: 'Deleted rows are assumed to go within one round of TiKV’s compaction check, if they are 20 % of the table. TiKV promises no time: it can take weeks.',
    'zh-cn':
      '假设已删除的行占表的 20 % 以上时，会在 TiKV 的一轮 compaction 检查内清除。TiKV 不保证时间，实际可能需要数周。',
  },
  collection: {
    en: 'No long transaction, backup or changefeed is assumed to hold garbage collection back.',
    'zh-cn': '假设没有长事务、备份或 changefeed 阻塞 GC。',
  },
  catchUp: {
    en: 'Each row is assumed to be one entry of the Raft log. A store that catches up counts for quorums at once.',
    'zh-cn': '假设每行对应一条 Raft 日志。正在追数据的 store 立即计入多数派。',
  },
} satisfies Record<string, Template>;

/** Only those that bear on what was simulated. */
export function writeAssumptions({ stage, script }: Ending): Message[] {
  if (stage.writing === undefined) return [];
  const { costs, record, pieces, disks, absences, writing } = stage.writing.writes;
  const changes = script.steps.flatMap((step) => (step.kind === 'do' && step.data) || []);
  const has = (kind: string) => changes.some((change) => change.kind === kind);
  const isWritten = record.offered > 0;
  const parts = pieces.ranges
    .map(({ part }) => part)
    .filter(
      ({ table }) =>
        writing.isPlanned || changes.some((change) => change.kind === 'write' && change.table === table),
    );
  const rows = costs.sheet.value('hot_region_rows');
  const applies: Record<keyof typeof messages, boolean> = {
    costs: isWritten,
    ceiling: isWritten && (record.hot !== undefined || parts.some(({ tails }) => tails === 1)),
    indexes: parts.some(({ isRows }) => !isRows),
    partitions: parts.some(({ partitions }) => partitions > 1),
    plan: writing.isPlanned,
    speed: disks.some(({ mayBeTooSlow }) => mayBeTooSlow),
    delete: has('delete'),
    collection: has('delete') || has('drop'),
    catchUp: isWritten && absences.caughtUp.size > 0,
  };
  const args = {
    disk: printNumber(costs.diskPerByte),
    work: printNumber(costs.figure('disk_work')),
    rows: printNumber(rows?.mid ?? 0),
    low: printNumber(rows?.low ?? 0),
    high: printNumber(rows?.high ?? 0),
    bytes: printBytes(costs.figure('hot_region_bytes')),
  };
  const kinds = new Set(Object.entries(applies).flatMap(([kind, does]) => (does ? kind : [])));
  return Object.entries(messages).flatMap(([kind, template]) =>
    kinds.has(kind) ? message(template, args) : [],
  );
}
