import { strict as assert } from 'node:assert';
import type { BreachResult } from '#core/model/results/breach-result';
import { levelSummary } from '#core/model/results/level-summary';
import type { FailureResult } from '#core/model/results/results';
import { type FailureState, failureState } from '#core/model/results/state';

/** A failure through which the cluster serves and heals, changed where the case says so. */
function failure(change: Partial<FailureResult>): FailureResult {
  return {
    domains: ['zone=z1'],
    count: 1,
    unavailable: 0,
    lost: 0,
    degraded: 1,
    range: { low: 0, high: 0 },
    service: { pd: 'quorum', tidb: 1, ok: true },
    heals: true,
    healing: { outcome: 'full', copies: 3, reason: '' },
    overloaded: [],
    breaches: [],
    ...change,
  };
}

const down = { pd: 'quorum', tidb: 1, ok: false } as const;

function breach(what: string, status: BreachResult['status'], cause: BreachResult['cause']) {
  return { breaches: [{ what, status, cause, reason: '' }] };
}

const offline = breach('quorums', 'failed', 'offline');
const busy = breach('load', 'warning', 'busy');

describe('the state of a failure', () => {
  const cases: readonly (readonly [FailureState, string, Partial<FailureResult>])[] = [
    ['ok', 'all is there', {}],
    ['ok', 'replicas wait for their zone', { heals: false }],
    ['ok', 'only the repair lacks room', breach('repair', 'warning', 'no-room')],
    ['warning', 'the rest is busy', busy],
    ['unknown', 'nobody knows where PD stands', breach('pd', 'unknown', 'no-majority')],
    ['overload', 'the rest cannot carry the load', breach('load', 'failed', 'overload')],
    ['partial', 'some Regions are unavailable', { unavailable: 0.2, ...offline }],
    ['partial', 'some Regions refuse writes', breach('quorums', 'failed', 'unwritable')],
    ['outage', 'all Regions are unavailable', { unavailable: 1, ...offline }],
    [
      'outage',
      'PD has no quorum',
      { service: { ...down, pd: 'lost' }, ...breach('pd', 'failed', 'no-majority') },
    ],
    ['outage', 'no TiDB is left', { service: { ...down, tidb: 0 }, ...breach('tidb', 'failed', 'no-tidb') }],
    ['loss', 'some Regions have no replica', { lost: 0.1, ...breach('quorums', 'failed', 'data-lost') }],
  ];
  for (const [state, why, change] of cases) {
    it(`${state}: ${why}`, () => assert.equal(failureState(failure(change)), state));
  }
});

describe('the summary of a level', () => {
  it('has the worst single and double failure, and counts the failures that interrupt service', () => {
    const pair = { domains: ['zone=z1', 'zone=z2'] };
    const { one, two } = levelSummary({
      level: 'zone',
      count: 4,
      failures: [
        failure({ count: 3 }),
        failure(busy),
        failure({ ...pair, count: 4, unavailable: 0.2, ...offline }),
        failure({ ...pair, unavailable: 0.4, ...offline }),
        failure({ ...pair }),
      ],
    });
    assert.deepEqual([one?.state, one?.count, one?.bad], ['warning', 4, 0]);
    assert.deepEqual([two?.state, two?.example.unavailable, two?.count, two?.bad], ['partial', 0.4, 6, 5]);
  });

  it('has no double failure for a level with one domain', () => {
    const { one, two } = levelSummary({ level: 'zone', count: 1, failures: [failure({})] });
    assert.equal(one?.count, 1);
    assert.equal(two, undefined);
  });
});
