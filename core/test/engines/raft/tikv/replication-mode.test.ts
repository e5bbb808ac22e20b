import { strict as assert } from 'node:assert';
import { setGroupCommit } from '#core/engines/raft/commands';
import { configurationOf } from '#core/engines/raft/membership/configuration';
import { tikvSettings } from '#core/engines/raft/settings';
import { TestGroup } from '../group';

describe('DR auto-sync at a Region', () => {
  it('commits only with the other site while in sync, and otherwise by majority', () => {
    const group = new TestGroup(configurationOf([1, 2, 3]), tikvSettings);
    group.elect(1);
    const leader = group.node(1);
    const groups = new Map([
      [1, 1],
      [2, 1],
      [3, 2],
    ]);
    setGroupCommit(leader, true, groups);
    group.isolated.add(3);
    const before = leader.log.committed;
    group.propose(1, 'x');
    assert.equal(leader.log.committed, before);
    setGroupCommit(leader, false, groups);
    group.propose(1, 'y');
    assert.equal(leader.log.committed, before + 2);
  });
});
