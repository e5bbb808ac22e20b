import { strict as assert } from 'node:assert';
import type { Healing } from '#core/model/results/results';
import type { Service } from '#core/model/results/service';
import { type CopyRecovery, recoveryOf } from '#core/model/results/state';

describe('what becomes of the missing copies', () => {
  const rows: readonly (readonly [Healing['outcome'], Service['pd'], CopyRecovery])[] = [
    ['not-needed', 'quorum', 'not-needed'],
    ['full', 'quorum', 'back'],
    ['isolation-lowered', 'quorum', 'back'],
    ['same-machine', 'quorum', 'together'],
    ['blocked', 'quorum', 'missing'],
    ['blocked', 'lost', 'missing'],
    ['blocked', 'unknown', 'missing'],
    ['no-quorum', 'quorum', 'missing'],
    ['unknown', 'quorum', 'unknown'],
    ['full', 'unknown', 'unknown'],
    ['same-machine', 'unknown', 'unknown'],
  ];
  for (const [outcome, pd, recovery] of rows) {
    it(`${outcome}, PD ${pd}: ${recovery}`, () => {
      const service = { pd, tidb: 1, ok: pd === 'quorum' };
      assert.equal(recoveryOf({ healing: { outcome, copies: 3, reason: '' }, service }), recovery);
    });
  }
});
