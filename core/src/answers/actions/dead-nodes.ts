/** How nodes whose machines are dead are replaced. Source: pingcap/tiup, Manager.ScaleIn, ScaleOut and DestroyTombstone. */

import { tr } from '../../base/messages/message';
import type { Action } from './action';
import { withRevived } from './action';
import { kubectl, podCommands, scaleCommand, workloadOf } from './kubectl';
import { byNamespace, podName } from './pods';
import { destroys, idsOf, type NodeName, withRecovery } from './processes';
import { shellWord } from './shell';
import { removeNodes, scaleOutCommands } from './tiup';

export const scaleOutEndsWithError = tr(
  'If the machine of {id} is dead, scale-out starts the new nodes and then ends with an error there. Go on once they are Up.',
);

const deleted = tr('The nodes’ data is deleted.');

/** Takes nodes out at once. A store that PD still counts needs `drainStores` instead. */
export function dropNodes(nodes: readonly NodeName[]): Action {
  return { ...removeNodes(nodes, true), undo: destroys(deleted) };
}

/** TiUP lists them until they are Tombstone and pruned by force. */
export function drainStores(stores: readonly NodeName[]): Action {
  return { ...removeNodes(stores, false), undo: destroys(deleted) };
}

/** Kubernetes makes the Pods anew, empty. TiDB Operator v1 names a claim by the component and the Pod. */
export function emptyPods(pods: readonly NodeName[]): Action {
  const ids = idsOf(pods);
  const claimsOf = (own: readonly NodeName[]) =>
    own.flatMap(({ id, role }) => {
      if (role === 'tiflash') return `data0-${podName(id)}`;
      return role === 'pd' || role === 'tikv' ? `${role}-${podName(id)}` : [];
    });
  return {
    commands: (access) => [
      ...byNamespace(access, pods, (own, some) => {
        const claims = claimsOf(some).map(shellWord).join(' ');
        return claims === '' ? [] : kubectl(own, 'delete pvc', `${claims} --wait=false`);
      }),
      // A Pod on a dead Node never confirms its end.
      ...podCommands(access, 'delete pod', ids, '--force --ignore-not-found'),
    ],
    apply: (state) => {
      const stopped = state.recovery?.stopped?.filter((id) => !ids.includes(id)) ?? [];
      return { state: withRecovery(withRevived(state, ids), { stopped }) };
    },
    undo: destroys(deleted),
  };
}

/** Nodes on machines that the user chooses, and writes into `file`. The description does not have them. */
export function addNodes(role: string, file = `${role}.yaml`): Action {
  return {
    commands: (access) =>
      access.platform === 'tiup'
        ? scaleOutCommands(access, file)
        : [scaleCommand(access, workloadOf(access, role))],
    apply: (state) => ({ state }),
    undo: destroys(deleted),
  };
}
