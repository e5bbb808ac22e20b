import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { startTso, type TsoState, updateTso } from '#core/engines/placement/member/tso';

const state = (more: Partial<TsoState> = {}): TsoState => ({
  physicalMs: 1000,
  logical: 0,
  savedMs: 6000,
  ...more,
});

describe('timestamps', () => {
  it('of a new leader continue after the bound stored in etcd', () => {
    assert.deepEqual(startTso(0, 1000), { physicalMs: 1000, logical: 0, savedMs: 6000 });
    assert.deepEqual(startTso(6000, 1000), { physicalMs: 6001, logical: 0, savedMs: 11_001 });
  });

  const updates: readonly (readonly [string, TsoState, number, Partial<TsoState>, boolean])[] = [
    ['follow the clock', state(), 1050, { physicalMs: 1050 }, false],
    ['stay within a millisecond of it', state({ logical: 7 }), 1001, { logical: 7 }, false],
    ['stay where the clock goes back', state({ logical: 7 }), 0, { logical: 7 }, false],
    [
      'move ahead once half of a millisecond is used',
      state({ logical: 131_073 }),
      0,
      { physicalMs: 1001 },
      false,
    ],
    [
      'save a new bound where the old one is near',
      state({ savedMs: 1051 }),
      1050,
      { physicalMs: 1050, savedMs: 6050 },
      true,
    ],
  ];
  for (const [name, before, nowMs, after, saves] of updates) {
    it(name, () => {
      const logical = after.physicalMs === undefined ? before.logical : 0;
      assert.deepEqual(updateTso(before, nowMs), { state: { ...before, logical, ...after }, saves });
    });
  }

  it('only increase and stay below the bound, whatever the clocks of the leaders', () => {
    fc.assert(
      fc.property(fc.array(fc.tuple(fc.boolean(), fc.integer({ min: 90_000, max: 110_000 }))), (steps) => {
        let now = startTso(0, 100_000);
        for (const [isNewLeader, clockMs] of steps) {
          const next = isNewLeader ? startTso(now.savedMs, clockMs) : updateTso(now, clockMs).state;
          assert.ok(next.physicalMs >= (isNewLeader ? now.savedMs : now.physicalMs));
          assert.ok(next.physicalMs < next.savedMs);
          now = next;
        }
      }),
    );
  });
});
