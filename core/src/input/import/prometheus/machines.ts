/** The machines of TiDB and TiKV, as their metrics show them now. */

import { sum } from '../../../base/collections/sum';
import { printBytes } from '../../../base/units/print';
import type { ImportedNode } from '../inventory';
import { messages } from './messages';
import { type Asking, valuesBy } from './query';
import type { Survey } from './survey';

const measuredRoles = ['tidb', 'tikv'] as const;
export type MeasuredRole = (typeof measuredRoles)[number];

/** The cores that a process may use. Only that component has the metric, so it also finds the component's instances. */
export const coresMetric = { tidb: 'tidb_server_maxprocs', tikv: 'tikv_server_cpu_cores_quota' } as const;

export interface Machines {
  /** The cores of all machines of a component, as the plan has them. */
  readonly cores: ReadonlyMap<MeasuredRole, number>;
  /** `HOST:STATUS_PORT`, or the names of Pods. */
  readonly tidbInstances: readonly string[];
}

/** Measures `cpu` and `memory` below `hardware.tidb` and `hardware.tikv`, and `hardware.tikv.disk`. */
export function* measureMachines(survey: Survey): Asking<Machines> {
  function* byInstance(metric: string, labels = {}, aggregate = 'max'): Asking<Map<string, number>> {
    const query = `${aggregate} by (instance) (${survey.select(metric, labels)})`;
    return valuesBy('instance', yield { query, time: survey.now });
  }
  const hostCores = byHost(yield* byInstance('node_cpu_seconds_total', { mode: 'idle' }, 'count'));
  const hostMemory = byHost(yield* byInstance('node_memory_MemTotal_bytes'));
  const memoryQuotas = byHost(yield* byInstance('tikv_server_memory_quota_bytes'));
  const cores = new Map<MeasuredRole, number>();
  let tidbInstances: string[] = [];
  for (const role of measuredRoles) {
    const instances = yield* byInstance(coresMetric[role]);
    if (role === 'tidb') tidbInstances = [...instances.keys()].sort();
    const quotas = byHost(instances);
    const hosts = [...quotas.keys()];
    const cpu = hosts.map((host) => usable(quotas.get(host), hostCores.get(host)));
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
  return { cores, tidbInstances };
}

/** The TiDB servers. Their SQL port is taken to be as far from 4000 as their status port is from 10080. */
export function tidbNodes(survey: Survey, instances: readonly string[]): ImportedNode[] {
  return instances.map((instance) => {
    const host = hostOf(instance);
    if (host === instance) return { component: 'tidb', address: instance };
    const statusPort = Number(instance.slice(host.length + 1));
    const port = statusPort > 6080 ? statusPort - 6080 : 4000;
    if (statusPort !== 10080) survey.warn(messages.guessedPort, { instance, port });
    return { component: 'tidb', address: `${host}:${port}`, ports: { status_port: statusPort } };
  });
}

const printBinary = (bytes: number) => printBytes(bytes, 'binary');

function hostOf(instance: string): string {
  return instance.replace(/:\d+$/, '');
}

function byHost(values: ReadonlyMap<string, number>): Map<string, number[]> {
  const hosts = new Map<string, number[]>();
  for (const [instance, value] of values)
    hosts.set(hostOf(instance), [...(hosts.get(hostOf(instance)) ?? []), value]);
  return hosts;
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
