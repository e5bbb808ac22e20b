/** Finds the YAML maps that hold a component's settings, in a TiUP topology or a TiDB Operator manifest. */

import type { MapNode } from '../../base/text/tree/node';
import { asMap, mapAt } from '../../base/text/tree/walk';
import type { Cluster, Instance, Role } from '../cluster/cluster';

/** Returns a component's configuration maps without duplicates: those of single instances, and then the shared map. */
export function componentMaps(
  cluster: Cluster,
  role: Role,
  instances: readonly Instance[] = cluster.instances.filter((instance) => instance.role === role),
): readonly MapNode[] {
  const maps = [...instances.map(({ config }) => asMap(config)), sharedConfig(cluster, role)];
  return [...new Set(maps)].filter((map) => map !== undefined);
}

/** Returns the settings that all instances of a component share: `server_configs.<component>` of a TiUP topology. */
export function sharedConfig(cluster: Cluster, component: string): MapNode | undefined {
  return mapAt(asMap(cluster.root), 'server_configs', component);
}
