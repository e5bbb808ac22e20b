/** The memory that each process may take. None of them knows of its neighbours on the machine. */

import { remembered } from '../../../base/collections/remembered';
import { atLeast } from '../../../base/facts/versions';
import type { Cluster, Instance } from '../../../input/cluster/cluster';
import { type InstanceSettings, instanceSettings } from '../../../input/config/instance-settings';
import { machineCaches } from './block-cache';
import { cacheBytes } from './cache-bytes';

export interface ProcessMemory {
  readonly instance: Instance;
  /** Of TiKV without its peers, which grow with the data. */
  readonly bytes: number;
  /** What it is made of, in the names of the settings. */
  readonly parts: string;
}

export interface MachineMemory {
  readonly machine: string;
  /** Of the whole machine; undefined where only the limits of its processes are known. */
  readonly memoryBytes: number | undefined;
  readonly processes: readonly ProcessMemory[];
}

type Taken = Omit<ProcessMemory, 'instance'>;

const gib = 2 ** 30;
/** Of one TiKV in steady state: half of what its four column families may have. */
const memtableBytes = gib;

/** TiKV, TiDB and TiFlash by machine, as far as a file gives their memory. On Kubernetes each Pod is a machine. */
export const machineMemories = remembered((cluster: Cluster): readonly MachineMemory[] => {
  const takenBy = takers(cluster);
  const machines = new Map<
    string,
    { machine: string; memoryBytes: number | undefined; processes: ProcessMemory[] }
  >();
  for (const instance of cluster.instances) {
    const seen = instance.resources.memoryBytes;
    const taken = seen === undefined ? undefined : takenBy(instance, seen.value);
    if (seen === undefined || taken === undefined) continue;
    const machine = instance.host?.value ?? instance.id;
    const one = machines.get(machine) ?? { machine, memoryBytes: undefined, processes: [] };
    machines.set(machine, one);
    one.processes.push({ instance, bytes: taken.bytes, parts: taken.parts });
    if (seen.origin === 'plan') one.memoryBytes = Math.max(one.memoryBytes ?? 0, seen.value);
  }
  return [...machines.values()];
});

function takers(cluster: Cluster): (instance: Instance, seenBytes: number) => Taken | undefined {
  const caches = new Map<Instance, number | undefined>();
  for (const machine of machineCaches(cluster))
    for (const cache of machine.caches) caches.set(cache.instance, cacheBytes(cache));
  const [tidb, tiflash] = [instanceSettings(cluster, 'tidb'), instanceSettings(cluster, 'tiflash')];
  return (instance, seen) => {
    if (instance.role === 'tidb') return ofTiDB(tidb(instance), seen);
    if (instance.role === 'tiflash') return ofTiFlash(tiflash(instance), seen);
    const cache = caches.get(instance);
    return cache === undefined
      ? undefined
      : { bytes: cache + memtableBytes, parts: 'block_cache + memtables' };
  };
}

/** Source: TiDB documentation, configure-memory-usage. A limit that is set by SQL is in no file. */
function ofTiDB({ version, stated }: InstanceSettings, seen: number): Taken {
  if (atLeast(version, 'v6.5.0')) return { bytes: 0.8 * seen, parts: 'tidb_server_memory_limit' };
  const key = 'performance.server-memory-quota';
  const quota = Number(stated(key));
  return quota > 0 ? { bytes: Math.min(seen, quota), parts: key } : { bytes: seen, parts: 'memory_seen' };
}

/** The limit is a share below 1, else bytes; 0 is none. The caches are outside it. Source: tiflash-configuration. */
function ofTiFlash({ version, stated, amount }: InstanceSettings, seen: number): Taken {
  const key = 'max_memory_usage_for_all_queries';
  const limit = Number(stated(`profiles.default.${key}`) ?? (atLeast(version, 'v6.6.0') ? 0.8 : 0));
  if (!(limit > 0)) return { bytes: seen, parts: 'memory_seen' };
  const marks = amount('mark_cache_size') ?? gib;
  return {
    bytes: Math.min(
      seen,
      (limit < 1 ? limit * seen : limit) + marks + (amount('minmax_index_cache_size') ?? marks),
    ),
    parts: `${key} + mark_cache_size + minmax_index_cache_size`,
  };
}
