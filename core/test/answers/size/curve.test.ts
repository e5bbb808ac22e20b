import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { simulateScenario } from '#core/commands/simulate';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { zoned } from '../../cluster-of';
import { size } from '../../lazy-size/command';

function filesOf(workload: string, { hosts = 2, survive = 'host', disk = ', disk: 1 TB' } = {}) {
  const plan = `workload: { ${workload} }
objectives: { survive: ${survive}, repair: in-place }
hardware: { default: { cpu: 16, memory: 256 GiB${disk} } }
`;
  return [
    { path: 'topology.yaml', text: zoned(3, hosts) },
    { path: 'topology.plan.yaml', text: plan },
  ];
}

function sized(...args: Parameters<typeof filesOf>) {
  const answer = size(filesOf(...args), { language: 'en', today: '2027-01-15' });
  assert.ok(answer.ok);
  return answer.result;
}

describe('the curve of the limit that decides', () => {
  for (const [workload, title, month] of [
    ['data: 1 TB, growth: 10 GB/day', 'Fullest TiKV disk after one machine is lost', 2],
    ['data: 1 TB, growth: 1 GB/day', 'Fullest TiKV disk after one machine is lost', 11],
    [
      'data: 10 GB, qps: 20000, qpsGrowth: 200 %/year, costPerQuery: simple',
      'Use of CPU on the busiest TiDB after one machine is lost',
      8,
    ],
    ['data: 100 GB, growth: 1 %/year', 'Fullest TiKV disk after one machine is lost', null],
  ] as const) {
    it(`${workload}: ${title}, in month ${month}`, () => {
      const { curve } = sized(workload);
      assert.deepEqual([curve?.title, curve?.month], [title, month]);
    });
  }

  it('crosses its limit in the month of the first order', () => {
    const { outcome, curve } = sized('data: 1 TB, growth: 10 GB/day');
    assert.match(`${outcome.headline} ${curve?.sentence}`, /by (\d+ February 2027).+from \1\.$/);
  });

  for (const [data, sentence] of [
    ['1.3 TB', /today, .* is at 7\d(\.\d)?\s%\safter the repair\. Data may fill/],
    ['1.6 TB', / needs 8\d(\.\d)?\s%\sfor the repair, but PD stops filling a disk at 75\s%\s\(80\s%\sless/],
    ['2 TB', / needs 1\d\d\s%\sfor the repair, but PD stops filling a disk at 75\s%\s\(80\s%\sless/],
  ] as const)
    it(`${data}: claims no fill that PD would not reach`, () => {
      assert.match(sized(`data: ${data}`).curve?.sentence ?? '', sentence);
    });

  it('has only today’s point without growth, and is absent for disks of unknown size', () => {
    assert.equal(sized('data: 4 TB, growth: 30 %/year', { disk: '' }).curve, null);
    assert.equal(sized('data: 1 TB').curve?.points.length, 1);
    assert.equal(sized('data: 1 TB, growth: 10 GB/day', { disk: '' }).curve, null);
  });

  it('crosses its limit no later than the first order, and not within a year if the nodes are enough', () => {
    const plans = fc.record({
      data: fc.integer({ min: 200, max: 2500 }),
      growth: fc.integer({ min: 5, max: 150 }),
      qps: fc.integer({ min: 1000, max: 30_000 }),
      hosts: fc.integer({ min: 2, max: 4 }),
      survive: fc.constantFrom('host', 'zone'),
    });
    const agrees = fc.property(plans, ({ data, growth, qps, ...cluster }) => {
      const rate = `${growth} %/year`;
      const { curve, needs, outcome } = sized(
        `data: ${data} GB, growth: ${rate}, qps: ${qps}, qpsGrowth: ${rate}`,
        cluster,
      );
      assert.ok(curve);
      const months = needs.flatMap(({ short }) => (short ? short.month : []));
      if (months.length > 0) assert.ok(curve.month !== null && curve.month <= Math.min(...months));
      // These shared machines always overcommit their memory, which has no curve.
      if (outcome.conditions.every(({ what, status }) => what === 'memory' || status === 'ok'))
        assert.ok(curve.month === null || curve.month > 12);
      for (const { month, use, ordered = 0 } of curve.points) {
        assert.equal(use.mid > curve.limit, curve.month !== null && month >= curve.month);
        assert.ok(ordered <= use.mid + 1e-9);
      }
    });
    const unlikely = { data: 200, growth: 70, qps: 16_980, hosts: 2, survive: 'zone' } as const;
    fc.assert(agrees, { ...costlyRuns(25, 2), examples: [[unlikely]] });
  });

  it('gives the headline of a simulated year of growth @all', () => {
    // PD and TiDB share these disks. With 8 GB a day, one is full before the year ends.
    const workload = 'data: 1 TB, growth: 7 GB/day, qps: 100';
    const scenario = {
      path: 'year.scenario.yaml',
      text: 'topology: topology.yaml\nwrites: plan\nuntil: 1 year\n',
    };
    const answer = simulateScenario([...filesOf(workload), scenario], {
      scenario: scenario.path,
      language: 'en',
    });
    assert.ok(answer.ok);
    const { outcome, verdict } = answer.result;
    const { curve, additions } = sized(workload);
    assert.equal(
      answer.result.writes?.growth?.sentence.replace(/from .*/, ''),
      curve?.sentence.replace(/from .*/, ''),
    );
    assert.match(
      outcome.headline,
      new RegExp(`^The fullest disk goes from .+ % to .+ %\\. Add TiKV by day ${additions[0]?.daysLeft}$`),
    );
    assert.equal(outcome.status, 'warning');
    assert.match(verdict.next.at(-1)?.commands[0] ?? '', /^regionwise size/);
  });
});
