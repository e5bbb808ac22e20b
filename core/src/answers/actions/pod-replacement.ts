/**
 * Provides the actions that replace one Pod and its volumes by empty ones. Source: docs of TiDB Operator v1.6 and v2.0,
 * maintain-a-kubernetes-node.
 */

import { message, tr } from '../../base/messages/message';
import { type Action, type ClusterAccess, withRevived } from './action';
import { kubectl, type PodWorkload, podCommands, selector } from './kubectl';
import { pdCommand } from './pd-ctl';
import { accessForPod, podAddressWord, podName, podWord } from './pods';
import { shellWord, wordOrVariable } from './shell';

const dataDeleted = tr('The nodes’ data is deleted.');

function replacing(ids: readonly string[], commands: Action['commands'], dataOf = ids[0] ?? 'PD'): Action {
  return {
    commands,
    apply: (state) => ({ state: withRevived(state, ids) }),
    undo: () => ({ destroys: message(dataDeleted), dataOf }),
  };
}

/** Returns one command that deletes a Pod and all its claims, but only if `condition` succeeds. */
function recreation(access: ClusterAccess, id: string, condition: string, flags = ''): string {
  const claims = podWord(access, id, 'tidb.pingcap.com/pod-name=');
  return [
    condition,
    kubectl(accessForPod(access, id), 'delete pvc', `-l ${claims} --wait=false`),
    ...podCommands(access, 'delete pod', [id], flags),
  ].join(' &&\n  ');
}

function memberDeletion(access: ClusterAccess, id: string): string {
  return pdCommand(`member delete name "$(member_name ${podWord(access, id)})"`);
}

/** A Pod on a dead Node never confirms its termination, so its deletion is forced. */
const forced = '--force --ignore-not-found';

/** Returns an action that replaces the Pod of a dead PD member. */
export function replaceLostMember(id: string): Action {
  return replacing([id], (access) => [recreation(access, id, memberDeletion(access, id), forced)]);
}

/** Returns an action that replaces the Pod of a dead store. It does nothing until the store is Tombstone. */
export function replaceLostStore(id: string): Action {
  return replacing([id], (access) => [
    recreation(access, id, `store_gone ${podAddressWord(access, id)}`, forced),
  ]);
}

/** Returns an action that deletes an instance of TiDB Operator v2. Its name is generated, so the user supplies it. */
export function replaceLostInstance(role: string): Action {
  const name = wordOrVariable(`${role.toUpperCase()}_INSTANCE`, '');
  return replacing([], (access) => [kubectl(access, 'delete', `${role} ${name} --wait=false`)], role);
}

/** Deletes a lost Node, whose name the user supplies. Kubernetes then gives up its Pods. */
export const deleteNode: Action = {
  commands: () => [`kubectl delete node ${wordOrVariable('NODE', '')} --ignore-not-found`],
  apply: (state) => ({ state }),
  undo: () => [],
};

/** Returns an action that deletes the Nodes of a lost zone. If `zone` is empty, the user supplies it in `variable`. */
export function deleteNodesOfZone(key: string, zone: string, variable: string): Action {
  return {
    ...deleteNode,
    commands: () => [`kubectl delete node -l ${key}=${wordOrVariable(`${variable}:?`, zone)}`],
  };
}

const reasons = '{.status.conditions[*].reason}';

/** Returns an action that replaces a Pod of PD if no Node can take it. `other` is a member that runs meanwhile. */
export function replacePendingMember(id: string, other: string): Action {
  return replacing([], (access) => {
    const [status] = podCommands(access, 'get pod', [id], `-o jsonpath='${reasons}'`);
    const command = `if ${status} | grep -q Unschedulable; then\n  ${recreation(access, id, memberDeletion(access, id))}\nfi`;
    const runIn = (pod: string) => `PD=${shellWord(podName(pod))}`;
    // pd-ctl cannot run in the Pod that is Pending.
    return access.pdAddress === id ? [runIn(other), command, runIn(id)] : [command];
  });
}

/** Returns an action that deletes the instance of a PDGroup whose Pod no Node can take, if there is one. */
export function replacePendingInstance(group: PodWorkload): Action {
  const columns = String.raw`{range .items[*]}{.metadata.labels.pingcap\.com/instance} ${reasons}{"\n"}{end}`;
  return replacing([], (cluster) => {
    const access = { ...cluster, ...group.object };
    const pods = kubectl(access, 'get', `pod -l ${selector(group)} -o jsonpath='${columns}'`);
    return [
      `instance=$(${pods} |\n  awk '/Unschedulable/ && !seen++ { print $1 }')`,
      `[ -z "$instance" ] || ${kubectl(access, 'delete', 'pd "$instance"')}`,
    ];
  });
}

/** Returns an action that deletes the oldest instance of a PDGroup, once all its instances are ready. */
export function replaceOldestInstance(group: PodWorkload): Action {
  return replacing([], (cluster) => {
    const access = { ...cluster, ...group.object };
    const instances = `pd -l ${selector(group)}`;
    const oldest = kubectl(
      access,
      'get',
      `${instances} --sort-by=.metadata.creationTimestamp -o jsonpath='{.items[0].metadata.name}'`,
    );
    return [
      `${kubectl(access, 'wait', `${instances} --for=condition=Ready --timeout=30m`)} &&\n  ${kubectl(access, 'delete', `pd "$(${oldest})"`)}`,
    ];
  });
}
