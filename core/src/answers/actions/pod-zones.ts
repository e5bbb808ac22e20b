/** Provides the commands that show and check in which zones the Pods really run. */

import type { PodSet } from '../../input/cluster/pod-set';
import { componentKey, instanceKey } from '../../input/formats/operator/pod-labels';
import { zoneKey } from '../../input/formats/operator/pod-outcomes';
import type { ClusterAccess } from './action';
import { kubectl } from './kubectl';
import { accessForPod, podName } from './pods';
import { shellWord, wordOrVariable } from './shell';

/** Returns the Node label that names the zones of these Pods. */
export function zoneKeyOf(sets: readonly PodSet[]): string {
  return shellWord(sets.find(({ scheduling }) => scheduling.zones?.key)?.scheduling.zones?.key ?? zoneKey);
}

/** Returns the number of zones that a set's Pods should use evenly, or 0 if they have no choice or no known zones. */
export function zoneCountOf({ scheduling: { zones }, instances }: PodSet): number {
  return zones && zones.values.length > 1 && instances.length > 1 ? zones.values.length : 0;
}

/** Returns a command that fails unless the set's Pods, without `leaving`, run evenly in their zones. */
export function checkZones(access: ClusterAccess, set: PodSet, leaving: readonly string[] = []): string {
  const keys =
    access.operator === 'v2' ? ['pingcap.com/group', 'pingcap.com/component'] : [instanceKey, componentKey];
  const labels = shellWord(keys.map((key) => `${key}=${set.constraints.labels.get(key)}`).join());
  const podAccess = accessForPod(access, set.instances[0]);
  const context = podAccess.context === undefined ? [] : [wordOrVariable(podAccess.context, '')];
  const pods = kubectl(podAccess, 'get', `pod -l ${labels} -o wide`);
  // TiDB Operator v2 generates the names of its Pods.
  const names = access.operator === 'v2' ? [] : leaving.map((id) => shellWord(podName(id)));
  return `${pods} |\n  ${['zones_even', ...context, zoneKeyOf([set]), zoneCountOf(set), ...names].join(' ')}`;
}
