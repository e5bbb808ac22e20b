/** Decides whether TiKV's Raft log follows `raftstore.raftdb-path`. Source: TiKV, `TikvConfig::validate`, and tikv/tikv#15771. */

import { atLeast } from '../../base/facts/versions';
import { booleanOf } from '../../base/text/tree/scalar';
import type { InstanceSettings } from './instance-settings';

export const raftdbPathKey = 'raftstore.raftdb-path';
export const raftEngineDirKey = 'raft-engine.dir';

/** From this release on, Raft Engine's default folder is inside `raftstore.raftdb-path`. */
const inheritsPathSince = 'v7.6.0';

/** Returns true if Raft Engine holds the Raft log, and not a second RocksDB. */
export function hasRaftEngine({ word }: InstanceSettings): boolean {
  return booleanOf(word('raft-engine.enable'), 'tiup') === true;
}

/**
 * Returns what becomes of `raftstore.raftdb-path`, if it is the only folder that is stated for the Raft log. RocksDB keeps
 * the log there (`used`). Raft Engine keeps it in the data directory (`ignored`), or in a folder inside (`inherited`).
 */
export function raftdbPathUse(settings: InstanceSettings): 'used' | 'ignored' | 'inherited' | undefined {
  if (!settings.stated(raftdbPathKey) || settings.stated(raftEngineDirKey)) return undefined;
  if (!hasRaftEngine(settings)) return 'used';
  return atLeast(settings.version, inheritsPathSince) ? 'inherited' : 'ignored';
}
