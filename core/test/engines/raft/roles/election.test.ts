import { strict as assert } from 'node:assert';
import { forgetLeader, transferLeader } from '#core/engines/raft/commands';
import { configurationOf } from '#core/engines/raft/membership/configuration';
import { MessageType } from '#core/engines/raft/message';
import { RaftRole } from '#core/engines/raft/role';
import { StepResult } from '#core/engines/raft/step-result';
import { tick } from '#core/engines/raft/tick';
import { groupOf, TestGroup } from '../group';

const roles = (group: TestGroup) => group.ids.map((id) => RaftRole[group.node(id).role].charAt(0)).join('');

describe('an election', () => {
  it('makes the first candidate the leader, and all other nodes follow it', () => {
    const group = groupOf(3);
    group.elect(1);
    assert.equal(group.state(1), 'Leader term 1 lead 1 last 1 committed 1');
    assert.equal(group.state(2), 'Follower term 1 lead 1 last 1 committed 1');
  });

  it('needs a majority of all voters, not only of those that answer', () => {
    const group = groupOf(5);
    for (const id of [3, 4, 5]) group.isolated.add(id);
    group.elect(1);
    assert.equal(group.state(1), 'Candidate term 1 lead 0 last 0 committed 0');
    group.isolated.delete(3);
    group.elect(1);
    assert.equal(group.state(1), 'Leader term 2 lead 1 last 1 committed 1');
  });

  it('is lost by a candidate with an outdated log', () => {
    const group = groupOf(3);
    group.elect(1);
    group.isolated.add(3);
    group.propose(1, 'a');
    group.isolated.clear();
    group.elect(3);
    assert.equal(roles(group), 'FFF');
    assert.equal(group.node(3).term, 2);
    group.elect(2);
    assert.equal(group.state(2), 'Leader term 3 lead 2 last 3 committed 3');
    assert.deepEqual(group.member(3).commands, ['a']);
  });

  it('starts after the random timeout, which a message from the leader resets', () => {
    const group = groupOf(3);
    const node = group.node(2);
    assert.equal(node.electionTimeout, 19);
    group.tick(2, 18);
    assert.equal(roles(group), 'FFF');
    group.elect(1);
    group.tick(2, 18);
    group.tick(1);
    group.tick(2, 18);
    assert.equal(roles(group), 'LFF');
    group.tick(2);
    assert.equal(roles(group), 'FLF');
  });

  it('gives each voter one vote a term', () => {
    const group = groupOf(3);
    group.lost.add(MessageType.VoteResp);
    group.isolated.add(3);
    group.elect(1);
    group.isolated.delete(3);
    group.elect(3);
    const votes = [1, 2, 3].map((id) => group.member(id).storage.hardState.vote);
    assert.deepEqual(votes, [1, 1, 3]);
    assert.deepEqual([group.node(2).term, roles(group)], [1, 'CFC']);
  });

  it('draws its timeout from the whole range', () => {
    const draws = [0, 4, 9].map((draw) => groupOf(1, { random: () => draw }).node(1).electionTimeout);
    assert.deepEqual(draws, [10, 14, 19]);
  });
});

describe('pre-vote', () => {
  it('keeps a node that was cut off from disrupting the group', () => {
    const group = groupOf(3, { preVote: true, checkQuorum: true });
    group.elect(1);
    group.isolated.add(3);
    group.tick(3, 60);
    assert.equal(group.state(3), 'PreCandidate term 1 lead 0 last 1 committed 1');
    group.isolated.clear();
    group.tick(3, 19);
    assert.equal(roles(group), 'LFP', 'the others hold their lease');
    group.tick(1);
    assert.equal(roles(group), 'LFF');
    assert.equal(group.node(1).term, 1);
  });

  it('leaves the votes of the voters untouched', () => {
    const group = groupOf(3, { preVote: true });
    group.lost.add(MessageType.Vote);
    group.elect(1);
    assert.equal(roles(group), 'CFF');
    assert.equal(group.node(2).vote, 0);
    assert.equal(group.node(2).term, 0);
  });
});

describe('the check of the quorum', () => {
  it('makes a leader step down if no follower answers', () => {
    const group = groupOf(3, { checkQuorum: true });
    group.elect(1);
    for (const id of [2, 3]) group.isolated.add(id);
    group.tick(1, 10);
    assert.equal(roles(group), 'LFF', 'they had answered within the period');
    group.tick(1, 10);
    assert.equal(group.state(1), 'Follower term 1 lead 0 last 1 committed 1');
  });

  it('keeps the leader if one of two followers answers', () => {
    const group = groupOf(3, { checkQuorum: true });
    group.elect(1);
    group.isolated.add(3);
    group.tick(1, 100);
    assert.equal(roles(group), 'LFF');
  });

  it('makes followers ignore votes while they hear from the leader', () => {
    const group = groupOf(3, { checkQuorum: true });
    group.elect(1);
    group.elect(3);
    assert.equal(group.node(2).term, 1);
    assert.equal(group.node(2).lead, 1);
  });

  it('lets followers vote at once after they were told to forget the leader', () => {
    const group = groupOf(3, { checkQuorum: true });
    group.elect(1);
    group.isolated.add(1);
    for (const id of [2, 3]) forgetLeader(group.node(id));
    group.elect(3);
    assert.equal(roles(group), 'LFL');
    const leased = groupOf(3, { checkQuorum: true, leaseReads: true });
    leased.elect(1);
    forgetLeader(leased.node(2));
    assert.equal(leased.node(2).lead, 1, 'reads depend on the lease');
  });
});

describe('the transfer of leadership', () => {
  it('goes to an up-to-date follower, whichever node receives the request', () => {
    const group = groupOf(3, { checkQuorum: true, preVote: true });
    group.elect(1);
    transferLeader(group.node(3), 2);
    group.settle();
    assert.equal(roles(group), 'FLF');
    assert.equal(group.node(2).term, 2);
  });

  it('waits until the follower has caught up, and takes no proposals meanwhile', () => {
    const group = groupOf(3);
    group.elect(1);
    group.isolated.add(3);
    group.propose(1, 'a');
    group.lost.add(MessageType.App);
    group.isolated.clear();
    transferLeader(group.node(1), 3);
    assert.equal(group.propose(1, 'b'), StepResult.ProposalDropped);
    group.lost.clear();
    group.tick(1);
    assert.equal(roles(group), 'FFL');
    assert.deepEqual(group.member(3).commands, ['a']);
  });

  const refused: readonly (readonly [string, number])[] = [
    ['itself', 1],
    ['a learner', 4],
    ['a stranger', 9],
  ];
  for (const [what, to] of refused) {
    it(`is not made to ${what}`, () => {
      const group = new TestGroup(configurationOf([1, 2, 3], [4]));
      group.elect(1);
      transferLeader(group.node(1), to);
      group.settle();
      assert.equal(roles(group), 'LFFF');
      assert.equal(group.node(1).leadership?.transferee, 0);
    });
  }

  it('is aborted after an election timeout, or by another transfer', () => {
    const group = groupOf(3);
    group.elect(1);
    group.isolated.add(3);
    transferLeader(group.node(1), 3);
    for (let ticks = 0; ticks < 10; ticks++) tick(group.node(1));
    group.settle();
    assert.equal(group.node(1).leadership?.transferee, 0);
    assert.equal(group.propose(1, 'a'), StepResult.Ok);
    transferLeader(group.node(1), 3);
    transferLeader(group.node(1), 2);
    group.settle();
    assert.equal(roles(group), 'FLF');
  });
});

describe('the extensions of raft-rs for elections', () => {
  it('a candidate of lower priority gets a vote only if its log is longer', () => {
    const group = groupOf(3, { priority: 1 });
    const low = group.node(1);
    low.settings = { ...low.settings, priority: 0 };
    group.elect(1);
    assert.equal(roles(group), 'FFF');
    group.elect(2);
    group.isolated.add(3);
    group.propose(2, 'a');
    group.isolated.add(2).delete(3);
    group.elect(1);
    assert.equal(roles(group), 'LLF', 'node 3 misses the last entry');
  });

  it('a rejected candidate learns the commit index', () => {
    const group = groupOf(3, { commitByVote: true, skipCommitBroadcast: true });
    group.elect(1);
    group.lost.add(MessageType.Heartbeat);
    group.propose(1, 'a');
    assert.equal(group.node(3).log.committed, 1);
    group.isolated.add(2);
    group.propose(1, 'b');
    group.isolated.clear();
    const before = group.node(2).log.committed;
    group.elect(2);
    assert.ok(group.node(2).log.committed > before);
    assert.equal(roles(group).includes('L'), false);
  });
});
