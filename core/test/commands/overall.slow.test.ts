import { strict as assert } from 'node:assert';
import { toEnd } from '#core/base/steps';
import { analyse } from '#core/check/analyse';
import { judgingParts, overallVerdict } from '#core/commands/overall';
import { report } from '#core/commands/report';
import { describeCluster } from '#core/model/description/describe';
import { formatShortOutcome } from '#core/model/results/outcome';
import { byZone, exampleTopology, grid } from '../examples/topology';

const language = 'en';
const shared = { levels: 'zone', tikv: grid(byZone, 3, 2) };
const zones = { ...shared, tidb: ['10.0.8.1', '10.0.8.2'] };
const hosts = 'hosts: { 10.0.8.1: { labels: { zone: z1 } }, 10.0.8.2: { labels: { zone: z2 } } }';
const machines = 'hardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB } }';
const hardware = `${hosts}\n${machines}`;
const planOf = (workload: string, objectives = '') =>
  `${hardware}\nworkload: { qps: 1000, ${workload} }\nobjectives: { ${objectives} }\n`;

describe('the overall verdict', () => {
  const rows = [
    ['no plan', shared, '', '✓ Survives a zone', 'failures'],
    ['hardware without a workload', zones, hardware, '✓ Survives a zone', 'failures'],
    [
      'all is well',
      zones,
      planOf('data: 1 TB', 'survive: zone, rto: 2 min'),
      '✓ Survives a zone',
      'failures',
    ],
    [
      'nodes are due later',
      zones,
      planOf('data: 2.7 TB, growth: 100 %/year', 'survive: zone, rebuild: zone'),
      /^▲ Add 3 TiKV by /,
      'capacity',
    ],
    ['too little memory, and no workload', shared, machines, /^▲ .*\d+ GiB of memory/, 'capacity'],
    [
      'nodes are due now',
      zones,
      planOf('data: 5 TB', 'survive: zone, rebuild: zone'),
      '✕ Add 3 TiKV now',
      'capacity',
    ],
    ['data on unknown disks', shared, 'workload: { data: 1 TB }', /^\? .*a disk/, 'capacity'],
    ['a missed rto', zones, planOf('data: 1 TB', 'survive: zone, rto: 20 s'), /^✕ Recovery /, 'failures'],
    [
      'an outage before an order',
      { ...zones, pd: ['10.0.1.1'] },
      planOf('data: 5 TB'),
      /^✕ .* loss stops service/,
      'failures',
    ],
    [
      'an error',
      { ...shared, pdConfig: ['schedule.low-space-ratio: 2'] },
      '',
      '✕ 1 error to fix first',
      'findings',
    ],
  ] as const;
  for (const [name, parts, plan, lens, topic] of rows)
    it(`${name}: ${lens}`, () => {
      const files = [
        { path: 'a.yaml', text: exampleTopology(parts) },
        ...(plan ? [{ path: 'a.plan.yaml', text: plan }] : []),
      ];
      const analysis = analyse(files, { language });
      const [cluster] = analysis.clusters;
      assert.ok(cluster);
      const described = describeCluster(cluster, analysis.plans.get(cluster));
      const verdict = overallVerdict(
        toEnd(judgingParts(described, 'simulation', { language })),
        cluster,
        analysis,
        language,
      );
      if (typeof lens === 'string') assert.equal(formatShortOutcome(verdict), lens);
      else assert.match(formatShortOutcome(verdict), lens);
      assert.equal(verdict.topic, topic);
      // The report makes it from the whole answers of `survive` and `size`.
      assert.deepEqual(
        report(analysis, { title: '', madeBy: { version: '' } }).clusters[0]?.overall,
        verdict,
      );
    });
});
