import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { zoned } from '../../cluster-of';
import { tryEdits } from './clusters';

describe('the refusal to remove nodes', () => {
  for (const [stores, replicas, edit, named, wayOut] of [
    [3, 3, 'remove 1 tikv', '3', 'add tikv'],
    [5, 5, 'remove 1 tikv', '5', 'add tikv'],
    [4, 3, 'remove 2 tikv', '3', 'remove 1 tikv'],
    [4, 3, 'remove 9 tikv', '3', 'remove 1 tikv'],
    [3, 3, 'remove 3 tidb', undefined, 'remove 2 tidb'],
  ] as const)
    it(`${named ? 'names' : 'does not name'} max-replicas for “${edit}” with ${stores} TiKV and ${replicas} replicas`, () => {
      const text = zoned(stores, 1, { 'replication.max-replicas': replicas });
      const edited = tryEdits([{ path: 'topology.yaml', text }], [edit]);
      assert.ok(!edited.ok);
      const problem = render(edited.problem, 'en');
      assert.equal(/`max-replicas` is (\d+)/.exec(problem)?.[1], named);
      assert.ok(problem.includes(`\`${wayOut}\``), problem);
    });
});
