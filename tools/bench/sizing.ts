import { sizeLenses } from '#core/answers/size/lens';
import { formulasOf } from '#core/engines/formula/catalogue';
import { type Sampling, usualSampling } from '#core/engines/formula/sampling';
import { fillSheet } from '#core/model/sizing/sheet';
import { analyse } from '#core/service/analysis/analyse';
import type { Figure } from './figures';
import { topology } from './topologies';

const runs = 15;

const tables = Array.from({ length: 100 }, (_, at) => `{ name: t${at}, rows: 2e10, row: 200 B }`);

const plan = `version: v8.5.0
workload: { growth: 30 %/year, qps: 800000, tables: [${tables.join(', ')}] }
hardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB } }
`;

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
    fillSheet(subject, 'physical', { ...usualSampling, ...sampling }).sheet;
  const start = performance.now();
  const sheet = sheetBy({ samples: 10_000 });
  const ends = formulasOf.physical.flatMap(({ name }) => sheet.value(name)?.high ?? []);
  const sampledMs = performance.now() - start;
  const errors = ['storage_provisioned', 'tikv_cores_needed', 'tidb_cores_needed'].map((name) => {
    const highs = Array.from({ length: runs }, (_, seed) => sheetBy({ seed }).value(name)?.high ?? 0);
    const mean = highs.reduce((sum, high) => sum + high, 0) / runs;
    return 100 * Math.max(...highs.map((high) => Math.abs(high / mean - 1)));
  });
  const valuesMs = Array.from({ length: runs }, () => {
    const from = performance.now();
    sizeLenses(cluster, plans.get(cluster), 'en');
    return performance.now() - from;
  });
  return [
    { name: 'the sizing lenses of 1,000 instances and 100 tables', unit: 'ms', aim: 20, values: valuesMs },
    { name: `10,000 samples of ${ends.length} formulas, cold`, unit: 'ms', aim: 250, values: [sampledMs] },
    {
      name: 'the high end of a range with other seeds, largest error',
      unit: '%',
      aim: 2,
      values: [Math.max(...errors)],
    },
  ];
}
