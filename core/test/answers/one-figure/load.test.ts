import assert from 'node:assert/strict';
import { simulate, size, survive } from '#core/index';
import { base, type Racked, rackedFiles, today } from './racked';

function answers(drawn: Partial<Racked>) {
  const files = rackedFiles({ ...base, ...drawn });
  const survived = survive(files, { today, all: true });
  assert.ok(survived.ok);
  const losses = survived.result.levels.flatMap(({ failures }) => failures);
  return {
    files,
    headline: survived.result.outcome.headline,
    loss: (path: string) => losses.find(({ domains }) => domains.join() === path),
    cpu: (fail: string, options = {}) => {
      const run = simulate(files, { today, fail, seed: 1, ...options });
      assert.ok(run.ok);
      return run.result.load.filter(({ resource }) => resource === 'cpu');
    },
  };
}

const percent = (share = 0) => Math.round(share * 100);

describe('the load of the TiDB that the application uses', () => {
  // The measured share is of the cores of three TiDB, and one of them does all the work.
  for (const measured of [20, 30, 45])
    it(`is three times the measured ${measured} % in every answer`, () => {
      const { files, loss, cpu } = answers({ isInOneZone: true, cpu: { tidb: measured / 100, tikv: 0.2 } });
      const sized = size(files, { today, skipsFutures: true, skipsFigures: true });
      assert.ok(sized.ok);
      const planned = sized.result.uses.find((one) => one.component === 'tidb' && one.resource === 'cpu');
      const simulated = cpu('zone=z2').filter((one) => (one.component ?? one.scope) === 'tidb');
      assert.deepEqual(
        [planned?.use, ...simulated.flatMap(({ before, peak }) => [before, peak])].map(percent),
        [3 * measured, 3 * measured, 3 * measured],
      );
      assert.deepEqual(
        loss('zone=z2')?.overloaded.map(({ scope, within, at, dueTo }) => [
          scope,
          within,
          percent(at),
          dueTo,
        ]),
        3 * measured < 80 ? [] : [['tidb', 'zone=z1', 3 * measured, 'today']],
      );
    });

  it('names the component, and blames no loss for an overload with all nodes up', () => {
    const { headline, loss } = answers({ isInOneZone: true });
    assert.equal(headline, 'TiDB in z1 is overloaded even without a failure');
    assert.equal(
      loss('zone=z2')?.breaches[0]?.reason,
      'TiDB in z1 needs 135 % of its CPU, as it does with all nodes up',
    );
    assert.deepEqual(loss('zone=z1')?.breaches, []);
  });
});
