import { presplit, scatter } from '../writes/presplit';
import type { ScriptedDataChange } from './script/script';
import type { OperationProgress, Stage } from './stage';

/**
 * Starts an operation that writes, drops, deletes or splits data, and records its times in `progress`. A write lasts
 * for its duration, and a split until its Regions are scattered. A drop or a delete ends at once, and its disk space
 * is reclaimed later.
 */
export function changeData(stage: Stage, progress: OperationProgress, change: ScriptedDataChange): void {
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
  const [rowsRange] = ranges;
  if (change.kind === 'write') {
    const toMs = nowMs + change.forMs;
    writes.loads.push({ table: change.table, bytesPerSecond: change.bytesPerSecond, toMs });
    progress.endsMs = Math.min(toMs, stage.script.untilMs ?? toMs);
  } else if (change.kind === 'drop') writes.garbage.drop(ranges, nowMs);
  else if (change.kind === 'delete') {
    const maxPeers = Math.max(...writes.disks.map(({ storeIndex }) => world.figuresOf(storeIndex).peers));
    writes.garbage.delete(ranges, change.share, nowMs, maxPeers);
  } else if (rowsRange !== undefined) {
    const pieces = presplit(writes.pieces, rowsRange, change.regions);
    // Publish the new sizes to the world, and let PD merge the new Regions again after `split-merge-interval`.
    writes.pieces.publish();
    writes.merges.allow(pieces, nowMs + pd.described.view.config.schedule.splitMergeIntervalMs);
    progress.moves.push(...scatter(world, pd.pace, pd.choose, pieces));
    progress.endsMs = Math.max(nowMs, ...progress.moves.map(({ toMs }) => toMs));
    // Report the limit that slowed the moves, unless all Regions are empty. PD counts a Region of up to 1 MiB as empty,
    // and applies no store limit to it.
    if (pieces.some(({ bytes, regions }) => bytes > regions * 1024 ** 2))
      progress.limit = pd.pace.limitOf(progress.moves);
    stage.ledger.recount();
    pd.reconsiderLeaders();
  }
  writes.measure();
}
