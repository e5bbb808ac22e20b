import { strict as assert } from 'node:assert';
import { dirname } from 'node:path';
import { render } from '#core/base/messages/message';
import { listClusters, maxClusters } from '#core/commands/overview/list';
import { overview, survive } from '#core/index';
import { allClustersSummary } from '#core/present';
import { byZone, exampleTopology, grid } from '../../examples/topology';

const topology = exampleTopology({ levels: 'zone', tikv: grid(byZone, 3, 1) });
const scaleOut = 'tikv_servers:\n  - host: 10.9.9.1\n';
const manifest = (name: string, namespace: string) => `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: ${name}, namespace: ${namespace} }
spec:
  version: v8.5.0
  pd: { replicas: 3, baseImage: pingcap/pd, config: {}, requests: { storage: 20Gi } }
  tikv: { replicas: 3, baseImage: pingcap/tikv, config: {}, requests: { storage: 500Gi } }
  tidb: { replicas: 2, baseImage: pingcap/tidb, config: {} }
`;

const found = (texts: Record<string, string>) =>
  Object.entries(texts).map(([path, text]) => ({ path, text, inFolder: true as const }));

function listed(texts: Record<string, string>) {
  const list = listClusters(found(texts), { language: 'en' });
  assert.ok(list.ok);
  return list.result;
}

describe('the clusters of an overview', () => {
  const rows: readonly (readonly [string, Record<string, string>, readonly string[]])[] = [
    ['a folder each', { 'a/topology.yaml': topology, 'b/topology.yaml': topology }, ['a: a', 'b: b']],
    [
      'a scale-out file',
      { 'a/topology.yaml': topology, 'a/scale-out.yaml': scaleOut },
      ['a: a/topology.yaml'],
    ],
    [
      'another version',
      { 'a/topology.yaml': topology, 'a/next.yaml': `# regionwise: base=topology.yaml\n${topology}` },
      ['a: a/topology.yaml'],
    ],
    [
      'equal folder names',
      { 'prod/db/topology.yaml': topology, 'test/db/topology.yaml': topology },
      ['prod/db: prod/db', 'test/db: test/db'],
    ],
    [
      'several clusters in a file',
      { 'all.yaml': [manifest('db', 'pay'), manifest('db', 'shop'), manifest('logs', 'shop')].join('---\n') },
      ['pay/db: . --cluster pay/db', 'shop/db: . --cluster shop/db', 'logs: . --cluster shop/logs'],
    ],
  ];
  for (const [title, texts, expected] of rows)
    it(`have a label and arguments of their own with ${title}`, () => {
      const clusters = listed(texts);
      assert.deepEqual(
        clusters.map(({ label, input }) => `${label}: ${input.join(' ')}`),
        expected,
      );
      for (const { name, path } of clusters) {
        const answer = survive(found(texts), { cluster: name });
        assert.equal(answer.ok && dirname(answer.result.path), dirname(path), name);
      }
    });

  const broken = [
    ['the marks of a merge', topology.replace('tikv_servers', '<<<<<<< HEAD\ntikv_servers'), /line \d+/],
    ['no YAML', 'just: [text', /line 1/],
    ['no text', '', /is empty/],
    ['only comments', '# To do\n', /has only comments/],
    ['no PD', scaleOut, /only a part of a cluster/],
    ['a template', topology.replace(/host: \S+/, 'host: {{ address }}'), /is a template/],
  ] as const;
  for (const [title, text, cause] of broken)
    it(`include a topology with ${title}, which names its cause and has no figures`, () => {
      const answer = overview(found({ 'a/topology.yaml': topology, 'b/topology.yaml': text }));
      assert.ok(answer.ok);
      const [first, second] = answer.result.clusters;
      assert.deepEqual(
        [first?.name, first?.survives, first?.stores, second?.survives],
        ['b', null, null, 'zone'],
      );
      assert.match(first?.problem ?? '', cause);
      // The side bar and the first lens have this mark too.
      assert.equal(first?.outcome.status, 'unknown');
      const { statements } = allClustersSummary(answer.result, { language: 'en' });
      const action = statements.find(({ topic }) => topic === 'step:findings-b');
      assert.deepEqual(action?.step?.commands[0]?.split(' ')[1], first?.errors ? 'check' : undefined);
    });

  for (const [path, label] of [
    ['topology.yaml', 'orders'],
    ['../topology.yaml', 'infra'],
    ['prod.yaml', 'prod'],
    ['pay/topology.yaml', 'pay'],
  ] as const)
    it(`call ${path} ${label} in the folder /infra/orders`, () => {
      const list = listClusters(found({ [path]: topology }), {
        language: 'en',
        workingFolder: '/infra/orders',
      });
      assert.equal(list.ok && list.result[0]?.label, label);
    });

  const many = Array.from({ length: maxClusters + 1 }, (_, at) => manifest(`db-${at}`, 'shop')).join('---\n');
  const refusals = [
    ['none', { 'other.yaml': 'a: 1\n' }, /looks for TiUP topologies.*TidbCluster/],
    ['too many', { 'all.yaml': many }, /501 clusters.*at most 500/],
  ] as const;
  for (const [title, texts, reason] of refusals)
    it(`are refused if there are ${title}`, () => {
      const list = listClusters(found(texts), { language: 'en' });
      assert.match(list.ok ? '' : render(list.problem, 'en'), reason);
    });
});
