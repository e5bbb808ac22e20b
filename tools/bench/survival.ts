import { modelsToJudge } from '#core/answers/judge/losses';
import { surviving } from '#core/answers/survive/survive';
import { judgingYear } from '#core/answers/survive/year/year';
import { toEnd } from '#core/base/steps';
import { analyse } from '#core/check/analyse';
import { judgingParts } from '#core/commands/overall';
import { describeCluster } from '#core/model/description/describe';
import type { Figure } from './figures';
import { topology } from './topologies';

const runs = 3;

/** Every failure domain of every level and every pair of them, for 1,000 stores on machines of their own. */
export function measureMatrix(): Figure[] {
  const text = topology({ pd: 5, tidb: 20, tikv: 1000 }, -1);
  const [cluster] = analyse([{ path: 'topology.yaml', text }], { language: 'en' }).clusters;
  if (cluster === undefined) throw new Error('the topology holds one cluster');
  const described = describeCluster(cluster);
  const valuesMs = Array.from({ length: runs }, () => {
    const from = performance.now();
    toEnd(surviving(described, { language: 'en' }));
    return performance.now() - from;
  });
  return [{ name: 'the failure matrix of 1,000 stores', unit: 'ms', aim: 1000, values: valuesMs }];
}

/** A year of failures of disks, machines and zones, for 150 stores. */
export function measureYear(): Figure[] {
  const plan = 'failures: { disk: 0.02/year, host: 0.5/year, zone: 0.1/year, repair: 24 h }\n';
  const values = Array.from({ length: runs }, () => {
    const files = [
      { path: 'topology.yaml', text: topology({ pd: 5, tidb: 20, tikv: 150 }, -1) },
      { path: 'topology.plan.yaml', text: plan },
    ];
    const {
      clusters: [cluster],
      plans,
    } = analyse(files, { language: 'en' });
    const from = performance.now();
    const year =
      cluster && toEnd(judgingYear(modelsToJudge(describeCluster(cluster, plans.get(cluster)), 'sample')));
    if (!year?.outageMs) throw new Error('the year has an outage');
    return performance.now() - from;
  });
  return [{ name: 'a year of failures of 150 stores', unit: 'ms', aim: 1000, values }];
}

const policies = [
  'FOLLOWERS=4',
  'LEADER_CONSTRAINTS="[+zone=z1]" FOLLOWERS=2',
  'CONSTRAINTS="{+zone=z0: 2, +zone=z1: 2, +zone=z2: 1}"',
]
  .map(
    (options, index) =>
      `CREATE PLACEMENT POLICY p${index} ${options} SURVIVAL_PREFERENCES="[zone, host]";\nALTER TABLE t${index} PLACEMENT POLICY=p${index};\n`,
  )
  .join('');

/** The overall verdict and the findings of 30 stores with three policies. Each run has other data, so it needs a new sample. */
export function measurePolicies(): Figure[] {
  const text = topology({ pd: 3, tidb: 3, tikv: 30 }, -1);
  const times = Array.from({ length: runs }, (_, run) => {
    const plan = `observed: { regions: 30000, storeUsed: ${300 + run} GB }\nobjectives: { survive: zone }\n`;
    const files = [
      { path: 'topology.yaml', text },
      { path: 'topology.plan.yaml', text: plan },
      { path: 'policies.sql', text: policies },
    ];
    const from = performance.now();
    const {
      clusters: [cluster],
      plans,
    } = analyse(files, { language: 'en', withoutSamples: true });
    const checkMs = performance.now() - from;
    if (cluster?.placement?.policies.length !== 3) throw new Error('the cluster has three policies');
    toEnd(judgingParts(describeCluster(cluster, plans.get(cluster)), 'sample', { language: 'en' }));
    return { checkMs, verdictMs: performance.now() - from };
  });
  return [
    {
      name: 'the findings of 30 stores with three policies, while typing',
      unit: 'ms',
      values: times.map(({ checkMs }) => checkMs),
    },
    {
      name: 'the verdict of 30 stores with three policies',
      unit: 'ms',
      aim: 1000,
      values: times.map(({ verdictMs }) => verdictMs),
    },
  ];
}
