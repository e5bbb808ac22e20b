/**
 * Provides the actions that replace nodes on dead machines. Source: pingcap/tiup, Manager.ScaleIn, ScaleOut and
 * DestroyTombstone.
 */

import { tr } from '../../base/messages/message';
import type { Action, ClusterAccess } from './action';
import { withRevived } from './action';
import { kubectl, podCommands, scaleCommand, workloadOf } from './kubectl';
import { commandsByNamespace, podWord } from './pods';
import { idsOf, irreversible, type NodeName, withRecovery } from './processes';
import { removeNodes, scaleOutCommands } from './tiup';

export const scaleOutEndsWithError = tr(
  'If the machine of {id} is dead, scale-out starts the new nodes and then ends with an error there. Go on once they are Up.',
);

const dataDeleted = tr('The nodes’ data is deleted.');

/**
 * Returns an action that removes nodes at once, with `scale-in --force`. Use `drainStores` for a store that PD still
 * lists.
 */
export function dropNodes(nodes: readonly NodeName[]): Action {
  return { ...removeNodes(nodes, true), undo: irreversible(dataDeleted) };
}

/**
 * Returns an action that runs `scale-in` without `--force`, so that PD first rebuilds the stores' copies. TiUP keeps
 * listing the stores until they are Tombstone and `prune --force` removes them.
 */
export function drainStores(stores: readonly NodeName[]): Action {
  return { ...removeNodes(stores, false), undo: irreversible(dataDeleted) };
}

/**
 * Returns an action that deletes Pods and their volume claims, so that Kubernetes recreates them empty. TiDB Operator
 * v1 names a claim after the component and the Pod.
 */
export function recreatePodsEmpty(pods: readonly NodeName[]): Action {
  const ids = idsOf(pods);
  const claimsOf = (access: ClusterAccess, namespacePods: readonly NodeName[]) =>
    namespacePods.flatMap(({ id, role }) => {
      if (role === 'tiflash') return podWord(access, id, 'data0-');
      return role === 'pd' || role === 'tikv' ? podWord(access, id, `${role}-`) : [];
    });
  return {
    commands: (access) => [
      ...commandsByNamespace(access, pods, (namespaceAccess, namespacePods) => {
        const claims = claimsOf(access, namespacePods).join(' ');
        return claims === '' ? [] : kubectl(namespaceAccess, 'delete pvc', `${claims} --wait=false`);
      }),
      // A Pod on a dead Node never confirms its termination, so the deletion is forced.
      ...podCommands(access, 'delete pod', ids, '--force --ignore-not-found'),
    ],
    apply: (state) => {
      const stopped = state.recovery?.stopped?.filter((id) => !ids.includes(id)) ?? [];
      return { state: withRecovery(withRevived(state, ids), { stopped }) };
    },
    undo: irreversible(dataDeleted),
  };
}

/**
 * Returns an action that adds nodes. With TiUP the user lists the machines in `file`. The new nodes are unknown here,
 * so the modelled state does not change.
 */
export function addNodes(role: string, file = `${role}.yaml`): Action {
  return {
    commands: (access) =>
      access.platform === 'tiup'
        ? scaleOutCommands(access, file)
        : [scaleCommand(access, workloadOf(access, role))],
    apply: (state) => ({ state }),
    undo: irreversible(dataDeleted),
  };
}
