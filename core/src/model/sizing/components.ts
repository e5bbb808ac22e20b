/** Names the components whose machines are counted, and finds the instances of each. */

import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { type SizedRole, sizedRoles } from '../../base/facts/hardware';
import { isEnglish, localized, type Wording } from '../../base/messages/message';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { partName } from '../results/names';
import type { Component } from '../results/size-result';

export const componentNames: Readonly<Record<Component, string>> = {
  tidb: 'TiDB',
  tikv: 'TiKV',
  pd: 'PD',
  tiflash: 'TiFlash',
  'tiflash-write': 'TiFlash Write Node',
  'tiflash-compute': 'TiFlash Compute Node',
  tiproxy: 'TiProxy',
  ticdc: 'TiCDC',
  monitoring: 'Prometheus',
};

/** Returns the name that follows a number of nodes. Only the English `Node` has a plural. */
export function countedName(component: Component, count: number): Wording {
  const name = componentNames[component];
  return count !== 1 && name.endsWith(' Node')
    ? localized((language) => (isEnglish(language) ? `${name}s` : name))
    : name;
}

/** Returns the display name of a component or a failure domain. */
export function scopeName(scope: string): string {
  const names: Readonly<Record<string, string>> = componentNames;
  return names[scope] ?? partName(scope);
}

/** Returns the component of an instance, or undefined for a role that is not sized, such as Grafana. */
export function componentOf({
  role,
  tiflashMode,
}: Pick<Instance, 'role' | 'tiflashMode'>): Component | undefined {
  if (role === 'tiflash') {
    return tiflashMode === 'write' || tiflashMode === 'compute' ? `tiflash-${tiflashMode}` : 'tiflash';
  }
  return sizedRoles.find((sizedRole) => sizedRole === role);
}

/**
 * Returns the component whose workload a node carries. Returns undefined for monitoring, which carries no workload
 * and is checked only against its budgets.
 */
export function workloadComponentOf(node: Pick<Instance, 'role' | 'tiflashMode'>): Component | undefined {
  return node.role === 'monitoring' ? undefined : componentOf(node);
}

export function roleOf(component: Component): SizedRole {
  return component === 'tiflash-write' || component === 'tiflash-compute' ? 'tiflash' : component;
}

const instancesByComponent = remembered((instances: readonly Instance[]) => groupBy(instances, componentOf));

export function instancesOf({ instances }: Cluster, component: Component): readonly Instance[] {
  return instancesByComponent(instances).get(component) ?? [];
}

/** Returns the name of an instance's machine. A Pod counts as a machine of its own. */
export function machineOf({ host, id }: Instance): string {
  return host?.value ?? id;
}
