/** Names the components whose machines are counted, and finds the instances of each. */

import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { type SizedRole, sizedRoles } from '../../base/facts/hardware';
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

/** Returns the display name of a figure's scope: a component or a failure domain. */
export function scopeName(scope: string): string {
  const names: Readonly<Record<string, string>> = componentNames;
  return names[scope] ?? partName(scope);
}

export function componentOf({
  role,
  tiflashMode,
}: Pick<Instance, 'role' | 'tiflashMode'>): Component | undefined {
  if (role === 'tiflash') {
    return tiflashMode === 'write' || tiflashMode === 'compute' ? `tiflash-${tiflashMode}` : 'tiflash';
  }
  return sizedRoles.find((one) => one === role);
}

/**
 * Returns a node's component for the capacity judge. Monitoring has none: it carries no workload, and only its
 * budgets judge it.
 */
export function loadedComponentOf(node: Pick<Instance, 'role' | 'tiflashMode'>): Component | undefined {
  return node.role === 'monitoring' ? undefined : componentOf(node);
}

export function roleOf(component: Component): SizedRole {
  return component === 'tiflash-write' || component === 'tiflash-compute' ? 'tiflash' : component;
}

const byComponent = remembered((instances: readonly Instance[]) => groupBy(instances, componentOf));

export function instancesOf({ instances }: Cluster, component: Component): readonly Instance[] {
  return byComponent(instances).get(component) ?? [];
}

/** Returns the name of an instance's machine. A Pod counts as a machine of its own. */
export function machineOf({ host, id }: Instance): string {
  return host?.value ?? id;
}
