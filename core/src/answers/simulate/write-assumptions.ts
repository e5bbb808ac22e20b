/** Lists the assumptions of a simulation with writes. */

import { type Message, message, tr } from '../../base/messages/message';
import { printBytes, printNumber } from '../../base/units/print';
import type { Ending } from './ending';

const messages = {
  costs: tr(
    'Each byte takes {disk} bytes on the disk of each replica, and causes {work} bytes of traffic there. The plan file can override compression_ratio, space_amplification and disk_work.',
  ),
  ceiling: tr(
    'One Region is assumed to take {rows} rows (from {low} to {high}) or {bytes} a second. No ceiling is published: the plan file can override hot_region_rows and hot_region_bytes.',
  ),
  indexes: tr(
    'Secondary indexes are assumed to have random values. An index on a rising column, such as a time, has a hot Region.',
  ),
  partitions: tr(
    'All partitions are assumed to take inserts, as with HASH. With RANGE by time, only the newest does.',
  ),
  plan: tr(
    'The writes in the plan file go on at a steady rate, day and night. The data growth counts as inserts, and the other writes overwrite rows.',
  ),
  speed: tr(
    'The cores or the disk bandwidth of TiKV are unknown, so they limit nothing here. Give them under `hardware` in the plan file.',
  ),
  delete: tr(
    'Deleted rows are assumed to go within one round of TiKV’s compaction check, if they are 20 % of the table. TiKV promises no time: it can take weeks.',
  ),
  collection: tr('No long transaction, backup or changefeed is assumed to hold garbage collection back.'),
  log: tr(
    'Each written byte is assumed to take {log} bytes of Raft log on disk. A Region that has reached raft-log-gc-size-limit or raft-log-gc-count-limit counts as staying there.',
  ),
  catchUp: tr(
    'Each row is assumed to be one entry of the Raft log. A store that catches up counts for quorums at once.',
  ),
};

/** Returns only the assumptions that are relevant to what was simulated. */
export function writeAssumptions({ stage, script }: Ending): Message[] {
  if (stage.writing === undefined) return [];
  const { costs, record, pieces, disks, absences, writing } = stage.writing.writes;
  const dataChanges = script.steps.flatMap((step) => (step.kind === 'do' && step.data) || []);
  const hasChange = (kind: string) => dataChanges.some((change) => change.kind === kind);
  // `offered` is the total of the bytes that clients tried to write.
  const hasWrites = record.offered > 0;
  // A *part* is a table's rows or one of its indexes. Find the parts that receive writes. If the plan's workload runs
  // (`isPlanned`), they all do.
  const parts = pieces.ranges
    .map(({ part }) => part)
    .filter(
      ({ table }) =>
        writing.isPlanned || dataChanges.some((change) => change.kind === 'write' && change.table === table),
    );
  const hotRegionRows = costs.sheet.value('hot_region_rows');
  const applies: Record<keyof typeof messages, boolean> = {
    costs: hasWrites,
    // A *tail* is a point where rising keys are inserted. With only one, a single Region takes all inserts.
    ceiling: hasWrites && (record.hot !== undefined || parts.some(({ tails }) => tails === 1)),
    indexes: parts.some(({ isRows }) => !isRows),
    partitions: parts.some(({ partitions }) => partitions > 1),
    plan: writing.isPlanned,
    speed: disks.some(({ mayBeTooSlow }) => mayBeTooSlow),
    delete: hasChange('delete'),
    collection: hasChange('delete') || hasChange('drop'),
    log: disks.some(({ peakKeptLogBytes }) => peakKeptLogBytes > 0),
    catchUp: hasWrites && absences.caughtUp.size > 0,
  };
  const args = {
    disk: printNumber(costs.diskPerByte),
    log: printNumber(absences.rule.diskPerByte),
    work: printNumber(costs.figure('disk_work')),
    rows: printNumber(hotRegionRows?.mid ?? 0),
    low: printNumber(hotRegionRows?.low ?? 0),
    high: printNumber(hotRegionRows?.high ?? 0),
    bytes: printBytes(costs.figure('hot_region_bytes')),
  };
  const kinds = new Set(Object.entries(applies).flatMap(([kind, isRelevant]) => (isRelevant ? kind : [])));
  return Object.entries(messages).flatMap(([kind, template]) =>
    kinds.has(kind) ? message(template, args) : [],
  );
}
