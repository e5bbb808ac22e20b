import { strict as assert } from 'node:assert';
import { matchesConstraints } from '#core/engines/placement/label-constraint';
import type { ConstraintOperator } from '#core/engines/placement/model/rule';
import type { StoreLifeStage } from '#core/engines/placement/model/store';
import { newestProfile, profileOf } from '#core/engines/placement/profile';
import { engineOf, labelValue } from '#core/engines/placement/store/label';
import { removalRefusalOf } from '#core/engines/placement/store/life-cycle';
import { downTimeMs, isDisconnected, isLowSpace, isSlow, isUp } from '#core/engines/placement/store/state';
import { config, gib, nowMs, silentFor, store } from './builders';

describe('the heartbeat of a store', () => {
  it('is missed after 20 s', () => {
    assert.deepEqual(
      [20_000, 20_001].map((ms) => isDisconnected(store(1, '', silentFor(ms)), nowMs)),
      [false, true],
    );
  });
  it('counts as down forever if it never arrived', () => {
    assert.equal(downTimeMs(store(1, '', { lastHeartbeatMs: null }), nowMs), Number.POSITIVE_INFINITY);
  });
});

describe('low space', () => {
  const rows: readonly (readonly [string, number, number, number, boolean])[] = [
    ['a fifth free', 1000, 40, 200, false],
    ['less than a fifth free', 1000, 39, 200, true],
    ['a new store with more than 8 GiB', 99, 9, 200, false],
    ['a new store with 8 GiB', 99, 8, 200, true],
    ['no statistics', 1000, 0, 0, false],
  ];
  for (const [what, regionCount, free, capacity, expected] of rows) {
    it(`${what}: ${expected}`, () => {
      const one = store(1, '', { regionCount, availableBytes: free * gib, capacityBytes: capacity * gib });
      assert.equal(isLowSpace(one, 0.8), expected);
    });
  }
});

describe('a store', () => {
  it('is up while it is preparing or serving', () => {
    const states: readonly StoreLifeStage[] = ['Preparing', 'Serving', 'Removing', 'Removed'];
    const up = states.filter((nodeState) => isUp(store(1, '', { nodeState })));
    assert.deepEqual(up, ['Preparing', 'Serving']);
  });
  it('is slow from a score of 80', () => {
    assert.deepEqual(
      [79, 80].map((slowScore) => isSlow(store(1, '', { slowScore }))),
      [false, true],
    );
  });
  const engines: readonly (readonly [string, string | undefined])[] = [
    ['', 'tikv'],
    ['engine=tikv', 'tikv'],
    ['Engine=tiflash', 'tikv'],
    ['engine=tiflash', 'tiflash'],
    ['engine=TiFlash', undefined],
    ['engine=tiflash_compute', 'tiflash_compute'],
  ];
  for (const [labels, expected] of engines) {
    it(`runs ${expected} with "${labels}"`, () =>
      assert.equal(engineOf(store(1, labels), newestProfile), expected));
  }
  it('has no engine tiflash_compute before version 9', () => {
    assert.equal(engineOf(store(1, 'engine=tiflash_compute'), profileOf('v8.5.7')), undefined);
  });
});

describe('labels', () => {
  it('are found in any case of the key, and the first of two wins', () => {
    assert.equal(labelValue(store(1, 'Zone=a zone=b'), 'ZONE'), 'a');
    assert.equal(labelValue(store(1, 'Zone=a'), 'rack'), '');
  });

  const constraints: readonly (readonly [string, string, ConstraintOperator, readonly string[], boolean])[] =
    [
      ['zone=a', 'ZONE', 'in', ['a', 'b'], true],
      ['zone=a', 'zone', 'in', ['A'], false],
      ['', 'zone', 'in', [''], false],
      ['', 'zone', 'notIn', ['a'], true],
      ['zone=a', 'zone', 'notIn', ['a'], false],
      ['zone=a', 'zone', 'exists', [], true],
      ['zone=', 'zone', 'exists', [], false],
      ['zone=', 'zone', 'notExists', [], true],
      ['engine=tiflash', 'zone', 'notExists', [], false],
      ['engine=tiflash', 'engine', 'in', ['tiflash'], true],
      ['exclusive=x', 'exclusive', 'notIn', ['y'], true],
      ['$mine=x', 'zone', 'notExists', [], false],
      ['Engine=tiflash', 'zone', 'notExists', [], true],
    ];
  for (const [labels, key, op, values, expected] of constraints) {
    it(`"${labels}" against ${key} ${op} [${values.join()}]: ${expected}`, () => {
      assert.equal(matchesConstraints(store(1, labels), [{ key, op, values }]), expected);
    });
  }
  it('of an unknown store match nothing', () => assert.equal(matchesConstraints(undefined, []), false));
});

describe('the life of a store', () => {
  const four = [1, 2, 3, 4].map((id) => store(id));
  it('can be ended by a removal only if enough other stores are left', () => {
    const ask = (stores: typeof four, id: number, evicting: readonly number[] = []) =>
      removalRefusalOf(stores, id, config(), newestProfile, new Set(evicting));
    assert.equal(ask(four, 1), undefined);
    assert.equal(ask(four.slice(1), 2), 'too-few-stores');
    assert.equal(ask(four, 1, [2, 3, 4]), 'no-store-for-leaders');
    assert.equal(ask(four, 9), 'unknown-store');
    assert.equal(ask([store(5, 'engine=tiflash')], 5), undefined);
  });
  // Source: checkReplicaBeforeOfflineStore in the tags of tikv/pd, and tikv/pd#10349.
  const tiflashRows = [
    ['v6.0.0', 0, undefined],
    ['v6.1.0', 0, 'too-few-for-tiflash'],
    ['v8.5.7', 1, 'too-few-for-tiflash'],
    ['v8.5.7', 2, undefined],
    ['v9.0.0', 0, undefined],
  ] as const;
  for (const [version, computeNodes, refusal] of tiflashRows)
    it(`of TiFlash ${refusal ? 'cannot' : 'can'} be ended on ${version} beside a TiKV and ${computeNodes} Compute Nodes`, () => {
      const stores = [store(1), store(5, 'engine=tiflash')];
      assert.equal(
        removalRefusalOf(stores, 5, config(), profileOf(version), new Set(), computeNodes),
        refusal,
      );
    });
});
