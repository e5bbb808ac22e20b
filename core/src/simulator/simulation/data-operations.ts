import { presplit, scatter } from '../writes/presplit';
import type { DataChange } from './script/script';
import type { Progress, Stage } from './stage';

/** The statement returns at once, except a load and a scatter. Space returns later. */
export function changeData(stage: Stage, progress: Progress, change: DataChange): void {
  const { writing, world, pd, nowMs } = stage;
  if (writing === undefined) return;
  const { writes } = writing;
  // Applications go on sending while the cluster is down; a statement fails.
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
    // Empty Regions meet no limit.
    if (pieces.some(({ bytes, regions }) => bytes > regions * 1024 ** 2))
      progress.limit = pd.pace.limitOf(progress.moves);
    stage.ledger.recount();
    pd.reconsiderLeaders();
  }
  writes.measure();
}
