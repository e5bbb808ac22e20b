import { strict as assert } from 'node:assert';
import { why } from '#core/index';
import { commandsOf, inputFiles, rollbackOf, runbookOf } from '../change/written';

/** The cluster `shop` in `east`, and a TidbCluster that joins it from `west`. */
function joined(name: string, spec: string): string {
  const head = 'apiVersion: pingcap.com/v1alpha1\nkind: TidbCluster';
  return `${head}
metadata: { name: shop, namespace: east }
spec: { version: v8.5.0, pd: { replicas: 3 }, tidb: { replicas: 2 }, tikv: { replicas: 3 } }
---
${head}
metadata: { name: ${name}, namespace: west }
spec: { version: v8.5.0, cluster: { name: shop, namespace: east }, ${spec} }
`;
}

describe('commands for a TidbCluster that joins from another namespace', () => {
  const stores = 'tikv: { replicas: 2 }';
  for (const [name, fail] of [
    ['extra', 'store=shop-tikv-0,store=extra-tikv-1'],
    ['shop', 'store=shop-tikv-0.east,store=shop-tikv-1.west'],
  ] as const) {
    it(`find each Pod of ${fail} in its namespace`, () => {
      const answer = why(inputFiles(joined(name, stores)), { fail });
      assert.deepEqual(answer.ok ? answer.result.next[0]?.commands : answer.problem, [
        'kubectl get -n east pod -o wide\nkubectl get -n west pod -o wide',
        'kubectl describe pod -n east shop-tikv-0',
        `kubectl describe pod -n west ${name}-tikv-1`,
      ]);
    });
  }

  for (const [name, from, to, tier = ''] of [
    ['extra', stores, `${stores}, tidb: { replicas: 1 }`],
    ['shop', `${stores}, tidb: { replicas: 2 }`, `${stores}, tidb: { replicas: 3 }`, ' @all'],
  ] as const)
    it(`add and remove a TiDB of west/${name} there${tier}`, () => {
      const [fewer, more] = [joined(name, from), joined(name, to)];
      for (const book of [runbookOf(fewer, more), runbookOf(more, fewer)]) {
        const changes = [...commandsOf(book), ...rollbackOf(book)].filter((one) =>
          /^kubectl (?!get)/.test(one),
        );
        assert.ok(changes.length >= 2, JSON.stringify(book.refusals));
        assert.deepEqual(
          changes.filter((one) => !one.includes(' -n west ')),
          [],
        );
      }
    });

  it('are refused if two Pods would have the same name', () => {
    const [fewer, more] = [joined('shop', stores), joined('shop', `${stores}, tidb: { replicas: 1 }`)];
    assert.throws(() => runbookOf(fewer, more), /Pod shop-tidb-0 in only one/);
    assert.throws(() => runbookOf(more, fewer), /Pod shop-tidb-0 in only one/);
  });
});
