/** TiKV's block caches, and what several TiKV on one machine do to its memory. */

import { remembered } from '../../../base/collections/remembered';
import type { Cluster, Instance } from '../../../input/cluster/cluster';
import { instanceSettings } from '../../../input/config/instance-settings';
import { isPartitionedEngine } from '../../../input/config/storage-engine';
import type { CacheSize } from './cache-bytes';
import { hasOwnSettings } from './settings';
import { statedCache } from './stated-cache';

export interface BlockCache extends CacheSize {
  readonly instance: Instance;
}

export interface MachineCaches {
  readonly machine: string;
  readonly caches: readonly BlockCache[];
  /** Of the whole machine, where the plan says it. */
  readonly memoryBytes?: number;
}

/** The TiKV instances by machine; on Kubernetes each Pod is a machine of its own. */
export const machineCaches = remembered((cluster: Cluster): readonly MachineCaches[] => {
  const settingsOf = instanceSettings(cluster, 'tikv');
  const read = (instance?: Instance) => {
    const settings = settingsOf(instance);
    return {
      configuredBytes: statedCache(settings)?.bytes,
      isPartitioned: isPartitionedEngine(settings.stated('storage.engine')),
    };
  };
  const shared = read();
  const byMachine = new Map<string, BlockCache[]>();
  for (const instance of cluster.instances) {
    if (instance.role !== 'tikv') continue;
    const { configuredBytes, isPartitioned } = hasOwnSettings(instance) ? read(instance) : shared;
    const memoryBytes = instance.resources.memoryBytes?.value;
    const machine = instance.host?.value ?? instance.id;
    const list = byMachine.get(machine) ?? [];
    byMachine.set(machine, list);
    list.push({
      instance,
      isPartitioned,
      ...(configuredBytes === undefined ? {} : { configuredBytes }),
      ...(memoryBytes === undefined ? {} : { memoryBytes }),
    });
  }
  return [...byMachine].map(([machine, caches]) => {
    const memoryBytes = caches
      .map(({ instance }) => instance.resources.memoryBytes)
      .find((memory) => memory?.origin === 'plan')?.value;
    return { machine, caches, ...(memoryBytes === undefined ? {} : { memoryBytes }) };
  });
});
