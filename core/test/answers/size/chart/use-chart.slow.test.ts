import { strict as assert } from 'node:assert';
import { toEnd } from '#core/base/steps';
import { daysBetween } from '#core/base/units/day';
import { type PlanChoice, planningPurchases } from '#core/commands/purchase-plan';
import { WhatIf } from '#core/commands/what-if/what-if';
import type { Wanted } from '#core/generate/what-if/control-definition';
import type { PurchasePlan, UseChart } from '#core/model/results/size/purchase-plan';
import { openWorkspace } from '#core/workspace/workspace';

const today = '2027-01-02';
const zones = [1, 2, 3];
const hostsOf = (number: number) => zones.map((zone) => `{ host: 10.8.${zone}.${number} }`).join(', ');
const store = (zone: number, number: number) =>
  `  - { host: 10.8.${zone}.${number}, config: { server.labels: { zone: z${zone}, host: h${zone}${number} } } }\n`;
const topology = `server_configs: { pd: { replication.location-labels: [zone, host] } }
pd_servers: [${hostsOf(8)}]
tidb_servers: [${hostsOf(9)}]
tikv_servers:
${zones.map((zone) => store(zone, 1) + store(zone, 2)).join('')}`;
const hardware = 'hardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB } }';
const measured = 'observed: { qps: 20000, tidbCpu: 40 %, tikvCpu: 15 % }';
const noReserve = 'observed: { otherFiles: 0 }';
const dated = (workload: string, rest = '', asOf = today) =>
  `asOf: ${asOf}\nworkload: { ${workload} }\n${hardware}\n${rest}`;
const growing = 'sizeOnDisk: 6.6 TB, growthOnDisk: 10 GB/day';
const sale = 'qps: 20000, events: [{ name: Sale, from: 2027-11-11, until: 2027-11-12, qps: 3x }]';

function planOf(plan: string, choice: PlanChoice, wanted: Wanted = {}, more = ''): PurchasePlan {
  const files = [
    { path: 'topology.yaml', text: topology + more },
    { path: 'topology.plan.yaml', text: plan },
  ];
  const workspace = openWorkspace(files, { today });
  const [cluster] = workspace.clusters;
  assert.ok(cluster);
  const trial = new WhatIf(workspace, cluster, { language: 'en', today });
  const planned = toEnd(planningPurchases(trial, wanted, choice, undefined));
  assert.ok(planned.ok);
  return planned.result;
}

const firstChart = ({ charts }: PurchasePlan) => charts.find(({ isFirst }) => isFirst) ?? assert.fail();
const useOn = ({ points }: UseChart, day: number) =>
  points.find((point) => point.day === day)?.mid ?? assert.fail(`no point on day ${day}`);

describe('the chart of a purchase plan', () => {
  const rows: readonly [what: string, plan: string, PlanChoice, chart: string, nodes: number[], Wanted?][] = [
    ['steady growth', dated(growing), { months: 36 }, 'tikv disk-space', [6, 9, 12, 15]],
    ['a sale', dated(sale, measured), {}, 'tidb cpu', [3, 6, 3]],
    ['larger disks', dated(growing), { option: 'machines' }, 'tikv disk-space', [6, 6]],
    [
      'only a share @all',
      'workload: { growth: 40 %/year }\nobserved: { storeUsed: 55 % }',
      { months: 24 },
      'tikv disk-space',
      [6, 9, 12],
    ],
    [
      'an archive that moves in @all',
      dated(`${growing}, events: [{ from: 2027-03-01, sizeOnDisk: 2 TB }]`, noReserve),
      {},
      'tikv disk-space',
      [6, 9],
    ],
    ['a lead time @all', dated(growing, 'objectives: { leadTime: 6 weeks }'), {}, 'tikv disk-space', [6, 9]],
    ['a passed deadline @all', dated(growing, noReserve, '2026-07-01'), {}, 'tikv disk-space', [6, 9]],
    [
      'repairs in place @all',
      dated('sizeOnDisk: 4 TB, growth: 50 %/year', 'objectives: { repair: in-place }'),
      {},
      'tikv disk-space',
      [6, 9],
    ],
    [
      'no repair @all',
      dated(growing, noReserve),
      { months: 24, option: 'objective' },
      'tikv disk-space',
      [6, 6, 9],
    ],
    ['a tried growth', dated(growing), {}, 'tikv disk-space', [6, 9, 12], { growth: 1 }],
    ['tried stores @all', dated(growing), {}, 'tikv disk-space', [6, 12], { tikv: 12 }],
  ];
  for (const [what, text, choice, name, nodes, wanted] of rows)
    it(`crosses the limit on each deadline and on no other day, with ${what}`, () => {
      const plan = planOf(text, choice, wanted);
      const chart = firstChart(plan);
      const { steps, points } = chart;
      assert.equal(`${chart.component} ${chart.resource}`, name);
      assert.deepEqual(
        steps.map((step) => step.nodes),
        nodes,
      );
      const purchases = plan.remedy?.purchases ?? [];
      assert.ok(purchases.length > 0);
      for (const { neededBy } of purchases) {
        const day = daysBetween(today, neededBy ?? '');
        const limit =
          steps.find(({ deadline }) => deadline === day)?.limit ?? assert.fail(`no step ends on ${neededBy}`);
        assert.ok(useOn(chart, day) <= limit && limit < useOn(chart, day + 1), neededBy ?? '');
      }
      for (const { day, mid } of points.filter((point) => point.day >= 0))
        assert.ok(
          mid <= (steps.findLast(({ firstDay = day }) => firstDay < day || firstDay === day)?.limit ?? 0),
          `day ${day}`,
        );
    });

  it('starts at the stated figure, shows a delete as it is, and needs no order for it', () => {
    const events = 'events: [{ from: 2027-03-01, sizeOnDisk: -1 TB }]';
    const plan = planOf(dated(`sizeOnDisk: 4 TB, growthOnDisk: 10 GB/day, ${events}`, '', '2026-12-03'), {});
    const chart = firstChart(plan);
    // 3 December is 30 days before today, and 1 March is 58 days after it.
    const gigabytes = [-30, 0, 57, 58].map((day) => Math.round(useOn(chart, day) / 1e9));
    assert.deepEqual(gigabytes, [4000, 4300, 4870, 3880]);
    assert.deepEqual([plan.remedy, chart.steps.length], [undefined, 1]);
  });

  // Two queries of 480 s within 20 s take 48 cores. Twenty an hour take 2.7 on average, and 600 take 80.
  for (const [perHour, cores] of [
    [20, 48],
    [600, 80],
  ] as const)
    it(`shows the ${cores} cores that TiFlash needs for ${perHour} queries an hour with a deadline`, () => {
      const tables = 'tables: [{ name: orders, rows: 1e8, row: 250 B, tiflash: 2 }]';
      const analytics = `analytics: [{ cpuTime: 480 s, perHour: ${perHour}, atOnce: 2, within: 20 s }]`;
      const text = dated(`data: 1 TB, ${tables}, ${analytics}`);
      const chart = firstChart(planOf(text, { option: 'nodes' }, {}, `tiflash_servers: [${hostsOf(7)}]`));
      assert.deepEqual([chart.component, Math.round(useOn(chart, 0))], ['tiflash', cores]);
      // Two of the three nodes of 16 cores are left after a loss. Only a steady load needs 20 % of headroom.
      assert.equal(Math.round(chart.steps[0]?.limit ?? 0), perHour === 20 ? 32 : 26);
    });

  it('lets the nodes of a late order arrive after the lead time', () => {
    const { steps } = firstChart(
      planOf(dated(growing, 'objectives: { leadTime: 6 weeks }', '2026-07-01'), {}),
    );
    assert.equal(steps[1]?.firstDay, 42);
  });
});
