import { strict as assert } from 'node:assert';
import { size } from '#core/commands/size';
import { growthChart } from '#server/report/capacity';
import { healthy } from '../lsp/topologies';

function chartOf(workload: string) {
  const plan = `workload: { ${workload} }\nhardware: { default: { cpu: 16, memory: 64 GB, disk: 1 TB } }\n`;
  const answer = size(
    [
      { path: 'topology.yaml', text: healthy },
      { path: 'topology.plan.yaml', text: plan },
    ],
    { language: 'en' },
  );
  assert.ok(answer.ok);
  return { result: answer.result, chart: growthChart(answer.result, 'en') };
}

describe('the curve of the capacity', () => {
  for (const [workload, limits, firstTick] of [
    [
      'data: 1 TB, growth: 10 GB/day',
      ['limit of 6 TiKV after a failure', 'low space with all stores up'],
      'month 3 +3 TiKV',
    ],
    ['data: 20 TB, growth: 1 GB/day', ['low space with all stores up'], 'now +33 TiKV'],
    ['data: 10 GB, growth: 1 %/year', [], 'now'],
  ] as const) {
    it(`marks what decides with ${workload}`, () => {
      const { chart } = chartOf(workload);
      assert.deepEqual(
        chart?.limits?.map(({ label }) => label),
        limits,
      );
      assert.equal([chart?.ticks[0]?.label, chart?.ticks[0]?.event].join(' ').trim(), firstTick);
    });
  }

  it('meets its limit in the month of the headline', () => {
    const { result, chart } = chartOf('data: 1 TB, growth: 10 GB/day');
    assert.match(result.outcome.headline, /by month 3/);
    assert.equal(chart?.limits?.[0]?.y, result.forecast[3]?.bytes);
  });

  it('is not drawn without growth', () => {
    assert.equal(chartOf('data: 1 TB').chart, undefined);
  });
});
