import { strict as assert } from 'node:assert';
import * as fc from 'fast-check';
import type { ClusterView } from '#core/engines/placement/model/cluster-view';
import { isLearner, type Peer, type Region } from '#core/engines/placement/model/region';
import { peerRoleOf, type RuleRole } from '#core/engines/placement/model/rule';
import type { OperatorStep } from '#core/engines/placement/model/step';
import {
  buildRequestedOperator,
  createAddPeer,
  createDemoteVoter,
  createDemoteVoterAndRemovePeer,
  createLeaveJointState,
  createMoveLeader,
  createMovePeer,
  createNonWitnessPeer,
  createPromoteLearner,
  createRemovePeer,
  createScatterRegion,
  createTransferLeader,
  type OperatorRequest,
} from '#core/engines/placement/operator/build';
import type { BuildResult } from '#core/engines/placement/operator/build-result';
import { buildOperator } from '#core/engines/placement/operator/builder';
import { profileOf } from '#core/engines/placement/profile';
import { config, region, store, told, view } from './sketch';

const stores = [1, 2, 3, 4, 5].map((id) => store(`${id} zone=z${id}`));
const joint = view(stores);
const single = view(stores, { config: config({ enableJointConsensus: false }) });
const voter = (storeId: number): Peer => ({ id: 0, storeId, role: 'voter', isWitness: false });

const witness = (storeId: number): Peer => ({ ...voter(storeId), isWitness: true });

type Call = (order: OperatorRequest) => BuildResult;

/** To peers as they are written, witnesses among them. */
/** Moves a whole Region. `roles` has the final role of its peer on each store. */
function moveRegion(order: OperatorRequest, roles: ReadonlyMap<number, RuleRole>): BuildResult {
  const peers = [...roles].map(([storeId, role]) => ({ ...voter(storeId), role: peerRoleOf(role) }));
  return buildRequestedOperator(order, { changes: [{ do: 'setPeers', peers }], expectedRoles: roles });
}

function become(order: OperatorRequest, peers: readonly Peer[]): BuildResult {
  const { view: cluster, region: found, description } = order;
  return buildOperator(cluster, found, { description, kinds: [], changes: [{ do: 'setPeers', peers }] });
}

const move =
  (from: number, to: number): Call =>
  (order) =>
    createMovePeer(order, from, voter(to));

describe('the operator builder', () => {
  const rows: readonly (readonly [string, ClusterView, string, Call, string])[] = [
    ['adds', joint, '1* 2', (o) => createAddPeer(o, voter(3)), 'AddLearner 3, PromoteLearner 3'],
    ['removes', joint, '1* 2 3', (o) => createRemovePeer(o, 3), 'RemovePeer 3'],
    ['removes the leader', joint, '1* 2 3', (o) => createRemovePeer(o, 1), '1→2, RemovePeer 1'],
    ['of two removes one jointly', joint, '1* 2', (o) => createRemovePeer(o, 2), 'Enter -2, RemovePeer 2'],
    ['moves', joint, '1* 2 3', move(3, 4), 'AddLearner 4, Enter +4 -3, Leave +4 -3, RemovePeer 3'],
    [
      'moves the leader',
      joint,
      '1* 2 3',
      move(1, 4),
      'AddLearner 4, 1→2, Enter +4 -1, Leave +4 -1, RemovePeer 1',
    ],
    ['moves singly', single, '1* 2 3', move(3, 4), 'AddLearner 4, PromoteLearner 4, RemovePeer 3'],
    ['demotes', joint, '1* 2 3', (o) => createDemoteVoter(o, voter(3)), 'Enter -3'],
    ['demotes singly', single, '1* 2 3', (o) => createDemoteVoter(o, voter(3)), 'RemovePeer 3, AddLearner 3'],
    ['promotes', joint, '1* 2 3l', (o) => createPromoteLearner(o, voter(3)), 'PromoteLearner 3'],
    ['promotes nobody who lags', joint, '1* 2 3l?', (o) => createPromoteLearner(o, voter(3)), '!unhealthy 3'],
    ['transfers', joint, '1* 2 3', (o) => createTransferLeader(o, 2), '1→2'],
    ['transfers to no learner', joint, '1* 2 3l', (o) => createTransferLeader(o, 3), '!is-learner 3'],
    ['transfers to no stranger', joint, '1* 2 3', (o) => createTransferLeader(o, 4), '!no-peer 4'],
    ['adds no second peer', joint, '1* 2 3', (o) => createAddPeer(o, voter(2)), '!has-peer 2'],
    ['needs a leader', joint, '1 2 3', move(3, 4), '!no-leader'],
    ['waits for joint consensus to end', joint, '1* 2 3i', move(2, 4), '!in-joint-state'],
    ['leaves no Region without a voter', joint, '1* 2l', (o) => createRemovePeer(o, 1), '!no-voter'],
    ['leaves joint consensus', joint, '1* 2 3d 4i', createLeaveJointState, 'Leave +4 -3'],
    ['leaves it with another leader', joint, '1*d 2 3 4i', createLeaveJointState, '1→2, Leave +4 -1'],
    [
      'moves the lead along',
      joint,
      '1* 2 3',
      (o) => createMoveLeader(o, 1, voter(4)),
      'AddLearner 4, Enter +4 -1, 1→4, Leave +4 -1, RemovePeer 1',
    ],
    [
      'fills a witness',
      joint,
      '1* 2 3w',
      (o) => createNonWitnessPeer(o, voter(3)),
      'Enter -3, Switch v3, Enter +3',
    ],
    [
      'exchanges a witness',
      joint,
      '1* 2 3w',
      (o) =>
        buildRequestedOperator(o, {
          changes: [
            { do: 'becomeNonWitness', storeId: 3 },
            { do: 'becomeWitness', storeId: 2 },
          ],
        }),
      'Enter -3, Switch w2 v3, Enter +3',
    ],
    [
      'makes witnesses of two in one step',
      joint,
      '1* 2 3',
      (o) => become(o, [voter(1), witness(2), witness(3)]),
      'Switch w2 w3',
    ],
    [
      'makes a witness once what has to go is gone',
      joint,
      '1* 2 3',
      (o) => become(o, [voter(1), witness(2), voter(4)]),
      'AddLearner 4, Enter +4 -3, Leave +4 -3, RemovePeer 3, Switch w2',
    ],
    ['lets no witness lead', joint, '1* 2w', (o) => createTransferLeader(o, 2), '!leader-not-allowed 2'],
    [
      'demotes beside a removal',
      joint,
      '1* 2 3',
      (o) => createDemoteVoterAndRemovePeer(o, voter(3), 2),
      'Enter -2 -3, Leave -2 -3, RemovePeer 2',
    ],
    [
      'demotes beside a removal only jointly',
      single,
      '1* 2 3',
      (o) => createDemoteVoterAndRemovePeer(o, voter(3), 2),
      '!no-joint-consensus',
    ],
  ];
  for (const [name, cluster, peers, call, expected] of rows) {
    it(`${name}: ${peers}`, () => {
      assert.equal(told(call({ view: cluster, region: region(peers), description: 'test' })), expected);
    });
  }

  it('moves a whole Region, and chooses its leader by role', () => {
    const roles = new Map([[3, 'leader'] as const, [4, 'follower'] as const, [5, 'voter'] as const]);
    const order = { view: joint, region: region('1* 2 3'), description: 'test' };
    assert.equal(
      told(moveRegion(order, roles)),
      'AddLearner 4, AddLearner 5, 1→3, Enter +4 +5 -1 -2, Leave +4 +5 -1 -2, RemovePeer 1, RemovePeer 2',
    );
  });

  it('transfers a leader to a store that rejects leaders only when forced', () => {
    const paused = view([stores[0], store('2', { pauseLeaderIn: true }), stores[2]].flatMap((s) => s ?? []));
    const order = { view: paused, region: region('1* 2 3'), description: 'test' };
    assert.equal(told(createTransferLeader(order, 2)), '!leader-not-allowed 2');
    const forced = buildRequestedOperator(order, {
      changes: [{ do: 'setLeader', storeId: 2 }],
      forcesLeader: true,
    });
    assert.equal(told(forced), '1→2');
  });

  it('scatters leaders to a store that rejects them only if an administrator asks for it', () => {
    const paused = view([stores[0], store('2', { pauseLeaderIn: true }), stores[2]].flatMap((s) => s ?? []));
    const order = { view: paused, region: region('1* 2 3'), description: 'test' };
    const scatter = (kind: 'admin' | 'split-scatter') =>
      told(createScatterRegion({ ...order, kinds: [kind] }, order.region.peers, 2));
    assert.deepEqual([scatter('admin'), scatter('split-scatter')], ['1→2', '!leader-not-allowed 2']);
  });

  it('breaks the last tie by leader score, and before v9 by the lowest store ID', () => {
    const loaded = [store('1'), store('2', { leaderCount: 9 }), store('3', { leaderCount: 2 }), store('4')];
    const old = view(loaded, { profile: profileOf('v8.5.0') });
    const order = { region: region('1* 2 3'), description: 'test' };
    assert.match(told(move(1, 4)({ ...order, view: view(loaded) })), /1→3/);
    assert.match(told(move(1, 4)({ ...order, view: old })), /1→2/);
  });
});

/** What a Region is after the steps, played one by one as TiKV would. */
function play(
  start: Region,
  steps: readonly OperatorStep[],
): { readonly peers: ReadonlyMap<number, string>; readonly leader: number } {
  const peers = new Map(start.peers.map((peer) => [peer.storeId, isLearner(peer) ? 'learner' : 'voter']));
  let leader = start.leader?.storeId ?? 0;
  for (const step of steps) {
    if (step.type === 'AddLearner') peers.set(step.toStore, 'learner');
    else if (step.type === 'PromoteLearner') peers.set(step.toStore, 'voter');
    else if (step.type === 'RemovePeer') {
      assert.notEqual(step.fromStore, leader, 'the leader is never removed');
      peers.delete(step.fromStore);
    } else if (step.type === 'TransferLeader') {
      assert.equal(peers.get(step.toStore), 'voter', 'only a voter is made leader');
      leader = step.toStore;
    } else if (step.type === 'ChangePeerV2Enter') {
      for (const id of step.promote) peers.set(id, 'voter');
      // In the joint state the old voters still may lead.
      if (step.promote.length + step.demote.length === 1)
        for (const id of step.demote) peers.set(id, 'learner');
    } else if (step.type === 'ChangePeerV2Leave') {
      for (const id of step.demote) {
        assert.notEqual(id, leader, 'the leader is never demoted');
        peers.set(id, 'learner');
      }
    }
  }
  return { peers, leader };
}

function demotes({ peers }: Region, roles: Readonly<Record<string, string>>): boolean {
  return peers.some((peer) => !isLearner(peer) && roles[peer.storeId] === 'learner');
}

describe('every way from one set of peers to another', () => {
  const role = fc.constantFrom('voter' as const, 'learner' as const);
  const target = fc.dictionary(fc.constantFrom('1', '2', '3', '4', '5'), role, {
    minKeys: 1,
    noNullPrototype: true,
  });
  const peers = fc.constantFrom('1* 2 3', '1* 2', '2* 3 4l', '1* 2l', '5* 1 2 3l 4l', '3*');

  for (const [name, cluster] of [
    ['jointly', joint],
    ['one by one', single],
  ] as const) {
    it(`arrives, ${name}, and is led by a voter all the way`, () => {
      fc.assert(
        fc.property(peers, target, (text, roles) => {
          const start = region(text);
          // Without joint consensus PD may add the learner while the voter is still there: its old ways are kept.
          fc.pre(cluster === joint || !demotes(start, roles));
          const wanted = new Map(Object.entries(roles).map(([id, found]) => [Number(id), found]));
          const result = moveRegion({ view: cluster, region: start, description: 'test' }, wanted);
          if (!result.ok) {
            const changes = [...wanted].some(([id, found]) => play(start, []).peers.get(id) !== found);
            const hasVoter = [...wanted.values()].includes('voter');
            assert.ok(!hasVoter || !changes || result.error.code === 'no-plan', result.error.code);
            return;
          }
          const end = play(start, result.operator.steps);
          assert.deepEqual(new Map([...end.peers].sort()), new Map([...wanted].sort()));
          assert.equal(end.peers.get(end.leader), 'voter');
        }),
      );
    });
  }
});
