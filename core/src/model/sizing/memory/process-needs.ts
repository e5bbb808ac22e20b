/**
 * Computes the memory that one process needs, part by part, and its own limit. Each process ignores the others on its
 * machine.
 */

import { cached } from '../../../base/collections/maps';
import { once, remembered } from '../../../base/collections/remembered';
import { sum } from '../../../base/collections/sum';
import type { Role } from '../../../base/facts/roles';
import { tr } from '../../../base/messages/message';
import { exactly, type Interval } from '../../../base/units/quantity';
import { allInputs } from '../../../engines/formula/catalogue';
import { memory } from '../../../engines/formula/catalogue/memory';
import { regions } from '../../../engines/formula/catalogue/regions';
import { serverMemory } from '../../../engines/formula/catalogue/server-memory';
import { tidbMemory } from '../../../engines/formula/catalogue/tidb-memory';
import { constant, derived } from '../../../engines/formula/formula';
import { type GivenValue, type Override, Sheet } from '../../../engines/formula/sheet';
import type { Cluster, Instance } from '../../../input/cluster/cluster';
import type { Plan } from '../../../input/formats/plan/plan';
import type { MemoryPartName } from '../../results/budget';
import { sources } from '../assumptions';
import { planOverrides, value } from '../given';
import { memorySettings } from './settings';

/** A part of a budget with the formula that gives it. */
export interface MemoryPart {
  readonly name: MemoryPartName;
  readonly formula: string;
  /** The size of the part. The range is sampled when it is read. */
  readonly bytes: Interval;
}

/** The memory needs of a process. Equal processes share one object. */
export interface ProcessNeeds {
  /** The sheet that derives each part and the limit. */
  readonly sheet: Sheet;
  readonly parts: readonly MemoryPart[];
  /** The sum of the parts' middle estimates. */
  readonly bytes: number;
  /** The size of the block cache. Undefined for a process without one, or if the size is unknown. */
  readonly cacheBytes: number | undefined;
  /** False if a part is a fraction of a memory size that no file gives. That part is left out. */
  readonly isComplete: boolean;
  /** The process's own limit. Undefined if it has none, or the limit is unknown. */
  readonly limitBytes: number | undefined;
  readonly limitFormula: string | undefined;
  readonly kind: Kind;
}

/** The formulas for the parts and the limit of one kind of process. */
interface Kind {
  readonly parts: readonly (readonly [MemoryPartName, string])[];
  readonly limit?: string;
}

const tiflashStore = [
  ['memtables', 'tiflash_memtables'],
  ['raft', 'raft_memory'],
] as const;
const tiflashQueries = ['queries', 'tiflash_queries'] as const;
const tiflashCaches = ['caches', 'tiflash_caches'] as const;

const kinds: Partial<Record<Role | 'write' | 'compute', Kind>> = {
  tikv: {
    parts: [
      ['block-cache', 'block_cache'],
      ['memtables', 'tikv_memtables'],
      ['raft', 'raft_memory'],
      ['queries', 'tikv_queries'],
      ['caches', 'tikv_caches'],
    ],
    limit: 'tikv_memory_limit',
  },
  tidb: {
    parts: [
      ['queries', 'tidb_queries'],
      ['connections', 'tidb_connections'],
      ['caches', 'tidb_caches'],
    ],
    limit: 'tidb_memory_limit',
  },
  pd: {
    parts: [
      ['regions', 'pd_region_memory'],
      ['caches', 'pd_caches'],
    ],
  },
  tiflash: { parts: [...tiflashStore, tiflashQueries, tiflashCaches], limit: 'tiflash_memory_limit' },
  write: { parts: [...tiflashStore, tiflashCaches], limit: 'tiflash_memory_limit' },
  compute: { parts: [tiflashQueries, tiflashCaches], limit: 'tiflash_memory_limit' },
  ticdc: { parts: [['caches', 'ticdc_caches']] },
  tiproxy: {
    parts: [
      ['connections', 'tiproxy_connections'],
      ['caches', 'tiproxy_caches'],
    ],
  },
  monitoring: { parts: [['caches', 'prometheus_caches']] },
  grafana: { parts: [['caches', 'grafana_caches']] },
  alertmanager: { parts: [['caches', 'alertmanager_caches']] },
};

/** The name of a load that the workload puts on one process, as the formulas call it. */
export type LoadName = (typeof loadNames)[number];

const loadNames = [
  'peers_per_store',
  'regions_count',
  'open_connections',
  'session_plans',
  'running_statements',
  'running_requests',
  'read_changes',
  'columnar_data',
] as const;

/** The formulas and inputs for one process. The loads are formulas in the cluster's sheet, but inputs here. */
const catalogue = once(() => {
  const used = ['peer_memory', 'memory_peers', 'pd_region_memory'];
  const loads = regions.filter(({ name }) => loadNames.some((load) => load === name));
  return {
    formulas: [
      ...memory,
      ...tidbMemory,
      ...serverMemory,
      ...regions.filter(({ name }) => used.includes(name)),
    ],
    inputs: new Map([...allInputs, ...loads.map((load) => [load.name, load] as const)]),
  };
});

/** Returns a sheet of the memory formulas with these values. The plan's own formulas take priority over `overrides`. */
export function memorySheet(
  given: Iterable<readonly [string, GivenValue]>,
  overrides: readonly Override[],
  plan: Plan | undefined,
): Sheet {
  const { formulas, inputs } = catalogue();

  return new Sheet(formulas, inputs, new Map(given), [...overrides, ...planOverrides(plan)]);
}

/**
 * Removes the quota of the statistics cache, which is unknown without the machine's memory. The cache then holds all
 * tables.
 */
const statisticsWithoutQuota = { name: 'statistics_quota', expression: '1 PB', source: sources.assumption };

const byPlan = remembered((_: Cluster) => new Map<Plan | undefined, ReadonlyMap<Instance, ProcessNeeds>>());

/** Returns the plan if it changes what a process takes without load. All other plans share one cached result. */
export function planOfIdleMemory(plan: Plan | undefined): Plan | undefined {
  const { tableCount, cdc } = plan?.workload ?? {};
  return plan?.formulas.length || tableCount || cdc ? plan : undefined;
}

/** Returns the needs of each process without any load. Pump, Drainer and PD's microservices have no formulas. */
export function idleNeeds(cluster: Cluster, plan?: Plan): ReadonlyMap<Instance, ProcessNeeds> {
  return cached(byPlan(cluster), planOfIdleMemory(plan), () => {
    const settingsOf = memorySettings(cluster);
    const { tableCount, cdc } = plan?.workload ?? {};
    const hasChangefeed = cdc !== undefined || cluster.instances.some(({ role }) => role === 'ticdc');
    const planned = [
      ...(tableCount
        ? [{ name: 'table_count', expression: constant(tableCount.value), source: sources.plan }]
        : []),
      ...(hasChangefeed
        ? [{ name: 'old_value_cache', expression: 'old_value_quota', source: sources.topology }]
        : []),
    ];
    const equal = new Map<string, ProcessNeeds>();
    const all = new Map<Instance, ProcessNeeds>();
    for (const instance of cluster.instances) {
      const { role, tiflashMode } = instance;
      const name = tiflashMode === 'write' || tiflashMode === 'compute' ? tiflashMode : role;
      const kind = kinds[name];
      if (kind === undefined) continue;
      const [seen, settings] = [instance.resources.memoryBytes, settingsOf(instance)];
      let key = `${name} ${seen?.value} ${seen?.origin}`;
      for (const { name, expression } of settings) key += ` ${name}=${expression}`;
      const make = () => {
        const given = new Map<string, GivenValue>(
          loadNames.map((load) => [load, value(0, sources.assumption)]),
        );
        given.set('monitored_instances', value(cluster.instances.length, sources.topology));
        if (seen !== undefined)
          given.set(
            'memory_seen',
            value(seen.value, seen.origin === 'plan' ? sources.plan : sources.topology),
          );
        const unknown = seen === undefined ? [statisticsWithoutQuota] : [];
        return needsOf(kind, memorySheet(given, [...planned, ...settings, ...unknown], plan));
      };
      all.set(instance, cached(equal, key, make));
    }
    return all;
  });
}

/** Returns the needs of the same process under these loads. */
export function underLoad(
  { kind, sheet }: ProcessNeeds,
  loads: readonly (readonly [LoadName, GivenValue])[],
): ProcessNeeds {
  return needsOf(kind, sheet.with(loads));
}

function needsOf(kind: Kind, sheet: Sheet): ProcessNeeds {
  const known = kind.parts.flatMap(([name, formula]) => {
    const bytes = sheet.value(formula);
    return bytes === undefined ? [] : [{ name, formula, bytes }];
  });
  return {
    kind,
    sheet,
    // Keep `queries` even though its middle estimate is 0 in an idle process, because its high end counts.
    parts: known.filter(({ name, bytes }) => bytes.mid > 0 || name === 'queries'),
    bytes: sum(known.map(({ bytes }) => bytes.mid)),
    cacheBytes: known.find(({ name }) => name === 'block-cache')?.bytes.mid,
    isComplete: known.length === kind.parts.length,
    limitBytes: kind.limit === undefined ? undefined : sheet.value(kind.limit)?.mid,
    limitFormula: kind.limit,
  };
}

/** The memory that the operating system and its page cache need on a machine or in a Pod. */
export interface SystemNeeds {
  /** The sheet that derives `system_memory`. */
  readonly sheet: Sheet;
  readonly bytes: Interval;
}

const outside = {
  name: 'operating_system',
  expression: '0 B',
  source: tr('outside the limit of the Pod or process'),
};

/** Returns the idle memory of a process that the page cache is sized from. Only stores and Prometheus count. */
export function storingBytes({ role }: Instance, idle: ProcessNeeds): number {
  return role === 'tikv' || role === 'tiflash' || role === 'monitoring' ? idle.bytes : 0;
}

/** Returns the system's needs. A cgroup includes its page cache, but only a whole machine includes the operating system. */
export function systemNeeds(storing: number, isMachine: boolean, plan: Plan | undefined): SystemNeeds {
  const sheet = memorySheet([['storing_memory', value(storing, derived)]], isMachine ? [] : [outside], plan);
  return { sheet, bytes: sheet.value('system_memory') ?? exactly(0) };
}
