import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { sitesOf, voterAvailabilityOf } from '#core/engines/placement/dr-auto-sync/sites';
import {
  type DrAutoSyncConfig,
  type DrStatus,
  defaultDrAutoSync,
  firstDrStatus,
} from '#core/engines/placement/dr-auto-sync/status';
import { type DrInput, stepDrAutoSync } from '#core/engines/placement/dr-auto-sync/step';
import type { PdRule } from '#core/engines/placement/model/rule';
import type { Store } from '#core/engines/placement/model/store';
import { newestProfile, profileOf } from '#core/engines/placement/profile';
import { nowMs, rule, silentFor, store } from './builders';

const config: DrAutoSyncConfig = { ...defaultDrAutoSync, labelKey: 'az', primary: 'east', dr: 'west' };
const within = (site: string) => [{ key: 'az', op: 'in' as const, values: [site] }];
const threeAndTwo: readonly PdRule[] = [
  rule('east', { count: 3, labelConstraints: within('east') }),
  rule('west', { count: 2, labelConstraints: within('west') }),
];

/** `e e e! w w!`: a store each, in the east or the west, silent for longer than the timeout where marked. */
function sites(text: string): readonly Store[] {
  return text.split(' ').map((word, at) => {
    const name = word.startsWith('e') ? 'east' : 'west';
    return store(at + 1, `AZ=${name}`, silentFor(word.endsWith('!') ? 60_000 : 0));
  });
}

function input(stores: readonly Store[], more: Partial<DrInput> = {}): DrInput {
  return {
    nowMs,
    config,
    rules: threeAndTwo,
    profile: newestProfile,
    stores,
    confirmed: new Map(),
    areRegionsInSync: false,
    ...more,
  };
}

const confirmedBy = ({ state, stateId }: DrStatus, ...ids: readonly number[]) =>
  new Map(ids.map((id) => [id, { state, stateId }]));

describe('DR auto-sync leaves `sync`', () => {
  const rows: readonly (readonly [string, string, readonly PdRule[], string])[] = [
    ['not while every site is up', 'e e e w w', threeAndTwo, 'sync'],
    ['not where a voter of the DR site is left', 'e e e w w!', threeAndTwo, 'sync'],
    ['where no voter of the DR site is left', 'e e e w! w!', threeAndTwo, 'async_wait'],
    [
      'with one DR voter as soon as one of the DR stores is down',
      'e e e e w w!',
      [
        rule('east', { count: 3, labelConstraints: within('east') }),
        rule('west', { count: 1, labelConstraints: within('west') }),
      ],
      'async_wait',
    ],
    ['not where the majority is gone with the primary', 'e! e! e! w w', threeAndTwo, 'sync'],
    ['under one rule for both sites, too', 'e e e w! w!', [rule('all', { count: 5 })], 'async_wait'],
    [
      'not for rules over a part of the keys',
      'e e e w! w!',
      threeAndTwo.map((one) => ({ ...one, startKey: '70' })),
      'sync',
    ],
    [
      'whatever learners the DR site has',
      'e e e w! w!',
      [...threeAndTwo, rule('more', { role: 'learner', count: 2 })],
      'async_wait',
    ],
  ];
  for (const [name, stores, rules, expected] of rows) {
    it(name, () => {
      const step = stepDrAutoSync(firstDrStatus, input(sites(stores), { rules }));
      assert.equal(step.state, expected);
    });
  }

  it('not if the label’s value differs in case, because then neither site has a store', () => {
    const stores = sites('e e e w! w!');
    const step = stepDrAutoSync(firstDrStatus, input(stores, { config: { ...config, primary: 'East' } }));
    assert.equal(step, firstDrStatus);
  });

  it('by the configured replica counts in versions that do not use the rules', () => {
    const counted = { ...config, primaryReplicas: 3, drReplicas: 2 };
    const found = (version: string, stores: string) =>
      stepDrAutoSync(firstDrStatus, {
        ...input(sites(stores)),
        config: counted,
        profile: profileOf(version),
      }).state;
    // Three DR stores for two voters: one may be down either way, two may be both voters of a Region.
    assert.deepEqual(
      ['v6.5.5', 'v6.5.6', 'v7.1.6', 'v7.5.0'].map((version) => found(version, 'e e e w w! w!')),
      ['async_wait', 'async_wait', 'async_wait', 'async_wait'],
    );
    assert.equal(found('v6.5.5', 'e e e w w w!'), 'sync');
    // A rule of one voter in the west: rules say that it may be gone, the counts that there are two.
    const one = [
      rule('east', { count: 3, labelConstraints: within('east') }),
      rule('west', { count: 1, labelConstraints: within('west') }),
    ];
    const states = ['v6.5.5', 'v7.5.0'].map(
      (version) =>
        stepDrAutoSync(firstDrStatus, {
          ...input(sites('e e e w w!'), { rules: one }),
          config: counted,
          profile: profileOf(version),
        }).state,
    );
    assert.deepEqual(states, ['sync', 'async_wait']);
  });
});

describe('the cycle of DR auto-sync’s states', () => {
  const lost = sites('e e e w! w!');
  const all = sites('e e e w w');

  it('waits for each primary store to confirm, and starts again if one of them fails', () => {
    const waiting = stepDrAutoSync(firstDrStatus, input(lost));
    assert.deepEqual([waiting.state, waiting.availableStores, waiting.stateId], ['async_wait', [1, 2, 3], 2]);
    const two = stepDrAutoSync(waiting, input(lost, { confirmed: confirmedBy(waiting, 1, 2) }));
    assert.equal(two, waiting);
    const fewer = stepDrAutoSync(waiting, input(sites('e e e! w! w!')));
    assert.deepEqual([fewer.state, fewer.stateId, fewer.availableStores], ['async_wait', 3, [1, 2]]);
    const three = stepDrAutoSync(waiting, input(lost, { confirmed: confirmedBy(waiting, 1, 2, 3) }));
    assert.deepEqual([three.state, three.asyncStartMs], ['async', nowMs]);
    const old = stepDrAutoSync(
      fewer,
      input(sites('e e e! w! w!'), { confirmed: confirmedBy(waiting, 1, 2) }),
    );
    assert.equal(old, fewer);
  });

  it('returns to sync at once while it waits, and from async only after the Regions are in sync', () => {
    const waiting = stepDrAutoSync(firstDrStatus, input(lost));
    assert.equal(stepDrAutoSync(waiting, input(all)).state, 'sync');
    const async = stepDrAutoSync(waiting, input(lost, { confirmed: confirmedBy(waiting, 1, 2, 3) }));
    const slow = { ...config, waitRecoverTimeoutMs: 10_000 };
    const early = stepDrAutoSync(async, input(all, { config: slow, nowMs: nowMs + 10_000 }));
    assert.equal(early, async);
    const back = stepDrAutoSync(async, input(all, { nowMs: nowMs + 1 }));
    assert.equal(back.state, 'sync_recover');
    assert.equal(stepDrAutoSync(back, input(all)), back);
    assert.equal(stepDrAutoSync(back, input(all, { areRegionsInSync: true })).state, 'sync');
    const again = stepDrAutoSync(back, input(lost, { areRegionsInSync: true }));
    assert.deepEqual([again.state, again.availableStores], ['async', [1, 2, 3]]);
  });

  it('keeps its state for any stores if nothing changes', () => {
    const words = fc.array(fc.constantFrom('e', 'e!', 'w', 'w!'), { minLength: 1, maxLength: 7 });
    fc.assert(
      fc.property(words, fc.constantFrom('sync', 'async_wait', 'async', 'sync_recover'), (list, state) => {
        const stores = sites(list.join(' '));
        let status: DrStatus = { ...firstDrStatus, state };
        const looks = input(stores, { nowMs: nowMs - 1 });
        for (let look = 0; look < 8; look++) {
          const confirmed = confirmedBy(status, ...stores.map(({ id }) => id));
          status = stepDrAutoSync(status, { ...looks, confirmed, areRegionsInSync: true });
        }
        const confirmed = confirmedBy(status, ...stores.map(({ id }) => id));
        const next = stepDrAutoSync(status, { ...looks, confirmed });
        const { canSync } = voterAvailabilityOf(sitesOf(stores, config, looks.nowMs), looks);
        assert.equal(next, status);
        // `async` ends only after some time: none has passed.
        assert.ok(!canSync || next.state === 'sync' || next.state === 'async', next.state);
      }),
    );
  });
});
