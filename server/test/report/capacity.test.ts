import { strict as assert } from 'node:assert';
import { toEnd } from '#core/base/steps';
import { WhatIf } from '#core/commands/what-if/what-if';
import { openWorkspace } from '#core/workspace/workspace';
import { limitChart } from '#server/report/capacity/curve';
import { reportPage } from '#server/report/page';
import { reportData, textOf, topologyText } from './fixture';

function dataOf(workload: string, more = '') {
  const plan = `workload: { ${workload} }\nhardware: { default: { cpu: 16, memory: 256 GiB, disk: 1 TB } }\n${more}`;
  return reportData(topologyText(3, 2), { plan });
}

describe('the capacity in the report', () => {
  it('draws the curve through its red line in the month of its limit', () => {
    const { curve } = dataOf('data: 1 TB, growth: 10 GB/day').clusters[0]?.size ?? {};
    const chart = curve && limitChart(curve, 'en');
    assert.ok(chart);
    const over = chart.series.at(-1)?.points.find(({ y }) => y > (chart.limits?.[0]?.y ?? 0));
    assert.deepEqual(
      chart.ticks.filter(({ event }) => event),
      [{ x: over?.x, label: `month ${curve?.month}`, event: 'over the limit' }],
    );
  });

  const grown = (workload: string) => dataOf(workload).clusters[0]?.size?.curve ?? undefined;
  const comparisons = [
    ['growth: 10 GB/day', 'growth: 3 GB/day', 'hint dashed, information'],
    ['growth: 3 GB/day', 'growth: 30 GB/day', 'hint dashed, information'],
    ['growth: 10 GB/day', 'growth: 0 GB/day', 'hint dashed, information'],
    ['qps: 100', 'growth: 10 GB/day', 'information'],
  ];
  for (const [before, after, lines] of comparisons) {
    it(`draws a what-if from ${before} to ${after} on one axis of months`, () => {
      const [old, curve] = [before, after].map((workload) => grown(`data: 1 TB, ${workload}`));
      const series = curve && limitChart(curve, 'en', { before: old })?.series;
      const drawn = series?.filter(({ look }) => !look.includes('band')) ?? [];
      assert.equal(drawn.map(({ look }) => look).join(', '), lines);
      assert.equal(Math.max(...drawn.flatMap(({ points }) => points.map(({ x }) => x))), 1);
    });
  }

  for (const [growth, data] of [
    ['10 GB/day', 1e11],
    ['10 %/year', 2e12],
    ['0 GB/day', 2e12],
  ] as const) {
    it(`draws the files with ${growth} across the whole axis of a what-if`, () => {
      const plan = `workload: { data: 1 TB, growth: ${growth} }\nhardware: { default: { cpu: 16, memory: 256 GiB, disk: 1 TB } }`;
      const workspace = openWorkspace([
        { path: 'topology.yaml', text: topologyText(3, 2) },
        { path: 'topology.plan.yaml', text: plan },
      ]);
      const [cluster] = workspace.clusters;
      assert.ok(cluster);
      const tried = toEnd(
        new WhatIf(workspace, cluster, { language: 'en' }).comparing({ data, growth: 0.2 }),
      );
      assert.ok(tried.ok && tried.result.after.size?.curve);
      const before = tried.result.before.size?.curve ?? undefined;
      const chart = limitChart(tried.result.after.size.curve, 'en', { before });
      assert.equal(chart?.series.find(({ look }) => look === 'hint dashed')?.points.at(-1)?.x, 1);
    });
  }

  it('has What if in an editor, and not in a saved page', () => {
    const data = dataOf('data: 1 TB');
    const hasControls = (page: string) => /data-(?:inputs|apply)/.test(page.slice(page.indexOf('<main')));
    assert.deepEqual([reportPage(data), reportPage(data, { hrefOf: String })].map(hasControls), [
      true,
      false,
    ]);
  });

  it('draws no curve without growth', () => {
    const { curve } = dataOf('data: 1 TB').clusters[0]?.size ?? {};
    assert.ok(curve);
    assert.equal(limitChart(curve, 'en'), undefined);
  });

  it('draws the parts of a disk and of the memory, and names each in words', () => {
    const page = reportPage(dataOf('data: 1 TB, growth: 10 GB/day'));
    const [disk = '', , memory = ''] = page.match(/<svg class="gauge.*?<\/svg>/g) ?? [];
    const ends = (bar: string) =>
      [...bar.matchAll(/x="([\d.]+)%" width="([\d.]+)%"/g)].map(([, x, width]) => Number(x) + Number(width));
    // The disk is outgrown, so its end is inside the picture, and the reserve ends there.
    const line = Number(/<line x1="([\d.]+)%"/.exec(disk)?.[1]);
    assert.ok(line < 100 && Math.abs((ends(disk).at(-1) ?? 0) - line) < 0.02);
    assert.ok(Math.abs((ends(memory).at(-1) ?? 0) - 100) < 0.02);
    assert.match(
      textOf(page),
      /data \d+ GB old versions .+ repair .+ reserve .+ free .+ usual factor of 1\.8/,
    );
  });

  it('draws no disk while the amount of data is unknown', () => {
    assert.doesNotMatch(
      textOf(reportPage(dataOf('qps: 1000'))).split('Other disks')[0] ?? '',
      /Disk of .*TiKV/,
    );
  });

  it('has the objectives on the overview, also a missed one', () => {
    const page = textOf(reportPage(dataOf('data: 100 GB', 'objectives: { survive: zone, rto: 5 s }\n')));
    assert.match(page, /Survival ✓ .+ Recovery ✕ Recovery takes up to .+goal 5 s/);
  });

  it('gives no tick to an objective that has a warning on its line', () => {
    const plan = 'data: 100 GB, growth: 50 GB/day';
    assert.match(
      textOf(reportPage(dataOf(plan, 'objectives: { survive: zone }\n'))),
      /Survival ✓ .+ Capacity ▲ /,
    );
  });

  for (const [hosts, expected] of [
    [
      ['10.9.0.1', '10.9.0.2'],
      'unknown: Survives the loss of any one zone, if enough TiFlash nodes are elsewhere',
    ],
    [['10.0.1.2'], 'warning: Survives the loss of any one zone, but TiFlash queries fail'],
    [[], 'ok: Survives the loss of any one zone'],
  ] as const)
    it(`gives the objective the mark of the verdict, with ${hosts.length} TiFlash`, () => {
      const text = `${topologyText(3, 2)}tiflash_servers: ${JSON.stringify(hosts.map((host) => ({ host })))}\n`;
      const [cluster] = reportData(text, { plan: 'objectives: { survive: zone }\n' }).clusters;
      for (const shown of [cluster?.survive?.outcome, cluster?.objectives?.[0]])
        assert.equal(`${shown?.status}: ${shown?.headline}`, expected);
    });
});
