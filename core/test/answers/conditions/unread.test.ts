import { strict as assert } from 'node:assert';
import { sizeLenses } from '#core/editor/lenses/size';
import { change, check, simulate, survive } from '#core/index';
import { openWorkspace } from '#core/workspace/workspace';
import { size } from '../../lazy-size/library';
import { threeZones } from '../../three-zones';

const healthy = `workload: { data: 500 GB, qps: 5000, growth: 10 %/year }
objectives: { survive: zone, rto: 5 min, headroom: 20 % }
hardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB }, tikv: { disk: 3 TB } }
prices: { node: 1 USD/h, tikv: 2 USD/h }`;

const answers = {
  size: (plan: string) => size(threeZones(plan)),
  survive: (plan: string) => survive(threeZones(plan)),
  simulate: (plan: string) => simulate(threeZones(plan), { fail: 'zone=z1' }),
  change: (plan: string) => change(threeZones(plan, 1), threeZones(plan)),
};

describe('a figure that cannot be read', () => {
  const rows = [
    // good text, bad text, its line, the answers that cannot tell
    ['500 GB', '50 TB or more', 1, 'size survive simulate change'],
    ['data:', 'storage:', 1, 'size survive simulate change', ' @all'],
    ['5000', '500,000', 1, 'size survive simulate change', ' @all'],
    ['10 %/year', 'fast', 1, 'size', ' @all'],
    ['5 min', 'soon', 2, 'simulate'],
    ['20 %', '20', 2, 'size survive simulate change', ' @all'],
    ['64 GiB', '64', 3, 'size', ' @all'],
    ['3 TB', '3 TX', 3, 'size survive simulate change', ' @all'],
    ['2 USD/h', 'dear', 4, '', ' @all'],
  ] as const;
  for (const [good, bad, line, expected, tier = ''] of rows)
    it(`${bad} for ${good} leaves unknown: ${expected || 'no verdict'}${tier}`, () => {
      const unknown = Object.entries(answers).flatMap(([name, ask]) => {
        const answer = ask(healthy.replace(good, bad));
        assert.ok(answer.ok);
        const { status, headline } = answer.result.outcome;
        return status === 'unknown' && headline.includes(`line ${line} `) ? name : [];
      });
      assert.equal(unknown.join(' '), expected);
    });

  it('orders nothing by the default that it would have overridden', () => {
    const answer = answers.size(healthy.replace('500 GB', '50 TB').replace('3 TB', '30 TX'));
    assert.ok(answer.ok);
    assert.deepEqual([answer.result.outcome.status, answer.result.additions], ['unknown', []]);
  });

  it('leaves the cost unknown if it is a price', () => {
    const answer = answers.size(healthy.replace('2 USD/h', 'dear'));
    assert.equal(answer.ok && answer.result.costPerMonth, null);
  });

  it('does not hide an outage', () => {
    const answer = simulate(threeZones(healthy.replace('500 GB', 'much')), { fail: 'zone=z1,zone=z2' });
    assert.equal(answer.ok && answer.result.outcome.status, 'failed');
  });

  it('replaces the lenses', () => {
    const { plans } = openWorkspace(threeZones(healthy.replace('500 GB', 'much')));
    const rows = [...plans].flatMap(([cluster, plan]) => sizeLenses(cluster, plan, 'en'));
    const titles = rows.flatMap(({ figures }) => figures.flatMap((figure) => figure.titles));
    assert.deepEqual(titles, Array(2).fill('? Cannot read plan file line 1'));
  });
});

describe('a usual slip in a plan has one finding, whose fix gives the right word', () => {
  const rows = [
    ['cpu', 'cores'],
    ['cpu', 'vCPUs'],
    ['memory', 'ram'],
    ['disk', 'storage'],
    ['data', 'storage'],
    ['data', 'data_size'],
    ['qps', 'peak_qps'],
    ['growth', 'growthRate'],
    ['zone', 'az'],
    ['zone', 'zones'],
    ['5000', '5,000'],
    ['5000', '5.000'],
    ['64 GiB', '64'],
  ] as const;
  for (const [good, bad] of rows)
    it(`${bad} becomes ${good}`, () => {
      const answer = check(threeZones(healthy.replace(good, bad)));
      assert.ok(answer.ok);
      const findings = answer.result.files
        .flatMap((file) => file.findings)
        .filter(({ code }) => code.startsWith('plan/') && code !== 'plan/objective-unknown');
      assert.deepEqual(
        findings.map(({ fixes }) => fixes[0]?.edits[0]?.newText),
        [good],
      );
    });
});
