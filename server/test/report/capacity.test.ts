import { strict as assert } from 'node:assert';
import { limitChart } from '#server/report/capacity/curve';
import { reportPage } from '#server/report/page';
import { reportData, textOf, topologyText } from './fixture';

function dataOf(workload: string, more = '') {
  const plan = `workload: { ${workload} }\nhardware: { default: { cpu: 16, memory: 256 GiB, disk: 1 TB } }\n${more}`;
  return reportData(topologyText(3, 2), { plan });
}

describe('the capacity in the report', () => {
  it('draws the curve through its red line in the month of the order', () => {
    const { curve, additions } = dataOf('data: 1 TB, growth: 10 GB/day').clusters[0]?.size ?? {};
    const chart = curve && limitChart(curve, 'en');
    assert.ok(chart);
    const over = chart.series.at(-1)?.points.find(({ y }) => y > (chart.limits?.[0]?.y ?? 0));
    assert.deepEqual(
      chart.ticks.filter(({ event }) => event),
      [{ x: over?.x, label: `month ${additions?.[0]?.month}`, event: 'over the limit' }],
    );
  });

  it('draws no curve without growth', () => {
    const { curve } = dataOf('data: 1 TB').clusters[0]?.size ?? {};
    assert.ok(curve);
    assert.equal(limitChart(curve, 'en'), undefined);
  });

  it('has the objectives on the overview, also a missed one', () => {
    const page = textOf(reportPage(dataOf('data: 100 GB', 'objectives: { survive: zone, rto: 5 s }\n')));
    assert.match(page, /Objectives of the plan ✓ survive .+ ✕ rto .+5\.0 s/);
  });
});
