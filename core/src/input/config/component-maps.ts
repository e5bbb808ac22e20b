/** The maps that configure a component, whatever deploys it. */

import type { MapNode } from '../../base/text/tree/node';
import { asMap, mapAt } from '../../base/text/tree/walk';
import type { Cluster, Instance, Role } from '../cluster/cluster';

/** Those of single instances first, then the one that all share; each once. */
export function componentMaps(
  cluster: Cluster,
  role: Role,
  instances: readonly Instance[] = cluster.instances.filter((instance) => instance.role === role),
): readonly MapNode[] {
  const maps = [...instances.map(({ config }) => asMap(config)), sharedConfig(cluster, role)];
  return [...new Set(maps)].filter((map) => map !== undefined);
}

/** `server_configs.<component>` of TiUP. */
export function sharedConfig(cluster: Cluster, component: string): MapNode | undefined {
  return mapAt(asMap(cluster.root), 'server_configs', component);
}
