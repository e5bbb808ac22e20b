import { presplit, scatter } from '../writes/presplit';
import type { DataChange } from './script/script';
import type { Progress, Stage } from './stage';

/** Starts a data operation. It ends at once, except for a load or a scatter. Disk space is reclaimed later. */
export function changeData(stage: Stage, progress: Progress, change: DataChange): void {
  const { writing, world, pd, nowMs } = stage;
  if (writing === undefined) return;
  const { writes } = writing;
  // Applications keep sending writes while PD is down, but other statements fail.
  if (change.kind !== 'write' && !pd.hasMajority) {
    progress.refusal = 'no-pd';
    return;
  }
  [progress.startsMs, progress.endsMs] = [nowMs, nowMs];
  const ranges = change.table === undefined ? [] : writes.pieces.rangesOf(change.table);
  const [rows] = ranges;
  if (change.kind === 'write') {
    const toMs = nowMs + change.forMs;
    writes.loads.push({ table: change.table, bytesPerSecond: change.bytesPerSecond, toMs });
    progress.endsMs = Math.min(toMs, stage.script.untilMs ?? toMs);
  } else if (change.kind === 'drop') writes.garbage.drop(ranges, nowMs);
  else if (change.kind === 'delete') {
    const peers = Math.max(...writes.disks.map(({ place }) => world.momentOf(place).peers));
    writes.garbage.delete(ranges, change.share, nowMs, peers);
  } else if (rows !== undefined) {
    const pieces = presplit(writes.pieces, rows, change.regions);
    writes.pieces.publish();
    writes.merges.allow(pieces, nowMs + pd.cluster.view.config.schedule.splitMergeIntervalMs);
    progress.moves.push(...scatter(world, pd.pace, pd.choose, pieces));
    progress.endsMs = Math.max(nowMs, ...progress.moves.map(({ toMs }) => toMs));
    // Store limits do not apply to empty Regions.
    if (pieces.some(({ bytes, regions }) => bytes > regions * 1024 ** 2))
      progress.limit = pd.pace.limitOf(progress.moves);
    stage.ledger.recount();
    pd.reconsiderLeaders();
  }
  writes.measure();
}
