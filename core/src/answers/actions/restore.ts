/**
 * Restores a backup into a new cluster. Sources: the pages br-snapshot-manual of TiDB's docs and backup-restore-cr of
 * TiDB Operator's docs.
 */

import { tr } from '../../base/messages/message';
import type { Action, ClusterAccess } from './action';
import { kubectl } from './kubectl';
import { tlsFlags } from './pd-ctl';
import { irreversible } from './processes';
import { wordOrVariable } from './shell';
import { loginFlags, tiupCommand } from './tiup';

const laterWritesLost = tr('Writes after the backup are lost.');

/** Returns the commands for TiUP. They name the new cluster by the shell variable `NEW_CLUSTER`. */
function tiupRestoreCommands(oldAccess: ClusterAccess): string[] {
  const version = wordOrVariable('VERSION', oldAccess.version);
  // An empty name prints as `${CLUSTER}`, which is replaced below.
  const access = { ...oldAccess, cluster: '' };
  return [
    tiupCommand(access, 'deploy', `${version} new-cluster.yaml${loginFlags(access)}`),
    tiupCommand(access, 'start', '--init'),
    `tiup br:${version} restore full --pd "\${NEW_PD:?}" --storage "\${BACKUP:?}"${tlsFlags(access).replace('--cacert', '--ca')}`,
  ].map((command) => command.replaceAll(`\${CLUSTER}`, `\${NEW_CLUSTER:?}`));
}

/**
 * Returns an action that restores a backup. The user writes `new-cluster.yaml`, and on Kubernetes also a Restore
 * object. The model does not know the new nodes, so it treats the old nodes as alive again.
 */
export function restoreBackup(): Action {
  return {
    commands: (access) =>
      access.platform === 'tiup'
        ? tiupRestoreCommands(access)
        : [
            kubectl(access, 'apply', '-f new-cluster.yaml'),
            kubectl(access, 'wait', '-f new-cluster.yaml --for=condition=Ready --timeout=30m'),
            kubectl(access, 'apply', '-f restore.yaml'),
            kubectl(access, 'wait', '-f restore.yaml --for=condition=Complete --timeout=-1s'),
          ],
    apply: (state) => ({ state: { ...state, dead: new Set(), recovery: {} } }),
    undo: irreversible(laterWritesLost),
  };
}
