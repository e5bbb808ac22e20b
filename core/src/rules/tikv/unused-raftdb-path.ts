/** Reports a folder for the Raft log that Raft Engine does not use. */

import { tr } from '../../base/messages/message';
import { isTiKV } from '../../input/cluster/cluster';
import { instanceSettings } from '../../input/config/instance-settings';
import { raftdbPathKey, raftdbPathUse } from '../../input/config/raft-log';
import type { Rule } from '../rule';
import { findSetting, scalarSetting } from '../settings';

export const unusedRaftdbPath: Rule = {
  code: 'tikv/unused-raftdb-path',
  severity: 'warning',
  title: tr('A folder for the Raft log that is not used'),
  varyingArgs: ['path'],
  check: function* (cluster, context) {
    if (findSetting(cluster, context, 'tikv', raftdbPathKey).length === 0) return;
    const settingsOf = instanceSettings(cluster, 'tikv');
    const places = cluster.instances
      .filter((store) => isTiKV(store) && raftdbPathUse(settingsOf(store)) === 'ignored')
      .flatMap((store) => scalarSetting(cluster, store, raftdbPathKey) ?? []);
    for (const at of new Set(places))
      yield {
        at,
        template: tr(
          'Raft Engine ignores `raftstore.raftdb-path` in {version}, so the Raft log is in the data directory, and not in {path}. Give new stores `raft-engine.dir`. An existing store does not start if that folder changes.',
        ),
        args: { path: at.text, version: settingsOf(undefined).version },
      };
  },
};
