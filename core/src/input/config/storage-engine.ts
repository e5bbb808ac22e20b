/** Reads in which engines TiKV keeps its data and its Raft log. */

import type { MapNode } from '../../base/text/tree/node';
import { booleanOf } from '../../base/text/tree/scalar';
import { asScalar } from '../../base/text/tree/walk';
import { findPath } from '../formats/keys';
import type { InstanceSettings } from './instance-settings';

/** Returns whether a value is either name of Partitioned Raft KV. Source: TiKV, src/storage/config.rs, EngineType. */
export function isPartitionedEngine(name: string | undefined): boolean {
  return name === 'partitioned-raft-kv' || name === 'raft-kv2';
}

/** Returns the engine that a map of settings names, if any. */
export function engineIn(map: MapNode | undefined): string | undefined {
  return asScalar(findPath(map, 'storage.engine')?.value)?.text;
}

/** Returns true if Raft Engine holds the Raft log, and not a second RocksDB. */
export function hasRaftEngine({ word }: InstanceSettings): boolean {
  return booleanOf(word('raft-engine.enable'), 'tiup') === true;
}
