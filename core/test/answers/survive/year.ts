/** The clusters and questions that the tests of a year of failures share. */
import assert from 'node:assert/strict';
import { type Outcome, survive } from '#core/index';
import { zoned } from '../../cluster-of';

export const [hourMs, yearHours] = [3_600_000, 8760];

export function resultOf<Value>(answer: Outcome<Value>): Value {
  assert.ok(answer.ok);
  return answer.result;
}

export const filesOf = (text: string, plan: string) => [
  { path: 'topology.yaml', text },
  { path: 'topology.plan.yaml', text: `version: v8.5.0\n${plan}\n` },
];
export const yearOf = (text: string, plan: string) => resultOf(survive(filesOf(text, plan))).yearly;

export function assertNear(actual: number | null | undefined, expected: number, tolerance: number): void {
  assert.ok(
    Math.abs((actual ?? Number.NaN) - expected) <= tolerance * expected,
    `${actual} is not near ${expected}`,
  );
}

/** Returns a topology with a PD on every machine of the first seven, so that the data decides most of the outage. */
export function topologyOf(
  zones: number,
  hosts: number,
  replicas: number,
  settings: Record<string, string> = {},
): string {
  const members = Array.from(
    { length: pdCount(zones, hosts) },
    (_, index) => `  - host: 10.0.${(index % zones) + 1}.${Math.floor(index / zones) + 1}\n`,
  );
  return zoned(zones, hosts, { 'replication.max-replicas': replicas, ...settings }).replace(
    /(?<=pd_servers:\n).*(?=tidb_servers)/s,
    members.join(''),
  );
}
export const pdCount = (zones: number, hosts: number) => Math.min(7, zones * hosts);
