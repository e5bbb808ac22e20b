/** The machines of TiDB and TiKV, as their metrics show them now. */

import { groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import { printBytes } from '../../../base/units/print';
import type { ImportedNode } from '../inventory';
import { messages } from './messages';
import { type Asking, valuesBy } from './query';
import { daySeconds, type Survey } from './survey';

const measuredRoles = ['tidb', 'tikv'] as const;
export type MeasuredRole = (typeof measuredRoles)[number];

/** The cores that a process may use. Only that component has the metric, so it also finds the component's instances. */
export const coresMetric = { tidb: 'tidb_server_maxprocs', tikv: 'tikv_server_cpu_cores_quota' } as const;

export interface Machines {
  /** The cores of all machines of a component, as the plan has them. */
  readonly cores: ReadonlyMap<MeasuredRole, number>;
  /** The instances of a component, with those that are down. */
  readonly counts: ReadonlyMap<MeasuredRole, number>;
  /** `HOST:STATUS_PORT`, or the names of Pods. */
  readonly tidbInstances: readonly string[];
  /** Instances that Prometheus tries to scrape and cannot. */
  readonly down: ReadonlySet<string>;
}

/** How far back the cores of an instance that is down are looked for. */
const downSecondsMost = 30 * daySeconds;

/** Measures `cpu` and `memory` below `hardware.tidb` and `hardware.tikv`, and `hardware.tikv.disk`. */
export function* measureMachines(survey: Survey): Asking<Machines> {
  function* byInstance(metric: string, labels = {}, aggregate = 'max'): Asking<Map<string, number>> {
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
    // A machine that is down does not report its cores, so the others stand for it.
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
  // Nothing tells whether the stores of one machine share a disk.
  if (disks.every(({ length }) => length === 1))
    addSmallest(survey, 'hardware.tikv.disk', disks.flat(), 'tikv_store_size_bytes', printBinary);
  if (down.size > 0) survey.warn(messages.down, { instances: [...down].sort().join(', ') });
  return { cores, counts, tidbInstances, down };
}

/** An instance that is down is still a target, with `up` at 0. One that was removed is none. */
function* coresOfDown(survey: Survey, role: MeasuredRole): Asking<Map<string, number>> {
  const isDown = `max by (instance) (${survey.select('up')}) == 0`;
  const time = survey.now;
  if ((yield { query: isDown, time }).length === 0) return new Map();
  const before = `max_over_time(${survey.select(coresMetric[role])}[${downSecondsMost}s])`;
  return valuesBy(
    'instance',
    yield { query: `max by (instance) (${before}) and on (instance) (${isDown})`, time },
  );
}

/** The TiDB servers. Their SQL port is taken to be as far from 4000 as their status port is from 10080. */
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

/** An instance without a limit reports its whole machine, so quotas add up only as far as the machine goes. */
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
