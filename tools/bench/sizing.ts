import { sizeCluster } from '#core/answers/size/size';
import { toEnd } from '#core/base/steps';
import { analyse } from '#core/check/analyse';
import { WhatIf } from '#core/commands/what-if/what-if';
import { sizeLenses } from '#core/editor/lenses/size';
import { formulasByProfile } from '#core/engines/formula/catalogue';
import { defaultSampling, type Sampling } from '#core/engines/formula/sampling';
import type { Cluster } from '#core/input/cluster/cluster';
import type { Plan } from '#core/input/formats/plan/plan';
import { placedFleetOf } from '#core/model/capacity/assumed-domains';
import { judgeCapacity } from '#core/model/capacity/judge';
import { type Description, describeCluster } from '#core/model/description/describe';
import { fillSheet } from '#core/model/sizing/sheet';
import { openWorkspace } from '#core/workspace/workspace';
import type { Figure } from './figures';
import { topology } from './topologies';

const runs = 15;

const tables = Array.from({ length: 100 }, (_, at) => `{ name: t${at}, rows: 2e10, row: 200 B }`);

const plan = `version: v8.5.0
workload: { growth: 30 %/year, qps: 800000, tables: [${tables.join(', ')}] }
hardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB } }
`;

/** Returns the time to find the remedies for 150 stores whose disks fill within a year. */
function remediesMs(): number {
  const workspace = openWorkspace([
    { path: 'topology.yaml', text: topology({ pd: 5, tidb: 30, tikv: 150 }, -1) },
    {
      path: 'topology.plan.yaml',
      text: plan.replace(
        /workload: .*/,
        'workload: { sizeOnDisk: 200 TB, growth: 30 %, qps: 100k }\nprices: { list: aws }',
      ),
    },
  ]);
  const start = performance.now();
  const remedies = workspace.clusters.flatMap(
    (cluster) => toEnd(new WhatIf(workspace, cluster, { language: 'en' }).remedying()).tried,
  );
  if (remedies.length === 0) throw new Error('the stores have no remedy');
  return performance.now() - start;
}

/** The sizing lenses of a topology with 1,000 instances and a plan. */
export function measureLenses(): Figure[] {
  const files = [
    { path: 'topology.yaml', text: topology({ pd: 5, tidb: 195, tikv: 800 }, -1) },
    { path: 'topology.plan.yaml', text: plan },
  ];
  const { clusters, plans } = analyse(files, { language: 'en' });
  const [cluster] = clusters;
  if (cluster === undefined) throw new Error('the topology holds one cluster');
  const { subject } = describeCluster(cluster, plans.get(cluster)).demand;
  const sheetBy = (sampling: Partial<Sampling>) =>
    fillSheet(subject, 'physical', { ...defaultSampling, ...sampling }).sheet;
  const start = performance.now();
  const sheet = sheetBy({ samples: 10_000 });
  const ends = formulasByProfile.physical.flatMap(({ name }) => sheet.value(name)?.high ?? []);
  const sampledMs = performance.now() - start;
  const errors = ['storage_provisioned', 'tikv_cores_needed', 'tidb_cores_needed'].map((name) => {
    const highs = Array.from({ length: runs }, (_, seed) => sheetBy({ seed }).value(name)?.high ?? 0);
    const mean = highs.reduce((sum, high) => sum + high, 0) / runs;
    return 100 * Math.max(...highs.map((high) => Math.abs(high / mean - 1)));
  });
  // Answers are kept with their cluster, so each run gets a copy, as it does after a keystroke. The rules have described it by then.
  const timed = (
    of: Cluster,
    own: Plan | undefined,
    work: (described: Description, copy: Cluster) => unknown,
  ) =>
    Array.from({ length: runs }, () => {
      const copy = { ...of };
      const described = describeCluster(copy, own);
      const from = performance.now();
      work(described, copy);
      return performance.now() - from;
    });
  const valuesMs = timed(cluster, plans.get(cluster), (_, copy) =>
    sizeLenses(copy, plans.get(cluster), 'en'),
  );
  const withStores = (tikv: number, work: (described: Description) => unknown) => {
    const {
      clusters: [one = cluster],
      plans: own,
    } = openWorkspace([
      { path: 'topology.yaml', text: topology({ pd: 5, tidb: tikv / 5, tikv }, -1) },
      {
        path: 'topology.plan.yaml',
        text: `${plan.replace('{ growth', `{ data: ${tikv} TB, growth`)}objectives: { survive: zone, rebuild: zone }`,
      },
    ]);
    return timed(one, own.get(one), work);
  };
  return [
    {
      name: 'the remedies of 150 stores',
      unit: 'ms',
      aim: 1000,
      values: Array.from({ length: 5 }, remediesMs),
    },
    {
      name: 'one judgement of the capacity of 100 stores',
      unit: 'ms',
      aim: 5,
      values: withStores(100, (one) =>
        judgeCapacity(placedFleetOf(one), one.demand, { month: 12, end: 'mid' }),
      ),
    },
    {
      name: 'size of 1,000 stores',
      unit: 'ms',
      aim: 1000,
      values: withStores(1000, (one) => sizeCluster(one, { language: 'en' })),
    },
    { name: 'the sizing lenses of 1,000 instances and 100 tables', unit: 'ms', aim: 100, values: valuesMs },
    { name: `10,000 samples of ${ends.length} formulas, cold`, unit: 'ms', aim: 250, values: [sampledMs] },
    {
      name: 'the high end of a range with other seeds, largest error',
      unit: '%',
      aim: 2,
      values: [Math.max(...errors)],
    },
  ];
}
