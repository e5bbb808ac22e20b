import { strict as assert } from 'node:assert';
import {
  handlesSurplusAsModelled,
  knowsHaltScheduling,
  type pdChanges,
  pdHas,
} from '#core/model/facts/pd-versions';

describe('versions of PD', () => {
  /** The releases on both sides of each step, as PD's tags have them. */
  const rows: readonly (readonly [keyof typeof pdChanges, without: string, having: string])[] = [
    ['storeLimit', 'v4.0.0 v4.0.1', 'v4.0.2 v5.0.0 v8.5.7'],
    ['placementRules', 'v4.0.16', 'v5.0.0 v8.5.7'],
    ['storeLimitVersion', 'v6.5.12 v7.0.0', 'v7.1.0 v8.5.7'],
    ['haltScheduling', 'v6.1.7 v6.5.2 v6.6.0 v7.0.0 v7.1.0 v7.1.6', 'v6.5.3 v6.5.12 v7.2.0 v7.5.0 v8.5.7'],
    ['removesDeadSurplus', 'v6.1.3 v6.2.0 v6.4.0 v6.5.0', 'v6.1.4 v6.1.7 v6.5.1 v6.6.0 v8.5.7'],
    ['promotesSurplus', 'v6.5.3 v6.6.0 v7.1.1 v7.2.0', 'v6.5.4 v6.5.12 v7.1.2 v7.3.0 v8.5.7'],
    ['keepsNeededSurplus', 'v6.5.6 v7.1.3 v7.4.0 v7.5.0', 'v6.5.7 v7.1.4 v7.5.1 v7.6.0 v8.5.7'],
  ];
  for (const [change, without, having] of rows) {
    it(`${change}: not in ${without}; in ${having}`, () => {
      assert.deepEqual(
        without.split(' ').filter((version) => pdHas(change, version)),
        [],
      );
      assert.deepEqual(
        having.split(' ').filter((version) => !pdHas(change, version)),
        [],
      );
    });
  }

  it('lists the releases that treat surplus peers as the newest does', () => {
    const told = 'v6.5.6 v6.5.7 v7.1.3 v7.1.4 v7.5.0 v7.5.1 v8.5.7'
      .split(' ')
      .filter(handlesSurplusAsModelled);
    assert.deepEqual(told, ['v6.5.7', 'v7.1.4', 'v7.5.1', 'v8.5.7']);
  });

  it('treats a name such as nightly as the newest version', () => assert.ok(knowsHaltScheduling('nightly')));
});
