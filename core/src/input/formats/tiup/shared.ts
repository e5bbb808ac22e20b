/** Reads the values that the instances of a TiUP topology inherit from its sections `global` and `server_configs`. */

import type { MapNode } from '../../../base/text/tree/node';
import { mapAt, textAt } from '../../../base/text/tree/walk';
import type { Label, Role } from '../../cluster/cluster';
import { readLabels } from './labels';

export interface InheritedValues {
  readonly global: MapNode | undefined;
  /** The map `global.resource_control`. */
  readonly globalResources: MapNode | undefined;
  /** The value of `global.data_dir`. */
  readonly dataDir: string | undefined;
  readonly serverConfigs: MapNode | undefined;
  /** Labels that `server_configs` gives to every instance of a role. */
  readonly labels: ReadonlyMap<Role, readonly Label[]>;
  /**
   * Labels under a key that the component does not read: `server.labels` under `server_configs.tiflash`. TiFlash
   * reads its labels from `server_configs.tiflash-learner`.
   */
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

/**
 * The cached results, keyed by the YAML map `server_configs`, or by `global` if there is no `server_configs`. While
 * both maps are unchanged, the same object is returned, so the instances that inherit from it can be reused.
 */
const inheritedCache = new WeakMap<MapNode, InheritedValues>();

export function readInheritedValues(topology: MapNode | undefined): InheritedValues {
  const global = mapAt(topology, 'global');
  const serverConfigs = mapAt(topology, 'server_configs');
  const cacheKey = serverConfigs ?? global;
  if (cacheKey === undefined) return nothingInherited;
  const cached = inheritedCache.get(cacheKey);
  if (cached !== undefined && cached.global === global && cached.serverConfigs === serverConfigs)
    return cached;
  const inherited = inheritedFrom(global, serverConfigs);
  inheritedCache.set(cacheKey, inherited);
  return inherited;
}

function inheritedFrom(global: MapNode | undefined, serverConfigs: MapNode | undefined): InheritedValues {
  const labelsOf = (configKey: string, role: Role): readonly Label[] =>
    readLabels(mapAt(serverConfigs, configKey), labelPath[role] ?? 'labels', 'server-configs');
  return {
    global,
    globalResources: mapAt(global, 'resource_control'),
    dataDir: textAt(global, 'data_dir'),
    serverConfigs,
    labels: new Map<Role, readonly Label[]>([
      ['tikv', labelsOf('tikv', 'tikv')],
      ['tiflash', labelsOf('tiflash-learner', 'tiflash')],
      ['tidb', labelsOf('tidb', 'tidb')],
      ['tiproxy', labelsOf('tiproxy', 'tiproxy')],
      ['pd', labelsOf('pd', 'pd')],
    ]),
    misplacedLabels: new Map<Role, readonly Label[]>([['tiflash', labelsOf('tiflash', 'tiflash')]]),
  };
}

const nothingInherited = inheritedFrom(undefined, undefined);
