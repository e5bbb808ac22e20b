import { strict as assert } from 'node:assert';
import type { Peer, Region } from '#core/engines/placement/model/region';
import { AlikeRegions } from '#core/simulator/pd/alike-regions';

const voter = (id: number, storeId: number): Peer => ({ id, storeId, role: 'voter', isWitness: false });
const [first, second, third] = [voter(1, 1), voter(2, 2), voter(3, 3)] as const;
const known: Region = {
  id: 1,
  startKey: '',
  endKey: '',
  peers: [first, second, third],
  leader: first,
  pendingPeers: [],
  downPeers: [],
  approximateSizeMib: 96,
  approximateKeys: 1,
};

describe('Regions that the checkers cannot tell apart', () => {
  const rows: readonly (readonly [string, Partial<Region>, boolean])[] = [
    ['another id and size', { id: 2, approximateSizeMib: 10 }, true],
    ['other ids of peers, in the same order', { peers: [first, voter(8, 2), voter(9, 3)] }, true],
    ['ids of peers in another order', { peers: [first, voter(9, 2), voter(8, 3)] }, false],
    ['another store', { peers: [first, second, voter(3, 4)] }, false],
    ['a peer less', { peers: [first, second] }, false],
    ['another leader', { leader: second }, false],
    ['no leader', { leader: null }, false],
    ['a learner', { peers: [first, second, { ...third, role: 'learner' }] }, false],
    ['a witness', { peers: [first, second, { ...third, isWitness: true }] }, false],
    ['another start', { startKey: '74' }, false],
    ['another end', { endKey: '74' }, false],
    ['a pending peer', { pendingPeers: [3] }, false],
    ['a down peer', { downPeers: [{ peerId: 3, downSeconds: 600 }] }, false],
  ];
  for (const [about, part, isAlike] of rows)
    it(`${about}: ${isAlike ? 'alike' : 'different'}`, () => {
      const other = { ...known, ...part };
      for (const [added, asked] of [
        [known, other],
        [other, known],
      ] as const) {
        const set = new AlikeRegions();
        set.add(added);
        assert.equal(set.has(asked), isAlike);
      }
    });
});
