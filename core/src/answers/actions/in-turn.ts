/**
 * Makes the TidbClusters of one database take turns. TiDB Operator rolls and scales each on its own, and by default
 * ignores the stores of the others (v1.6, pkg/manager/member, tikv_upgrader.go and pd_upgrader.go). Patched together,
 * they could stop several replicas of a Region, or most members of PD.
 */

import { valueAt } from '../../base/text/json/value';
import { type ObjectName, objectKey } from '../../model/difference/kubectl-objects';
import type { Action } from './action';
import { objectCommand, type PodWorkload, scalePods, statefulSetName, waitUntilGone } from './kubectl';
import { accessForObject, scopeFlags } from './pods';
import { shellWord, wordOrVariable } from './shell';

/** Returns the action followed by `wait`, if any. It and its undo run only if the turns before them have succeeded. */
export function inTurn(action: Action, wait: Action['commands'] = () => []): Action {
  return {
    ...action,
    isInTurn: true,
    commands: (access) => [...action.commands(access), ...wait(access)],
    undo: (before) => {
      const undo = action.undo(before);
      return 'destroys' in undo ? undo : undo.map((one) => inTurn(one, wait));
    },
  };
}

/** Returns a patch that ends only when the Pods of these components, such as `tikv`, have restarted. */
export function rolledInTurn(patch: Action, object: ObjectName, componentKeys: readonly string[]): Action {
  const names = [
    `tidbcluster/${wordOrVariable('CLUSTER', object.name)}`,
    ...componentKeys.map((key) => shellWord(`statefulset/${statefulSetName({ object, path: [key] })}`)),
  ];
  return inTurn(patch, (access) => [
    `until_rolled ${names.join(' ')} ${scopeFlags(accessForObject(access, object))}`,
  ]);
}

/**
 * Returns an action that sets the number of Pods, and waits until there are that many. It does not wait for their
 * health, because a dead node may be the reason to scale. The timeout is a week, since Regions must move first.
 */
export function scaledInTurn(pods: PodWorkload, replicas: number): Action {
  const { object, path } = pods;
  const condition = shellWord(`--for=jsonpath={.status.${path[0]}.statefulSet.replicas}=${replicas}`);
  const wait: Action['commands'] =
    replicas === 0
      ? waitUntilGone(pods).commands
      : (access) => [objectCommand(access, 'wait', object, ` ${condition} --timeout=168h`)];
  return {
    ...inTurn(scalePods(pods, replicas), wait),
    undo: ({ objects }) => [
      scaledInTurn(pods, Number(valueAt(objects.get(objectKey(object)), ['spec', ...path, 'replicas']) ?? 0)),
    ],
  };
}
