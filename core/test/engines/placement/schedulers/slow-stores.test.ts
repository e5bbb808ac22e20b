import { strict as assert } from 'node:assert';
import type { Store } from '#core/engines/placement/model/store';
import {
  type EvictSlowStoreState,
  initialEvictSlowStoreState,
  stepEvictSlowStore,
} from '#core/engines/placement/schedulers/evict-slow-store';
import { store, view } from '../sketch';

const minuteMs = 60_000;

/** The slow scores of stores 1, 2, 3, …. */
const scored = (...scores: readonly number[]) =>
  scores.map((slowScore, at) => store(`${at + 1}`, { slowScore }));

describe('evict-slow-store', () => {
  const rows: readonly (readonly [string, readonly Store[], string])[] = [
    ['captures the one store that is slow', scored(1, 100, 1), '2 captured'],
    ['waits for the worst score', scored(1, 99, 1), 'null not-slow-enough'],
    ['takes two that are slow for another trouble', scored(100, 80, 1), 'null too-many'],
    ['does nothing while all are fast', scored(1, 79, 1), 'null none'],
    [
      'leaves a store that is being drained',
      [store('1', { slowScore: 100, nodeState: 'Removing' })],
      'null none',
    ],
    ['does nothing without stores', [], 'null none'],
  ];
  for (const [name, stores, expected] of rows) {
    it(name, () => {
      const { state, reason } = stepEvictSlowStore(initialEvictSlowStoreState, view(stores));
      assert.equal(`${state.evicted} ${reason}`, expected);
    });
  }

  /** `minute:score` of store 2 by turns: what is said each time. */
  function told(texts: string, start: EvictSlowStoreState = initialEvictSlowStoreState): string {
    let state = start;
    return texts
      .split(' ')
      .map((text) => {
        const [minute = 0, score = 0] = text.split(':').map(Number);
        const step = stepEvictSlowStore(state, view(scored(1, score, 1), { nowMs: minute * minuteMs }));
        state = step.state;
        return step.reason;
      })
      .join(' ');
  }

  it('releases a store once it has been fast for half an hour', () =>
    assert.equal(
      told('0:100 1:90 2:1 31:1 32:1 33:1'),
      'captured slow recovering recovering recovered none',
    ));
  it('restarts the recovery time if the store becomes slow again', () =>
    assert.equal(
      told('0:100 1:1 20:5 21:1 50:1 51:1'),
      'captured recovering slow recovering recovering recovered',
    ));
  it('starts the recovery time only when the score is down to 1', () =>
    assert.equal(told('0:100 60:2 61:1 90:1'), 'captured slow recovering recovering'));
  it('releases a store that is removed', () => {
    const state = { ...initialEvictSlowStoreState, evicted: 2 };
    assert.equal(stepEvictSlowStore(state, view([store('1')])).reason, 'removed');
  });
});
