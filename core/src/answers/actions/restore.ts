/**
 * Restores a backup into a new cluster. Sources: the pages br-snapshot-manual of TiDB's docs and backup-restore-cr of
 * TiDB Operator's docs.
 */

import { tr } from '../../base/messages/message';
import type { Access, Action } from './action';
import { kubectl } from './kubectl';
import { tlsFlags } from './pd-ctl';
import { destroys } from './processes';
import { wordOr } from './shell';
import { tiupCommand } from './tiup';

const writes = tr('Writes after the backup are lost.');

function onTiup(old: Access): string[] {
  const version = wordOr('VERSION', old.version);
  const access = { ...old, cluster: '' };
  return [
    tiupCommand(access, 'deploy', `${version} new-cluster.yaml`),
    tiupCommand(access, 'start', '--init'),
    `tiup br:${version} restore full --pd "\${NEW_PD:?}" --storage "\${BACKUP:?}"${tlsFlags(access).replace('--cacert', '--ca')}`,
  ].map((command) => command.replaceAll(`\${CLUSTER}`, `\${NEW_CLUSTER:?}`));
}

/**
 * Returns an action that restores a backup. The user writes the new cluster's file, and on Kubernetes a Restore
 * object. In the modelled state, the old nodes represent the new nodes.
 */
export function restoreBackup(): Action {
  return {
    commands: (access) =>
      access.platform === 'tiup'
        ? onTiup(access)
        : [
            kubectl(access, 'apply', '-f new-cluster.yaml'),
            kubectl(access, 'wait', '-f new-cluster.yaml --for=condition=Ready --timeout=30m'),
            kubectl(access, 'apply', '-f restore.yaml'),
            kubectl(access, 'wait', '-f restore.yaml --for=condition=Complete --timeout=-1s'),
          ],
    apply: (state) => ({ state: { ...state, dead: new Set(), recovery: {} } }),
    undo: destroys(writes),
  };
}
