import { strict as assert } from 'node:assert';
import { formatIn } from '#core/base/messages/message';
import { countFigures } from '#core/editor/lenses/count';
import { descriptionOf } from '../../described';
import { filesOf } from '../../model/capacity/clusters';

/** Returns the status and the title of a count. Each component has three machines with 10 cores and 1 TB. */
function lensOf(component: 'pd' | 'tikv', plan: string, nodesInSection = 3): string {
  const described = descriptionOf(filesOf({ tikv: [1, 1, 1], isIsolated: true }, plan));
  const context = {
    described,
    language: 'en',
    format: formatIn('en'),
    today: undefined,
    isQuick: false,
    holdings: [],
  } as const;
  return countFigures(context, component, nodesInSection)
    .map(({ status, titles }) => `${status}: ${titles[0]}`)
    .join();
}

describe('the count lens', () => {
  // PD's leader does all the work, so it needs all the cores on one machine.
  for (const [formulas, lens] of [
    ['pd_cores_needed: 10', 'ok: 3 PD are enough'],
    ['pd_cores_needed: 10.5', 'failed: Needs 11 cores each'],
    ['pd_cores_needed: 10.5, pd_count: 5', 'failed: Needs 5 PD, has 3'],
    ['pd_tso_use: 90 %', 'ok: 3 PD are enough'],
    ['pd_tso_use: 110 %', 'warning: Limited by timestamps'],
    // The memory has its own lens.
    ['pd_caches: 1 TB', 'ok: 3 PD are enough'],
  ] as const)
    it(`of PD is “${lens}” with ${formulas}`, () =>
      assert.equal(lensOf('pd', `workload: { data: 10 GB, qps: 100 }\nformulas: { ${formulas} }`), lens));

  it('of TiKV ignores a limit of PD', () =>
    assert.match(
      lensOf('tikv', 'workload: { data: 10 GB, qps: 100 }\nformulas: { pd_tso_use: 110 % }'),
      /^ok: 3 TiKV are enough/,
    ));

  // Each zone holds 900 GB, which is more than 80 % of one disk.
  for (const [nodesInSection, lens] of [
    [3, 'failed: Needs 6 TiKV, has 3'],
    [2, 'failed: Needs 6 TiKV, has 3 in all'],
  ] as const)
    it(`is “${lens}” above ${nodesInSection} stores`, () =>
      assert.equal(
        lensOf('tikv', 'workload: { sizeOnDisk: 2.7 TB }\nobjectives: { survive: none }', nodesInSection),
        lens,
      ));
});
