/** Reads the values that instances inherit from `global` and `server_configs`. */

import type { MapNode } from '../../../base/text/tree/node';
import { mapAt } from '../../../base/text/tree/walk';
import type { Label, Role } from '../../cluster/cluster';
import { readLabels } from './labels';

export interface Shared {
  readonly global: MapNode | undefined;
  readonly globalResources: MapNode | undefined;
  readonly serverConfigs: MapNode | undefined;
  /** Labels that `server_configs` gives to every instance of a role. */
  readonly labels: ReadonlyMap<Role, readonly Label[]>;
  /** Labels in a place that the component does not read: `server.labels` under `server_configs.tiflash`. */
  readonly misplacedLabels: ReadonlyMap<Role, readonly Label[]>;
}

/** The key from which each component reads its labels. */
export const labelPath: Partial<Record<Role, string>> = {
  tikv: 'server.labels',
  tiflash: 'server.labels',
  tidb: 'labels',
  tiproxy: 'labels',
  pd: 'labels',
};

/** A cache by the source maps. While they are unchanged, the instances that inherit from them can be reused. */
const known = new WeakMap<MapNode, Shared>();

export function readShared(topology: MapNode | undefined): Shared {
  const global = mapAt(topology, 'global');
  const serverConfigs = mapAt(topology, 'server_configs');
  const key = serverConfigs ?? global;
  if (key === undefined) return nothingShared;
  const before = known.get(key);
  if (before !== undefined && before.global === global && before.serverConfigs === serverConfigs)
    return before;
  const shared = sharedFrom(global, serverConfigs);
  known.set(key, shared);
  return shared;
}

function sharedFrom(global: MapNode | undefined, serverConfigs: MapNode | undefined): Shared {
  const of = (component: string, role: Role): readonly Label[] =>
    readLabels(mapAt(serverConfigs, component), labelPath[role] ?? 'labels', 'server-configs');
  return {
    global,
    globalResources: mapAt(global, 'resource_control'),
    serverConfigs,
    labels: new Map<Role, readonly Label[]>([
      ['tikv', of('tikv', 'tikv')],
      ['tiflash', of('tiflash-learner', 'tiflash')],
      ['tidb', of('tidb', 'tidb')],
      ['tiproxy', of('tiproxy', 'tiproxy')],
      ['pd', of('pd', 'pd')],
    ]),
    misplacedLabels: new Map<Role, readonly Label[]>([['tiflash', of('tiflash', 'tiflash')]]),
  };
}

const nothingShared = sharedFrom(undefined, undefined);
