/** Measures the current hardware of TiDB and TiKV from their metrics. */

import { groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import { printBytes } from '../../../base/units/print';
import type { ImportedNode } from '../inventory';
import { messages } from './messages';
import { type QuerySteps, valuesBy } from './query';
import { daySeconds, type Survey } from './survey';

const measuredRoles = ['tidb', 'tikv'] as const;
export type MeasuredRole = (typeof measuredRoles)[number];

/** The metric of the cores that a process may use. Only that component has it, so it also identifies the instances. */
export const coresMetric = { tidb: 'tidb_server_maxprocs', tikv: 'tikv_server_cpu_cores_quota' } as const;

export interface Machines {
  /** The total cores of each component's machines, as written to the plan. */
  readonly cores: ReadonlyMap<MeasuredRole, number>;
  /** The number of instances of each component, including those that are down. */
  readonly counts: ReadonlyMap<MeasuredRole, number>;
  /** The TiDB instances, as `HOST:STATUS_PORT` or as Pod names. */
  readonly tidbInstances: readonly string[];
  /** Instances that Prometheus tries to scrape and cannot. */
  readonly down: ReadonlySet<string>;
}

/** How far back, in seconds, to search for the cores of an instance that is down. */
const downSecondsMost = 30 * daySeconds;

/** Measures `cpu` and `memory` below `hardware.tidb` and `hardware.tikv`, and `hardware.tikv.disk`. */
export function* measureMachines(survey: Survey): QuerySteps<Machines> {
  function* byInstance(metric: string, labels = {}, aggregate = 'max'): QuerySteps<Map<string, number>> {
    const query = `${aggregate} by (instance) (${survey.once(survey.select(metric, labels))})`;
    return valuesBy('instance', yield { query, time: survey.now });
  }
  const hostCores = byHost(yield* byInstance('node_cpu_seconds_total', { mode: 'idle' }, 'count'));
  const hostMemory = byHost(yield* byInstance('node_memory_MemTotal_bytes'));
  const memoryQuotas = byHost(yield* byInstance('tikv_server_memory_quota_bytes'));
  const cores = new Map<MeasuredRole, number>();
  const counts = new Map<MeasuredRole, number>();
  const down = new Set<string>();
  let tidbInstances: string[] = [];
  for (const role of measuredRoles) {
    const running = yield* byInstance(coresMetric[role]);
    const stopped = [...(yield* coresOfDown(survey, role))].filter(([instance]) => !running.has(instance));
    for (const [instance] of stopped) down.add(instance);
    const instances = new Map([...running, ...stopped]);
    counts.set(role, instances.size);
    if (role === 'tidb') tidbInstances = [...instances.keys()].sort();
    const quotas = byHost(instances);
    const hosts = [...quotas.keys()];
    // A machine that is down does not report its cores, so only the running machines are measured.
    const answering = running.size === 0 ? hosts : [...byHost(running).keys()];
    const cpu = answering.map((host) => usable(quotas.get(host), hostCores.get(host)));
    const least = addSmallest(survey, `hardware.${role}.cpu`, cpu, coresMetric[role], String);
    if (least !== undefined) cores.set(role, least * hosts.length);
    const memory = hosts.map((host) =>
      usable(role === 'tikv' ? memoryQuotas.get(host) : undefined, hostMemory.get(host)),
    );
    addSmallest(survey, `hardware.${role}.memory`, memory, 'node_memory_MemTotal_bytes', printBinary);
  }
  const disks = [...byHost(yield* byInstance('tikv_store_size_bytes', { type: 'capacity' })).values()];
  // The metrics do not show whether the stores of one machine share a disk.
  if (disks.every(({ length }) => length === 1))
    addSmallest(survey, 'hardware.tikv.disk', disks.flat(), 'tikv_store_size_bytes', printBinary);
  if (down.size > 0) survey.warn(messages.down, { instances: [...down].sort().join(', ') });
  return { cores, counts, tidbInstances, down };
}

/**
 * Returns the last known cores of the instances that are down. These have `up` at 0, while a removed instance has no
 * `up`.
 */
function* coresOfDown(survey: Survey, role: MeasuredRole): QuerySteps<Map<string, number>> {
  const isDown = `max by (instance) (${survey.select('up')}) == 0`;
  const time = survey.now;
  if ((yield { query: isDown, time }).length === 0) return new Map();
  const before = `max_over_time(${survey.select(coresMetric[role])}[${downSecondsMost}s])`;
  return valuesBy(
    'instance',
    yield { query: `max by (instance) (${before}) and on (instance) (${isDown})`, time },
  );
}

/** Returns the TiDB servers. The SQL port is assumed to have the same offset from 4000 as the status port has from 10080. */
export function tidbNodes(survey: Survey, { tidbInstances, down }: Machines): ImportedNode[] {
  return tidbInstances.map((instance) => {
    const state = down.has(instance) && { state: 'Down' };
    const host = hostOf(instance);
    if (host === instance) return { component: 'tidb', address: instance, ...state };
    const statusPort = Number(instance.slice(host.length + 1));
    const port = statusPort > 6080 ? statusPort - 6080 : 4000;
    if (statusPort !== 10080) survey.warn(messages.guessedPort, { instance, port });
    return { component: 'tidb', address: `${host}:${port}`, ports: { status_port: statusPort }, ...state };
  });
}

const printBinary = (bytes: number) => printBytes(bytes, 'binary');

function hostOf(instance: string): string {
  return instance.replace(/:\d+$/, '');
}

function byHost(values: ReadonlyMap<string, number>): Map<string, number[]> {
  const hosts = groupBy([...values], ([instance]) => hostOf(instance));
  return new Map([...hosts].map(([host, own]) => [host, own.map(([, value]) => value)]));
}

/** Returns the sum of the quotas, capped at the machine's size. An instance without a limit reports its whole machine. */
function usable(quotas: readonly number[] | undefined, machine: readonly number[] | undefined): number {
  if (quotas === undefined) return machine?.[0] ?? 0;
  return Math.min(sum(quotas), machine?.[0] ?? Math.max(...quotas));
}

function addSmallest(
  survey: Survey,
  key: string,
  values: readonly number[],
  metric: string,
  print: (value: number) => string,
): number | undefined {
  const known = values.filter((value) => value > 0);
  if (known.length === 0) {
    survey.warn(messages.noMetric, { metric, key });
    return undefined;
  }
  const [least, most] = [Math.min(...known), Math.max(...known)];
  survey.add(key, print(least), messages.machines, { count: known.length });
  if (most > least * 1.05) survey.warn(messages.differ, { key, least: print(least), most: print(most) });
  return least;
}
