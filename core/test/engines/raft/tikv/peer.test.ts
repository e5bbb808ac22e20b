import { strict as assert } from 'node:assert';
import { readIndex, transferLeader } from '#core/engines/raft/commands';
import { configurationOf } from '#core/engines/raft/membership/configuration';
import { MessageType, newMessage } from '#core/engines/raft/message';
import { hasReady, takeReady } from '#core/engines/raft/ready';
import { RaftRole } from '#core/engines/raft/role';
import { tikvSettings } from '#core/engines/raft/settings';
import {
  countsTickWhileAsleep,
  followerMaySleep,
  Hibernation,
  leaderMaySleep,
} from '#core/engines/raft/tikv/hibernation';
import { TikvPeer } from '#core/engines/raft/tikv/peer';
import { raftstoreDefaults } from '#core/engines/raft/tikv/settings';
import { TestGroup } from '../group';

const settings = raftstoreDefaults('v8.5.0');
const three = configurationOf([1, 2, 3]);

/** Three peers, the first of which leads and has told the others of all commits. */
function led(): { group: TestGroup; peers: TikvPeer[] } {
  const group = new TestGroup(three, tikvSettings);
  group.elect(1);
  const peers = three.voters.map((id) => new TikvPeer(group.node(id), settings, Number.NEGATIVE_INFINITY));
  return { group, peers };
}

/** Ticks all that tick, and carries what they say. */
function tickAll(group: TestGroup, peers: readonly TikvPeer[], ticks: number): void {
  for (let count = 1; count <= ticks; count++) {
    for (const peer of peers) if (peer.ticking) peer.baseTick(count * 1000);
    group.settle();
    for (let busy = true; busy; ) {
      const said = peers.flatMap((peer) => peer.extras.splice(0));
      busy = said.length > 0;
      for (const extra of said) peers[extra.to - 1]?.receiveExtra(extra);
    }
  }
}

describe('a Region with nothing to do', () => {
  it('hibernates when all peers have agreed, and its followers stop ticking', () => {
    const { group, peers } = led();
    tickAll(group, peers, 60);
    assert.deepEqual(
      peers.map(({ ticking }) => ticking),
      [false, false, false],
    );
    assert.deepEqual(
      peers.map(({ hibernation }) => hibernation.state),
      ['idle', 'idle', 'idle'],
    );
  });

  it('never hibernates if hibernation is off', () => {
    const { group } = led();
    const peers = three.voters.map(
      (id) => new TikvPeer(group.node(id), { ...settings, hibernateRegions: false }, -1e6),
    );
    tickAll(group, peers, 60);
    assert.deepEqual(
      peers.map(({ ticking }) => ticking),
      [true, true, true],
    );
  });

  const wakes: readonly (readonly [string, (peer: TikvPeer) => unknown, boolean, string])[] = [
    ['a client that takes a follower for the leader', (peer) => peer.handleClientRequest(), true, 'chaos'],
    ['the end of the leader’s store', (peer) => peer.handleBrokenConnection(1), true, 'chaos'],
    ['the end of another store', (peer) => peer.handleBrokenConnection(3), false, 'idle'],
    [
      'somebody who wants to lead',
      (peer) => peer.receive({ ...newMessage(MessageType.PreVote, 2), from: 3, term: 2 }, 61_000),
      true,
      'chaos',
    ],
    [
      'the leader',
      (peer) => peer.receive({ ...newMessage(MessageType.Heartbeat, 2), from: 1, term: 1 }, 61_000),
      true,
      'ordered',
    ],
    ['PD', (peer) => peer.receiveExtra({ kind: 'awaken', from: 3, to: 2 }), true, 'chaos'],
    ['a question', (peer) => peer.receiveExtra({ kind: 'hibernate request', from: 1, to: 2 }), false, 'idle'],
    ['one check', (peer) => peer.staleTick(61_000), false, 'pre-chaos'],
  ];
  for (const [name, wake, ticking, state] of wakes) {
    it(`hears ${name}`, () => {
      const { group, peers } = led();
      tickAll(group, peers, 60);
      const [, follower] = peers;
      assert.ok(follower);
      wake(follower);
      assert.deepEqual([follower.ticking, follower.hibernation.state], [ticking, state]);
    });
  }

  it('campaigns after three checks without a message and an election timeout', () => {
    const { group, peers } = led();
    tickAll(group, peers, 60);
    const [, follower] = peers;
    assert.ok(follower);
    group.isolated.add(1);
    for (let check = 1; check <= 3; check++) {
      assert.equal(follower.ticking, false);
      follower.staleTick(check * settings.staleCheckMs);
    }
    assert.equal(follower.ticking, true);
    for (let count = 0; count < 12; count++) follower.baseTick(1e6 + count * 1000);
    assert.equal(follower.node.role, RaftRole.PreCandidate);
  });

  it('does not hibernate while a follower lags or a leader transfer is pending', () => {
    const { group } = led();
    const leader = group.node(1);
    assert.equal(leaderMaySleep(leader), false);
    leader.electionElapsed = settings.electionTicks - 1;
    assert.equal(leaderMaySleep(leader), true);
    group.isolated.add(3);
    readIndex(leader, 'r');
    assert.equal(leaderMaySleep(leader), false);
    group.settle();
    transferLeader(leader, 3);
    group.settle();
    leader.electionElapsed = settings.electionTicks - 1;
    assert.equal(leaderMaySleep(leader), false);
    group.propose(1, 'x');
    assert.equal(followerMaySleep(leader, 'ordered'), false);
    assert.equal(followerMaySleep(group.node(2), 'ordered'), true);
    assert.equal(followerMaySleep(group.node(2), 'chaos'), false);
  });

  it('hibernates without the peers that are down, if the others are a quorum', () => {
    const hibernation = new Hibernation();
    assert.equal(hibernation.allAgree(1, three, [3]), false);
    assert.equal(hibernation.allAgree(1, three, [2, 3]), false);
    hibernation.recordAgreement(2);
    assert.equal(hibernation.allAgree(1, three, []), false);
    assert.equal(hibernation.allAgree(1, three, [3]), true);
    hibernation.reset('chaos');
    assert.equal(hibernation.allAgree(1, three, [3]), false);
  });

  it('counts missed ticks while it hibernates, up to eight with the first tick after it', () => {
    assert.equal(countsTickWhileAsleep(5, 1, 10, 2), true);
    assert.equal(countsTickWhileAsleep(6, 1, 10, 2), false);
    assert.equal(countsTickWhileAsleep(5, 2, 10, 2), false);
    assert.equal(countsTickWhileAsleep(0, 0, 4, 3), false);
  });
});

describe('a peer', () => {
  it('answers no vote for one election timeout after its store started', () => {
    const { group } = led();
    const peer = new TikvPeer(group.node(3), settings, 0);
    const vote = { ...newMessage(MessageType.PreVote, 3), from: 2, term: 2, index: 9, logTerm: 1 };
    peer.node.electionElapsed = 10;
    peer.receive(vote, 9999);
    assert.equal(hasReady(peer.node), false);
    assert.equal(peer.hibernation.state, 'chaos');
    peer.receive(vote, 10_000);
    assert.deepEqual(
      takeReady(peer.node).messages.map(({ type }) => type),
      [MessageType.PreVoteResp],
    );
  });

  it('asks the others about itself while its leader is missing', () => {
    const { peers } = led();
    const [, follower] = peers;
    assert.ok(follower);
    const askedAt = (ms: number) => {
      follower.staleTick(ms);
      return follower.extras.splice(0).length;
    };
    // Minutes. After two hours the time starts again.
    assert.deepEqual(
      [0, 9, 10, 120, 129, 130].map((minutes) => askedAt(minutes * 60_000)),
      [0, 0, 2, 2, 0, 2],
    );
  });
});
