import { strict as assert } from 'node:assert';
import { why } from '#core/index';
import { composeScreen, whySummary } from '#core/present';

const addresses = {
  machines: (id: number) => `10.0.1.${id}:20160`,
  pods: (id: number) => `db-tikv-${id - 1}.db-tikv-peer.prod.svc:20160`,
  'pods with a domain': (id: number) => `db-tikv-${id - 1}.db-tikv-peer.prod.svc.cluster.local:20160`,
};

/** Three even stores. The third has `state`, and its last heartbeat is of `day`. The others have that of the 9th. */
function listOf(addressOf: (id: number) => string, state = 'Up', day = 9) {
  const stores = [1, 2, 3].map((id) => ({
    store: { id, address: addressOf(id), version: '8.5.2', state_name: id === 3 ? state : 'Up' },
    status: {
      ...{ capacity: '1000GiB', available: '600GiB', used_size: '380GiB', slow_score: 1 },
      ...{ leader_count: 1500, leader_weight: 1, leader_score: 1500, leader_size: 135_000 },
      ...{ region_count: 4500, region_weight: 1, region_score: 526_500, region_size: 405_000 },
      start_ts: '2026-08-01T10:00:00Z',
      last_heartbeat_ts: `2026-09-0${id === 3 ? day : 9}T10:00:00Z`,
      uptime: '744h0m0s',
    },
  }));
  return [{ path: 'store.json', text: JSON.stringify({ count: stores.length, stores }) }];
}

function firstScreen(...question: Parameters<typeof why>): string {
  const answer = why(...question);
  assert.ok(answer.ok);
  return JSON.stringify(composeScreen(whySummary(answer.result, { language: 'en' }), 'en', 'first'));
}

describe('why, on a list of stores', () => {
  for (const [kind, addressOf] of Object.entries(addresses)) {
    it(`finds a store and a Region by the addresses that the list has for ${kind}`, () => {
      const files = listOf(addressOf);
      const ofStore = why(files, { store: addressOf(2) });
      assert.equal(ofStore.ok && ofStore.result.store?.id, 2);
      assert.ok(why(files, { region: [1, 2, 3].map(addressOf).join() }).ok);
      assert.ok(!why(files, { store: addressOf(4) }).ok);
    });

    for (const store of [undefined, '2'])
      it(`says that it sees no load if nothing is odd about ${store ? 'one' : 'any'} of the ${kind}`, () =>
        assert.match(
          firstScreen(listOf(addressOf), store ? { store } : {}),
          /load was not checked.*pd-ctl hot read/,
        ));

    for (const [state, day, isTaken] of [
      ['Offline', 7, true],
      ['Offline', 9, false],
      ['Up', 9, false],
    ] as const)
      it(`${isTaken ? 'says' : 'does not say'} that an address of ${kind} stays taken: ${state}, last heard on the ${day}th`, () =>
        assert.equal(firstScreen(listOf(addressOf, state, day)).includes('address stays taken'), isTaken));
  }
});
