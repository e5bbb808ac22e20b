/**
 * Provides the actions that replace nodes on dead machines. Source: pingcap/tiup, Manager.ScaleIn, ScaleOut and
 * DestroyTombstone.
 */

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

/** Returns an action that removes nodes at once. Use `drainStores` for a store that PD still counts. */
export function dropNodes(nodes: readonly NodeName[]): Action {
  return { ...removeNodes(nodes, true), undo: destroys(deleted) };
}

/** Returns an action that scales stores in. TiUP lists the stores until they are Tombstone and pruned by force. */
export function drainStores(stores: readonly NodeName[]): Action {
  return { ...removeNodes(stores, false), undo: destroys(deleted) };
}

/**
 * Returns an action that deletes Pods and their volume claims, so that Kubernetes recreates them empty. TiDB Operator
 * v1 names a claim after the component and the Pod.
 */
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
      // A Pod on a dead Node never confirms its termination, so the deletion is forced.
      ...podCommands(access, 'delete pod', ids, '--force --ignore-not-found'),
    ],
    apply: (state) => {
      const stopped = state.recovery?.stopped?.filter((id) => !ids.includes(id)) ?? [];
      return { state: withRecovery(withRevived(state, ids), { stopped }) };
    },
    undo: destroys(deleted),
  };
}

/** Returns an action that adds nodes on machines that the user lists in `file`. The modelled state does not change. */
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
