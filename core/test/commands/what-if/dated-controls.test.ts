import assert from 'node:assert/strict';
import { controlFor } from '#core/generate/what-if/control-for';
import { withControlValue } from '#core/generate/what-if/rewrite';
import { open } from '#core/workspace/open';
import { proposalOf, textIn } from '#core/workspace/proposal/proposal';
import { threeZones } from '../../three-zones';

describe('the controls of a plan whose figures are a year old', () => {
  const proposalWith = (growth: string) => {
    const plan = `asOf: 2026-03-01\nworkload:\n  data: 1 TB\n  ${growth}\n  qps: 1000\n  qpsGrowth: 20 %/year`;
    const opened = open(threeZones(plan), { today: '2027-03-01' }).proposal;
    assert.ok(opened.ok);
    return proposalOf(opened.result.workspace, opened.result.cluster);
  };
  const planAfter = (growth: string, key: 'data' | 'growth', value: number) => {
    const after = withControlValue(proposalWith(growth), [key, value]);
    assert.ok(after.ok);
    return textIn(after.result.files, 'topology.plan.yaml');
  };

  it('start from the amount that is expected today', () => {
    const present = controlFor(proposalWith('growth: 50 %/year'), 'data')?.present ?? 0;
    assert.ok(Math.abs(present / 1.5e12 - 1) < 1e-4, `${present}`);
  });

  it('write an amount as today’s, and keep the growth of the QPS', () => {
    assert.match(
      planAfter('growth: 50 %/year', 'data', 2e12),
      /^asOf: 2027-03-01\n.*data: 2 TB.*qps: 1200\n/s,
    );
  });

  it('replace a growth on disk, and leave the day', () => {
    const text = planAfter('growthOnDisk: 1 GB/day', 'growth', 0.3);
    assert.match(text, /^asOf: 2026-03-01\n.*growth: 30 %\/year/s);
    assert.doesNotMatch(text, /growthOnDisk/);
  });
});
