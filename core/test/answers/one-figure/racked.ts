/** Clusters of three zones with racks, whose load and disks were measured, and whose data grows. */

import fc from 'fast-check';
import { stringify } from 'yaml';
import type { InputFile } from '#core/workspace/files';

export interface Racked {
  /** The number of TiKV in each rack of each zone. */
  readonly racks: readonly (readonly number[])[];
  readonly isolation: boolean;
  /** The used share of a disk in the zone with the fewest stores. */
  readonly fill: number;
  /** The measured shares of the CPUs. */
  readonly cpu: { readonly tidb: number; readonly tikv: number };
  readonly gbPerDay: number;
  /** The factor by which a sale in October multiplies the queries. */
  readonly sale: number | undefined;
  readonly objective: 'host' | 'zone' | undefined;
  /** True if the application uses only the TiDB of the first zone. */
  readonly isInOneZone: boolean;
  /** True if saved output of `pd-ctl store` gives the fill, instead of the plan file. */
  readonly isSaved: boolean;
}

export const today = '2027-01-04';

const inEachZone = (...racks: number[]) => [racks, racks, racks];

/** Twelve TiKV in three zones of two racks. */
export const base: Racked = {
  racks: inEachZone(2, 2),
  isolation: true,
  fill: 0.58,
  cpu: { tidb: 0.45, tikv: 0.42 },
  gbPerDay: 22,
  sale: undefined,
  objective: 'zone',
  isInOneZone: false,
  isSaved: true,
};

export const racked: fc.Arbitrary<Racked> = fc.record({
  racks: fc.constantFrom(inEachZone(1), inEachZone(1, 1), inEachZone(2, 1), inEachZone(2, 2), [
    [2, 1],
    [2, 2],
    [2, 2],
  ]),
  isolation: fc.boolean(),
  fill: fc.integer({ min: 15, max: 70 }).map((percent) => percent / 100),
  cpu: fc.record({ tidb: fc.constantFrom(0.2, 0.45, 0.6), tikv: fc.constantFrom(0.2, 0.42, 0.6) }),
  gbPerDay: fc.constantFrom(0, 4, 22),
  sale: fc.constantFrom(undefined, undefined, 2, 3),
  objective: fc.constantFrom(undefined, 'host', 'zone'),
  isInOneZone: fc.constantFrom(false, false, false, true),
  isSaved: fc.boolean(),
});

const diskGb = 3840;
const regionGb = 0.1;

export function rackedFiles(drawn: Racked): InputFile[] {
  const { racks, cpu, fill, sale, objective } = drawn;
  const sizes = racks.map((counts) => counts.reduce((sum, count) => sum + count));
  // Each zone holds one replica of all data.
  const replicaGb = fill * diskGb * Math.min(...sizes);
  const stores = racks.flatMap((counts, zone) =>
    counts.flatMap((count, rack) =>
      Array.from({ length: count }, (_, at) => ({
        host: `10.0.${zone + 1}.${rack + 1}${at + 1}`,
        labels: {
          zone: `z${zone + 1}`,
          rack: `r${zone + 1}${rack + 1}`,
          host: `h${zone + 1}${rack + 1}${at + 1}`,
        },
        usedGb: Math.round(replicaGb / (sizes[zone] ?? 1)),
      })),
    ),
  );
  const others = (last: number) => [1, 2, 3].map((zone) => ({ zone, host: `10.0.${zone}.${last}` }));
  const topology = {
    server_configs: {
      pd: {
        'replication.location-labels': ['zone', 'rack', 'host'],
        ...(drawn.isolation && { 'replication.isolation-level': 'zone' }),
      },
    },
    pd_servers: others(1).map(({ host }) => ({ host })),
    tidb_servers: others(2).map(({ host, zone }) => ({ host, config: { labels: { zone: `z${zone}` } } })),
    tikv_servers: stores.map(({ host, labels }) => ({ host, config: { 'server.labels': labels } })),
  };
  const plan = {
    version: 'v8.5.1',
    asOf: today,
    workload: {
      qps: 20000,
      ...(!drawn.isSaved && { sizeOnDisk: `${Math.round(3 * replicaGb)} GB` }),
      ...(drawn.gbPerDay > 0 && { growthOnDisk: `${drawn.gbPerDay} GB/day` }),
      ...(sale && { events: [{ name: 'Sale', from: '2027-10-12', until: '2027-10-14', qps: `${sale}x` }] }),
      ...(drawn.isInOneZone && { zone: 'z1' }),
    },
    observed: { tidbCpu: `${cpu.tidb * 100} %`, tikvCpu: `${cpu.tikv * 100} %` },
    objectives: { horizon: '12 months', leadTime: '6 weeks', ...(objective && { survive: objective }) },
    hardware: {
      tikv: { cpu: 16, memory: '64 GiB', disk: `${diskGb} GB` },
      tidb: { cpu: 16, memory: '48 GiB' },
      pd: { cpu: 8, memory: '16 GiB', disk: '200 GB' },
    },
    hosts: Object.fromEntries(
      [...others(1), ...others(2)].map(({ host, zone }) => [
        host,
        { labels: { zone: `z${zone}`, rack: `s${zone}` } },
      ]),
    ),
  };
  const gib = (gb: number) => `${((gb * 1e9) / 2 ** 30).toFixed(1)}GiB`;
  const saved = stores.map(({ host, labels, usedGb }, at) => ({
    store: {
      id: at + 1,
      address: `${host}:20160`,
      state_name: 'Up',
      labels: Object.entries(labels).map(([key, value]) => ({ key, value })),
    },
    status: {
      capacity: gib(diskGb),
      available: gib(diskGb - usedGb),
      used_size: gib(usedGb),
      region_count: Math.round(usedGb / regionGb),
      leader_count: Math.round(replicaGb / regionGb / stores.length),
      region_size: Math.round(usedGb / regionGb) * 256,
    },
  }));
  const dump = JSON.stringify({ count: saved.length, stores: saved });
  return [
    { path: 'topology.yaml', text: stringify(topology) },
    { path: 'topology.plan.yaml', text: stringify(plan) },
    ...(drawn.isSaved ? [{ path: 'state/store.json', text: dump, state: true as const }] : []),
  ];
}
