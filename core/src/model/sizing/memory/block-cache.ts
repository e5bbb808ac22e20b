/** TiKV's block caches, and what several TiKV on one machine do to its memory. */

import { remembered } from '../../../base/collections/remembered';
import type { MapNode } from '../../../base/text/tree/node';
import { asMap, asScalar } from '../../../base/text/tree/walk';
import { parseReadableSize } from '../../../base/units/bytes';
import type { Cluster, Instance } from '../../../input/cluster/cluster';
import { sharedConfig } from '../../../input/config/component-maps';
import { engineIn, isPartitionedEngine } from '../../../input/config/storage-engine';
import { findPath } from '../../../input/formats/keys';
import { seenMemory } from './seen-memory';

export interface BlockCache {
  readonly instance: Instance;
  /** What it is set to; absent where TiKV takes its share of the memory. Bytes. */
  readonly configuredBytes?: number;
  /** What the process sees: the machine's memory, or its own limit. */
  readonly memoryBytes?: number;
  /** With the engine `partitioned-raft-kv`, which takes a smaller share. */
  readonly isPartitioned?: boolean;
}

export interface MachineCaches {
  readonly machine: string;
  readonly caches: readonly BlockCache[];
  /** Of the whole machine, where the plan says it. */
  readonly memoryBytes?: number;
}

/** The TiKV instances by machine; on Kubernetes each Pod is a machine of its own. */
export const machineCaches = remembered((cluster: Cluster): readonly MachineCaches[] => {
  const shared = configured(sharedConfig(cluster, 'tikv'));
  const sharedEngine = engineIn(sharedConfig(cluster, 'tikv'));
  const byMachine = new Map<string, BlockCache[]>();
  for (const instance of cluster.instances) {
    if (instance.role !== 'tikv') continue;
    const configuredBytes = configured(asMap(instance.config)) ?? shared;
    const memoryBytes = seenMemory(instance)?.value;
    const machine = instance.host?.value ?? instance.id;
    const list = byMachine.get(machine) ?? [];
    byMachine.set(machine, list);
    list.push({
      instance,
      isPartitioned: isPartitionedEngine(engineIn(asMap(instance.config)) ?? sharedEngine),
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

function configured(map: MapNode | undefined): number | undefined {
  const scalar = asScalar(findPath(map, 'storage.block-cache.capacity')?.value);
  const bytes = scalar === undefined ? undefined : parseReadableSize(scalar.text);
  return bytes === undefined || bytes === 0 ? undefined : bytes;
}
