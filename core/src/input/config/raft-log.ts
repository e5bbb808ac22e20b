/** Decides whether TiKV's Raft log follows `raftstore.raftdb-path`. Source: TiKV, `TikvConfig::validate`, and tikv/tikv#15771. */

import { atLeast } from '../../base/facts/versions';
import type { InstanceSettings } from './instance-settings';
import { hasRaftEngine } from './storage-engine';

export const raftdbPathKey = 'raftstore.raftdb-path';
export const raftEngineDirKey = 'raft-engine.dir';

/** From this release on, Raft Engine's default folder is inside `raftstore.raftdb-path`. */
const inheritsPathSince = 'v7.6.0';

/**
 * Returns what becomes of `raftstore.raftdb-path`, if it is the only folder that is stated for the Raft log. RocksDB keeps
 * the log there (`used`). Raft Engine keeps it in the data directory (`ignored`), or in a folder inside (`inherited`).
 */
export function raftdbPathUse(settings: InstanceSettings): 'used' | 'ignored' | 'inherited' | undefined {
  if (!settings.stated(raftdbPathKey) || settings.stated(raftEngineDirKey)) return undefined;
  if (!hasRaftEngine(settings)) return 'used';
  return atLeast(settings.version, inheritsPathSince) ? 'inherited' : 'ignored';
}
