import { strict as assert } from 'node:assert';
import { compare } from '#core/index';
import { formatOutcome } from '#core/model/results/outcome';

const manifest = (stores: number, memory: string) => [
  {
    path: 'cluster.yaml',
    text: `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: db, namespace: prod }
spec:
  version: v8.5.2
  pd: { baseImage: pingcap/pd, replicas: 3, requests: { storage: 10Gi }, config: {} }
  tidb: { baseImage: pingcap/tidb, replicas: 2, config: {} }
  tikv:
    { baseImage: pingcap/tikv, replicas: ${stores}, requests: { storage: 500Gi }, limits: { memory: ${memory} }, config: {} }
`,
  },
];

describe('an option that gains something, from one TiKV to three', () => {
  for (const [before, after, headline, isTodays] of [
    ['2Gi', '2Gi', /^✕ .* survives .*, but still lacks memory$/, true],
    ['32Gi', '2Gi', /^✕ .* survives .*, but lacks memory$/, false],
    ['2Gi', '32Gi', /^[^✕] .* survives [^,]*$/, false],
  ] as const)
    it(`has a headline that fits its mark, with ${before} today and ${after} then`, () => {
      const answer = compare(manifest(1, before), [manifest(3, after)], { names: ['A', 'B'] });
      assert.ok(answer.ok);
      const { outcome } = answer.result;
      assert.match(formatOutcome(outcome), headline);
      assert.equal(/problem too/.test(outcome.reason ?? ''), isTodays);
    });
});
