import { strict as assert } from 'node:assert';
import { dirname } from 'node:path';
import { message, render, tr } from '#core/base/messages/message';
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

  const plan = 'workload: { data: 100 GB }\n';
  const asTopology = (text: string) => ({ 'b/topology.yaml': text });
  const besidePlan = (text: string) => ({ 'b/prod.yaml': text, 'b/prod.plan.yaml': plan });
  const beside = (name: string, text: string) => ({ 'b/topology.yaml': topology, [`b/${name}`]: text });
  const conflict = topology.replace('tikv_servers', '<<<<<<< HEAD\ntikv_servers');
  const broken = [
    ['the marks of a merge', asTopology(conflict), /line \d+/, 'failed'],
    ['no YAML', asTopology('just: [text'), /line 1/, 'failed'],
    ['no text', asTopology(''), /is empty/, 'failed'],
    ['only comments', asTopology('# To do\n'), /has only comments/, 'failed'],
    ['no text, beside its plan file', besidePlan(''), /is empty/, 'failed'],
    ['an error page', besidePlan('<html><body>502</body></html>\n'), /neither a TiUP topology/, 'failed'],
    ['an error that is valid YAML', besidePlan('404: Not Found\n'), /neither a TiUP topology/, 'failed'],
    [
      'a plan file that breaks off',
      beside('topology.plan.yaml', 'workload: ['),
      /plan\.yaml, line 1/,
      'failed',
    ],
    ['an error page as its plan file', beside('topology.plan.yaml', '<html/>'), /as a plan file/, 'failed'],
    [
      'a manifest that has only a part of PD',
      asTopology(`${manifest('b', 'shop').split('  pd:')[0]}  pd: { replicas: 3 }\n`),
      /only a part of a cluster/,
      'unknown',
    ],
    ['no PD', asTopology(scaleOut), /only a part of a cluster/, 'unknown'],
    [
      'a template',
      asTopology(topology.replace(/host: \S+/, 'host: {{ address }}')),
      /is a template/,
      'unknown',
    ],
  ] as const;
  for (const [title, texts, cause, status] of broken)
    it(`include a topology with ${title}, which is ${status}, names its cause and has no figures`, () => {
      const answer = overview(found({ 'a/topology.yaml': topology, ...texts }));
      assert.ok(answer.ok);
      const [first, second] = answer.result.clusters;
      assert.deepEqual(
        [first?.name, first?.survives, first?.stores, second?.survives],
        ['b', null, null, 'zone'],
      );
      assert.match(first?.problem ?? '', cause);
      // The side bar and the first lens have this mark too.
      assert.deepEqual([first?.outcome.status, answer.result.outcome.status], [status, status]);
      const { statements } = allClustersSummary(answer.result, { language: 'en' });
      const action = statements.find(({ topic }) => topic === 'step:findings-b');
      assert.deepEqual(action?.step?.commands[0]?.split(' ')[1], first?.errors ? 'check' : undefined);
    });

  it('include a locked topology, which has failed', () => {
    const unreadable = message(tr('locked'));
    const answer = overview([{ path: 'b/topology.yaml', text: '', inFolder: true, unreadable }]);
    assert.equal(answer.ok && answer.result.outcome.status, 'failed');
  });

  const refusedFiles = [
    ['an unknown key', `globals: {}\n${topology}`],
    ['misspelt sections', topology.replaceAll('_servers', '_server')],
    ['a tab', manifest('db', 'shop').replace('  version', '\tversion')],
  ] as const;
  for (const [title, text] of refusedFiles)
    it(`survive nothing if the deployer refuses a file with ${title}`, () => {
      const answer = overview(found(asTopology(text)));
      const [row] = answer.ok ? answer.result.clusters : [];
      assert.deepEqual(
        [row?.outcome.status, row?.survival?.status, row?.survives],
        ['failed', 'failed', null],
      );
    });

  it('leave out a file of another tool, although a file beside it is named like its plan file', () => {
    const texts = { 'a/topology.yaml': topology, 'b/jobs.yaml': 'a: 1\n', 'b/jobs.plan.yaml': 'steps: 2\n' };
    assert.equal(listed(texts).length, 1);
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

  // An empty topology has a row too, and is read at once.
  const many = Object.fromEntries(
    Array.from({ length: maxClusters + 1 }, (_, at) => [`db-${at}/topology.yaml`, '']),
  );
  const refusals = [
    ['none', { 'other.yaml': 'a: 1\n' }, /looks for TiUP topologies.*TidbCluster/],
    ['too many', many, /501 clusters.*at most 500/],
  ] as const;
  for (const [title, texts, reason] of refusals)
    it(`are refused if there are ${title}`, () => {
      const list = listClusters(found(texts), { language: 'en' });
      assert.match(list.ok ? '' : render(list.problem, 'en'), reason);
    });
});
