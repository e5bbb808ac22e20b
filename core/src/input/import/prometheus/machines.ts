/**
 * Measures the current hardware of TiDB and TiKV from their metrics. Each `yield` sends a query to Prometheus and
 * receives its series. The `survey` builds the selectors and collects the results.
 */

import { groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import { daySeconds } from '../../../base/units/factors';
import { printBytes } from '../../../base/units/print';
import { meansByRole } from '../../formats/plan/plan';
import type { ImportedNode } from '../inventory';
import { messages } from './messages';
import { type QuerySteps, valuesBy } from './query';
import type { Survey } from './survey';

const measuredRoles = ['tidb', 'tikv'] as const;
export type ScrapedRole = (typeof measuredRoles)[number];

/**
 * For each role, the metric that reports how many cores a process may use. Only that role exports the metric, so it
 * also identifies the role's instances.
 */
export const coresMetric = { tidb: 'tidb_server_maxprocs', tikv: 'tikv_server_cpu_cores_quota' } as const;

export interface Machines {
  /**
   * The total cores of each role, counting every machine as equal to the role's smallest. This matches the generated
   * plan, which describes the smallest machine.
   */
  readonly cores: ReadonlyMap<ScrapedRole, number>;
  /** The cores that each instance of TiDB and TiKV may use. */
  readonly coresByInstance: ReadonlyMap<string, number>;
  /** The number of instances of each role, including those that are down. */
  readonly counts: ReadonlyMap<ScrapedRole, number>;
  /** The TiDB instances, as `HOST:STATUS_PORT` or as Pod names. */
  readonly tidbInstances: readonly string[];
  /** Instances that Prometheus tries to scrape and cannot. */
  readonly down: ReadonlySet<string>;
}

/** Records the number of nodes for each role of which the survey has measured a mean. */
export function addMeasuredNodes(survey: Survey, { counts }: Machines): void {
  for (const [role, count] of counts) {
    const hasMean = meansByRole[role].some((mean) =>
      survey.measured.some(({ key }) => key === `observed.${mean}`),
    );
    if (hasMean && count > 0)
      survey.add(`observed.nodes.${role}`, String(count), messages.metric, { metric: coresMetric[role] });
  }
}

/** How far back, in seconds, to search for the cores of an instance that is down. */
const downLookbackSeconds = 30 * daySeconds;

/** Measures the values for the plan's `hardware`: the CPU and memory of TiDB and TiKV, and the disk of TiKV. */
export function* measureMachines(survey: Survey): QuerySteps<Machines> {
  function* byInstance(metric: string, labels = {}, aggregate = 'max'): QuerySteps<Map<string, number>> {
    const query = `${aggregate} by (instance) (${survey.deduplicated(survey.select(metric, labels))})`;
    return valuesBy('instance', yield { query, time: survey.now });
  }
  const hostCores = byHost(yield* byInstance('node_cpu_seconds_total', { mode: 'idle' }, 'count'));
  const hostMemory = byHost(yield* byInstance('node_memory_MemTotal_bytes'));
  const memoryQuotas = byHost(yield* byInstance('tikv_server_memory_quota_bytes'));
  const cores = new Map<ScrapedRole, number>();
  const counts = new Map<ScrapedRole, number>();
  const coresByInstance = new Map<string, number>();
  const down = new Set<string>();
  const keysWithDown: string[] = [];
  let tidbInstances: string[] = [];
  for (const role of measuredRoles) {
    const running = yield* byInstance(coresMetric[role]);
    const stopped = [...(yield* coresOfDown(survey, role))].filter(([instance]) => !running.has(instance));
    for (const [instance] of stopped) down.add(instance);
    if (stopped.length > 0) keysWithDown.push(`observed.${role}Cpu`, `observed.nodes.${role}`);
    const instances = new Map([...running, ...stopped]);
    counts.set(role, instances.size);
    for (const [instance, quota] of instances) coresByInstance.set(instance, quota);
    if (role === 'tidb') tidbInstances = [...instances.keys()].sort();
    const coreQuotas = byHost(instances);
    const hosts = [...coreQuotas.keys()];
    // A machine that is down does not report its cores, so only the running machines are measured.
    const runningHosts = running.size === 0 ? hosts : [...byHost(running).keys()];
    const cpu = runningHosts.map((host) => usableAmount(coreQuotas.get(host), hostCores.get(host)));
    const minCores = addSmallest(survey, `hardware.${role}.cpu`, cpu, coresMetric[role], String);
    if (minCores !== undefined) cores.set(role, minCores * hosts.length);
    const memory = hosts.map((host) =>
      usableAmount(role === 'tikv' ? memoryQuotas.get(host) : undefined, hostMemory.get(host)),
    );
    addSmallest(survey, `hardware.${role}.memory`, memory, 'node_memory_MemTotal_bytes', printBinary);
  }
  const disks = [...byHost(yield* byInstance('tikv_store_size_bytes', { type: 'capacity' })).values()];
  // The metrics do not show whether the stores of one machine share a disk, so the disk is measured only if each
  // machine has one store.
  if (disks.every(({ length }) => length === 1))
    addSmallest(survey, 'hardware.tikv.disk', disks.flat(), 'tikv_store_size_bytes', printBinary);
  if (down.size > 0) survey.doubt(keysWithDown, messages.down, { instances: [...down].sort().join(', ') });
  return { cores, coresByInstance, counts, tidbInstances, down };
}

/**
 * Returns the last known cores of the instances that are down. Their metric `up` is 0, while a removed instance has
 * no such metric.
 */
function* coresOfDown(survey: Survey, role: ScrapedRole): QuerySteps<Map<string, number>> {
  const downQuery = `max by (instance) (${survey.select('up')}) == 0`;
  const time = survey.now;
  if ((yield { query: downQuery, time }).length === 0) return new Map();
  const pastCoresQuery = `max_over_time(${survey.select(coresMetric[role])}[${downLookbackSeconds}s])`;
  return valuesBy(
    'instance',
    yield { query: `max by (instance) (${pastCoresQuery}) and on (instance) (${downQuery})`, time },
  );
}

/**
 * Returns the TiDB servers. The SQL port is guessed to be 6080 below the status port, as with the defaults 4000 and
 * 10080.
 */
export function tidbNodes(survey: Survey, { tidbInstances, down }: Machines): ImportedNode[] {
  return tidbInstances.map((instance) => {
    const state = down.has(instance) && { state: 'Down' };
    const host = hostOf(instance);
    // An instance without a port is a Pod.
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

export function byHost(values: ReadonlyMap<string, number>): Map<string, number[]> {
  const hosts = groupBy([...values], ([instance]) => hostOf(instance));
  return new Map([...hosts].map(([host, hostValues]) => [host, hostValues.map(([, value]) => value)]));
}

/**
 * Returns how much of a resource the instances of one machine may use: the sum of their quotas, capped at the machine's
 * size, `machineSizes[0]`. If the size is unknown, the largest quota stands in for it, because an unlimited instance
 * reports its whole machine as its quota.
 */
function usableAmount(
  quotas: readonly number[] | undefined,
  machineSizes: readonly number[] | undefined,
): number {
  if (quotas === undefined) return machineSizes?.[0] ?? 0;
  return Math.min(sum(quotas), machineSizes?.[0] ?? Math.max(...quotas));
}

/**
 * Records the smallest positive value under the plan's `key`, and returns it. Warns if there is none, or if the
 * values differ by more than 5 %.
 */
function addSmallest(
  survey: Survey,
  key: string,
  values: readonly number[],
  metric: string,
  print: (value: number) => string,
): number | undefined {
  const positiveValues = values.filter((value) => value > 0);
  if (positiveValues.length === 0) {
    survey.warn(messages.noMetric, { metric, key });
    return undefined;
  }
  const [least, most] = [Math.min(...positiveValues), Math.max(...positiveValues)];
  survey.add(key, print(least), messages.smallestMachine, { count: positiveValues.length });
  if (most > least * 1.05)
    survey.doubt([key], messages.machinesDiffer, { key, least: print(least), most: print(most) });
  return least;
}
