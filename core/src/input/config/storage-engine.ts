/** The settings that decide how a store keeps its data. */

import type { MapNode } from '../../base/text/tree/node';
import { asScalar } from '../../base/text/tree/walk';
import type { TiFlashMode } from '../cluster/cluster';
import { findPath } from '../formats/keys';

/** Whether a value names Partitioned Raft KV, which has two names. Source: TiKV, src/storage/config.rs, EngineType. */
export function isPartitionedEngine(name: string | undefined): boolean {
  return name === 'partitioned-raft-kv' || name === 'raft-kv2';
}

/** The engine that a map of settings names, if any. */
export function engineIn(map: MapNode | undefined): string | undefined {
  return asScalar(findPath(map, 'storage.engine')?.value)?.text;
}

/** Returns the mode that `flash.disaggregated_mode` gives a TiFlash, or undefined if it gives none. */
export function tiflashModeIn(config: MapNode | undefined): TiFlashMode | undefined {
  const mode = asScalar(findPath(config, 'flash.disaggregated_mode')?.value)?.text;
  if (mode === 'tiflash_write') return 'write';
  return mode === 'tiflash_compute' ? 'compute' : undefined;
}
