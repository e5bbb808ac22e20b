/** Reads the measured applications, and compares each with the CPU time that `size` expects. */

import { Document, stringify } from 'yaml';
import type { QueryRole } from '#core/base/facts/query-costs';
import { render } from '#core/base/messages/message';
import type { Interval } from '#core/base/units/quantity';
import { size } from '#core/commands/size';
import { lazyInterval } from '#core/model/sizing/intervals';

/** One workload, with the microseconds of CPU that one statement took. `measurements/README.md` has the method. */
export interface Run {
  readonly name: string;
  readonly kind: 'application' | 'reference' | 'benchmark' | 'micro';
  readonly micros: Readonly<Record<QueryRole, number>>;
  /** The keys of `workload` in a plan file that describe the run. */
  readonly workload: Readonly<Record<string, string>>;
  readonly version?: string;
}

/** This load is light, so that `size` does not search for remedies. */
const qps = 2000;
/** `size` plans the cores at this CPU use. */
const plannedUse = 0.8;

/**
 * Returns the microseconds that `size` expects of one query of a run, on nodes of 16 cores. `set` has further keys of
 * the plan file. Throws if `size` gives no figure.
 */
export function expectedMicros(run: Run, role: QueryRole, set: Record<string, string> = {}): Interval {
  const servers = (subnet: number) => [1, 2, 3].map((at) => ({ host: `10.0.${subnet}.${at}` }));
  const topology = { pd_servers: servers(1), tidb_servers: servers(2), tikv_servers: servers(3) };
  const keys = {
    'workload.qps': qps,
    'hardware.default.cpu': 16,
    ...(run.version && { version: run.version }),
    ...Object.fromEntries(Object.entries(run.workload).map(([key, value]) => [`workload.${key}`, value])),
    ...set,
  };
  const plan = new Document({});
  for (const [key, value] of Object.entries(keys)) plan.setIn(key.split('.'), value);
  const files = [
    { path: 'topology.yaml', text: stringify(topology) },
    { path: 'topology.plan.yaml', text: plan.toString() },
  ];
  const answer = size(files, { language: 'en', horizon: 0 });
  if (!answer.ok) throw new Error(render(answer.problem, 'en'));
  const figure = answer.result.figures.find(({ name }) => name === `${role}.coresNeeded`);
  if (figure === undefined) throw new Error(`size gives no cores of ${role} for ${run.name}`);
  const cores = { low: figure.low ?? figure.value, mid: figure.value, high: figure.high ?? figure.value };
  return lazyInterval((end) => (cores[end] * plannedUse * 1e6) / qps);
}

/** Returns how many times more CPU sysbench took on the measuring machine than on the published clusters. */
export function machineFactor(runs: readonly Run[], role: QueryRole): number {
  const simple = { 'workload.costPerQuery': 'simple' };
  const references = runs.filter(({ kind }) => kind === 'reference');
  return geometricMean(references.map((run) => run.micros[role] / expectedMicros(run, role, simple).mid));
}

export function geometricMean(values: readonly number[]): number {
  return Math.exp(values.reduce((total, value) => total + Math.log(value), 0) / values.length);
}
