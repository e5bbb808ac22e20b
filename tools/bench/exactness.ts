/** How far a play in which each Region stands for several is from one that has them all. */

import { simulating } from '#core/answers/simulate/simulate';
import { toEnd } from '#core/base/steps';
import { analyse } from '#core/check/analyse';
import { describeCluster } from '#core/model/description/describe';
import type { SimulateResult } from '#core/model/results/results';
import type { Figure } from './figures';

const regions = 60_000;
const seeds = [1, 2, 3];

/** Disks by zone, in GB; stores hold `used` GB. */
interface Case {
  readonly name: string;
  readonly zones: readonly (readonly number[])[];
  readonly used: number;
  readonly fail: string;
}

const cases: readonly Case[] = [
  { name: 'a host of 12 alike', zones: alike(4), used: 500, fail: 'host=h0-0' },
  { name: 'a zone of three', zones: alike(4), used: 500, fail: 'zone=z0' },
  {
    name: 'a host among unequal disks, which fill up',
    zones: [
      [1000, 1000, 1000],
      [1000, 1500, 800],
      [1000, 1200, 1000],
    ],
    used: 780,
    fail: 'host=h0-0',
  },
];

export function measureExactness(): Figure[] {
  return cases.flatMap((one) => {
    const pairs = seeds.map((seed) => [play(one, seed, regions), play(one, seed)] as const);
    const figure = (
      what: string,
      error: (whole: SimulateResult, part: SimulateResult) => number,
    ): Figure => ({
      name: `${one.name} fails: error of ${what}`,
      unit: '%',
      values: pairs.map(([whole, part]) => 100 * error(whole, part)),
    });
    return [
      figure('the end of the repair', (whole, part) =>
        relative(whole.repair?.endsMs ?? 0, part.repair?.endsMs ?? 0),
      ),
      figure('the bytes rebuilt', (whole, part) =>
        relative(whole.repair?.bytes ?? 0, part.repair?.bytes ?? 0),
      ),
      figure('the share of Regions that lack a copy', (whole, part) =>
        Math.abs(lacking(whole) - lacking(part)),
      ),
      figure('how full a disk gets, the largest', (whole, part) =>
        Math.max(
          ...whole.stores.map((store, at) => Math.abs(fillOf(store) - fillOf(part.stores[at] ?? store))),
        ),
      ),
    ];
  });
}

function relative(whole: number, part: number): number {
  return whole === part ? 0 : Math.abs(part - whole) / whole;
}

function lacking({ curve }: SimulateResult): number {
  return curve.at(-1)?.underReplicated ?? 0;
}

function fillOf({ after, capacityBytes }: SimulateResult['stores'][number]): number {
  return after.usedBytes / capacityBytes;
}

function play(one: Case, seed: number, most?: number): SimulateResult {
  const { clusters, plans } = analyse(filesOf(one), { language: 'en' });
  const [cluster] = clusters;
  if (cluster === undefined) throw new Error('the topology holds one cluster');
  const request = { fail: one.fail, seed, language: 'en' } as const;
  const played = toEnd(simulating(describeCluster(cluster, plans.get(cluster)), request, most));
  if (!played.ok) throw new Error(`${one.fail} cannot be played`);
  return played.result;
}

function alike(stores: number): number[][] {
  return Array.from({ length: 3 }, () => Array.from({ length: stores }, () => 1000));
}

function filesOf({ zones, used }: Case) {
  const hosts = zones.flatMap((disks, zone) =>
    disks.map((disk, at) => ({ zone, at, disk, host: `10.0.${zone}.${at + 1}` })),
  );
  const topology = [
    'server_configs: { pd: { replication.location-labels: [zone, host] } }',
    'pd_servers: [{ host: 10.0.9.1 }]',
    'tikv_servers:',
    ...hosts.map(({ host, zone, at }) => {
      const labels = `zone: z${zone}, host: h${zone}-${at}`;
      return `  - { host: ${host}, config: { server.labels: { ${labels} } } }`;
    }),
    '',
  ];
  const plan = [
    'version: v8.1.0',
    `observed: { regions: ${regions}, storeUsed: ${used} GB }`,
    'hosts:',
    ...hosts.map(({ host, disk }) => `  ${host}: { disk: ${disk} GB }`),
    '',
  ];
  return [
    { path: 'topology.yaml', text: topology.join('\n') },
    { path: 'topology.plan.yaml', text: plan.join('\n') },
  ];
}
