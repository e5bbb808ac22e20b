/**
 * Computes the memory that one process needs, part by part, and the limit that its settings put on it. Other
 * processes on the machine are not considered.
 */

import { cached } from '../../../base/collections/maps';
import { once, remembered } from '../../../base/collections/remembered';
import { sum } from '../../../base/collections/sum';
import type { Role } from '../../../base/facts/roles';
import { tr } from '../../../base/messages/message';
import { exactly, type Interval } from '../../../base/units/quantity';
import { allInputs } from '../../../engines/formula/catalogue';
import { earlierFormulas } from '../../../engines/formula/catalogue/earlier-names';
import { tikvMemoryFormulas } from '../../../engines/formula/catalogue/memory';
import { regionFormulas } from '../../../engines/formula/catalogue/regions';
import { serverMemoryFormulas } from '../../../engines/formula/catalogue/server-memory';
import { tidbMemoryFormulas } from '../../../engines/formula/catalogue/tidb-memory';
import { constantExpression, derivedSource } from '../../../engines/formula/formula';
import { type GivenValue, type Override, Sheet } from '../../../engines/formula/sheet';
import type { Cluster, Instance } from '../../../input/cluster/cluster';
import type { Plan } from '../../../input/formats/plan/plan';
import type { MemoryPartName } from '../../results/budget';
import { sources } from '../assumptions';
import { givenValue, planOverrides } from '../given';
import { memorySettings } from './settings';

/** A part of a budget with the formula that gives it. */
export interface MemoryPart {
  readonly name: MemoryPartName;
  readonly formula: string;
  /** The size of the part, as low, middle and high estimates. The low and high ends are computed on first use. */
  readonly bytes: Interval;
}

/** The memory needs of a process. Equal processes share one object. */
export interface ProcessNeeds {
  /** The sheet that derives each part and the limit. */
  readonly sheet: Sheet;
  readonly parts: readonly MemoryPart[];
  /** The sum of the parts' middle estimates. */
  readonly bytes: number;
  /** The part of `bytes` that is a guess at what TiDB's working connections keep. It fails nothing. */
  readonly guessedBytes: number;
  /** The size of the block cache. Undefined for a process without one, or if the size is unknown. */
  readonly cacheBytes: number | undefined;
  /** False if a part is a fraction of a memory size that no file gives. That part is left out. */
  readonly isComplete: boolean;
  /** The process's own limit. Undefined if it has none, or the limit is unknown. */
  readonly limitBytes: number | undefined;
  /** The name of the formula that gives `limitBytes`. */
  readonly limitFormula: string | undefined;
  readonly kind: ProcessKind;
}

/** The formulas for the parts and the limit of one kind of process. */
interface ProcessKind {
  readonly parts: readonly (readonly [MemoryPartName, string])[];
  readonly limit?: string;
}

const tiflashStoreParts = [
  ['memtables', 'tiflash_memtables'],
  ['raft', 'raft_memory'],
] as const;
const tiflashQueries = ['queries', 'tiflash_queries'] as const;
const tiflashCaches = ['caches', 'tiflash_caches'] as const;

/** The kinds of process by role. `write` and `compute` are TiFlash's Write Nodes and Compute Nodes. */
const kinds: Partial<Record<Role | 'write' | 'compute', ProcessKind>> = {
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
  tiflash: { parts: [...tiflashStoreParts, tiflashQueries, tiflashCaches], limit: 'tiflash_memory_limit' },
  write: { parts: [...tiflashStoreParts, tiflashCaches], limit: 'tiflash_memory_limit' },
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
  'session_bytes',
  'least_session_bytes',
  'running_statements',
  'running_requests',
  'read_changes',
  'columnar_data',
] as const;

/**
 * The formulas and inputs for one process. The cluster's sheet computes the loads by formulas, but here the caller
 * passes them as inputs.
 */
const catalogue = once(() => {
  const borrowedFormulas = ['peer_memory', 'memory_peers', 'pd_region_memory'];
  const loads = regionFormulas.filter(({ name }) => loadNames.some((load) => load === name));
  return {
    formulas: [
      ...tikvMemoryFormulas,
      ...tidbMemoryFormulas,
      ...earlierFormulas,
      ...serverMemoryFormulas,
      ...regionFormulas.filter(({ name }) => borrowedFormulas.includes(name)),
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
 * An override that removes the quota of TiDB's statistics cache, so that the cache holds all tables. The real quota is
 * a share of the machine's memory, so this override is used when that memory is unknown.
 */
const statisticsWithoutQuota = { name: 'statistics_quota', expression: '1 PB', source: sources.assumption };

const idleNeedsCache = remembered(
  (_: Cluster) => new Map<Plan | undefined, ReadonlyMap<Instance, ProcessNeeds>>(),
);

/**
 * Returns the plan if it affects the memory of an idle process, and otherwise undefined. All plans without such an
 * effect thus share one cache entry.
 */
export function planOfIdleMemory(plan: Plan | undefined): Plan | undefined {
  const { tableCount, cdc } = plan?.workload ?? {};
  return plan?.formulas.length || tableCount || cdc ? plan : undefined;
}

/**
 * Returns the needs of each process without any load. Pump, Drainer and PD's microservices are left out, because they
 * have no formulas.
 */
export function idleNeeds(cluster: Cluster, plan?: Plan): ReadonlyMap<Instance, ProcessNeeds> {
  return cached(idleNeedsCache(cluster), planOfIdleMemory(plan), () => {
    const settingsOf = memorySettings(cluster);
    const { tableCount, cdc } = plan?.workload ?? {};
    const hasChangefeed = cdc !== undefined || cluster.instances.some(({ role }) => role === 'ticdc');
    const clusterOverrides = [
      ...(tableCount
        ? [{ name: 'table_count', expression: constantExpression(tableCount.value), source: sources.plan }]
        : []),
      ...(hasChangefeed
        ? [{ name: 'old_value_cache', expression: 'old_value_quota', source: sources.topology }]
        : []),
    ];
    const needsCache = new Map<string, ProcessNeeds>();
    const needsByInstance = new Map<Instance, ProcessNeeds>();
    for (const instance of cluster.instances) {
      const { role, tiflashMode } = instance;
      const kindName = tiflashMode === 'write' || tiflashMode === 'compute' ? tiflashMode : role;
      const kind = kinds[kindName];
      if (kind === undefined) continue;
      const [visibleMemory, settings] = [instance.resources.memoryBytes, settingsOf(instance)];
      // Processes of the same kind with the same memory and settings share one result.
      let key = `${kindName} ${visibleMemory?.value} ${visibleMemory?.origin}`;
      for (const { name, expression } of settings) key += ` ${name}=${expression}`;
      const computeNeeds = () => {
        const given = new Map<string, GivenValue>(
          loadNames.map((load) => [load, givenValue(0, sources.assumption)]),
        );
        given.set('monitored_instances', givenValue(cluster.instances.length, sources.topology));
        if (visibleMemory !== undefined)
          given.set(
            'memory_seen',
            givenValue(
              visibleMemory.value,
              visibleMemory.origin === 'plan' ? sources.plan : sources.topology,
            ),
          );
        const fallbacks = visibleMemory === undefined ? [statisticsWithoutQuota] : [];
        return needsOf(kind, memorySheet(given, [...clusterOverrides, ...settings, ...fallbacks], plan));
      };
      needsByInstance.set(instance, cached(needsCache, key, computeNeeds));
    }
    return needsByInstance;
  });
}

/** Returns the needs of the same process under these loads. */
export function underLoad(
  { kind, sheet }: ProcessNeeds,
  loads: readonly (readonly [LoadName, GivenValue])[],
): ProcessNeeds {
  return needsOf(kind, sheet.with(loads));
}

function needsOf(kind: ProcessKind, sheet: Sheet): ProcessNeeds {
  const knownParts = kind.parts.flatMap(([name, formula]) => {
    const bytes = sheet.value(formula);
    return bytes === undefined ? [] : [{ name, formula, bytes }];
  });
  const midOf = (name: string) => sheet.value(name)?.mid ?? 0;
  return {
    kind,
    sheet,
    // Drop the empty parts, except `queries`: in an idle process its middle estimate is 0, but its high end still
    // counts.
    parts: knownParts.filter(({ name, bytes }) => bytes.mid > 0 || name === 'queries'),
    bytes: sum(knownParts.map(({ bytes }) => bytes.mid)),
    guessedBytes:
      kind === kinds.tidb ? Math.max(0, midOf('session_bytes') - midOf('least_session_bytes')) : 0,
    cacheBytes: knownParts.find(({ name }) => name === 'block-cache')?.bytes.mid,
    isComplete: knownParts.length === kind.parts.length,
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

/** An override that leaves the operating system out of a budget. */
const withoutOperatingSystem = {
  name: 'operating_system',
  expression: '0 B',
  source: tr('outside the limit of the Pod or process'),
};

/**
 * Returns the idle memory of a process that stores data (a store or Prometheus), and 0 for any other process. The size
 * of the page cache is estimated from the sum of these values.
 */
export function pageCacheBasisBytes({ role }: Instance, idle: ProcessNeeds): number {
  return role === 'tikv' || role === 'tiflash' || role === 'monitoring' ? idle.bytes : 0;
}

/**
 * Returns the system's needs. `basisBytes` is the sum of `pageCacheBasisBytes` over the processes. The page cache
 * always counts, even in a cgroup. The operating system counts only if the budget is that of a whole machine.
 */
export function systemNeeds(basisBytes: number, isMachine: boolean, plan: Plan | undefined): SystemNeeds {
  const sheet = memorySheet(
    [['storing_memory', givenValue(basisBytes, derivedSource)]],
    isMachine ? [] : [withoutOperatingSystem],
    plan,
  );
  return { sheet, bytes: sheet.value('system_memory') ?? exactly(0) };
}
