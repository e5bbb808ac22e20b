import { strict as assert } from 'node:assert';
import type { Healing, Service } from '#core/model/results/results';
import { type Recovery, recoveryOf } from '#core/model/results/state';

describe('what becomes of the missing copies', () => {
  const rows: readonly (readonly [Healing['outcome'], Service['pd'], heals: boolean, Recovery])[] = [
    ['not-needed', 'quorum', true, 'not-needed'],
    ['full', 'quorum', true, 'back'],
    ['isolation-lowered', 'quorum', true, 'back'],
    ['same-machine', 'quorum', false, 'together'],
    ['blocked', 'quorum', false, 'missing'],
    ['blocked', 'lost', false, 'missing'],
    ['blocked', 'unknown', false, 'missing'],
    ['no-quorum', 'quorum', false, 'missing'],
    ['unknown', 'quorum', false, 'unknown'],
    ['full', 'unknown', false, 'unknown'],
    ['same-machine', 'unknown', false, 'unknown'],
  ];
  for (const [outcome, pd, heals, recovery] of rows) {
    it(`${outcome}, PD ${pd}: ${recovery}`, () => {
      const service = { pd, tidb: 1, ok: pd === 'quorum' };
      assert.equal(recoveryOf({ heals, healing: { outcome, copies: 3, reason: '' }, service }), recovery);
    });
  }
});
