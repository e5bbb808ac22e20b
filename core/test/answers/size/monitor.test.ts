import { strict as assert } from 'node:assert';
import { size } from '#core/commands/size';
import { sizeLenses } from '#core/editor/lenses/size';
import { statusMarks } from '#core/model/results/outcome';
import { openWorkspace } from '#core/workspace/workspace';
import { smallCluster } from '../../examples/tidb-cluster';

function filesOf(spec: string, cluster = 'orders', isApart = false) {
  const monitor = `---
apiVersion: pingcap.com/v1alpha1
kind: TidbMonitor
metadata: { name: m }
spec: { clusters: [{ name: ${cluster} }], ${spec} }\n`;
  return [
    { path: 'a.yaml', text: smallCluster({}) + (isApart ? '' : monitor) },
    ...(isApart ? [{ path: 'monitor.yaml', text: monitor }] : []),
    { path: 'a.plan.yaml', text: 'workload: { data: 100 GB, qps: 100 }\n' },
  ];
}

describe('a TidbMonitor in size and in the lenses', () => {
  const pod = (storage: string, memory: string, days = 30) =>
    `persistent: true, storage: ${storage}, prometheus: { reserveDays: ${days}, limits: { memory: ${memory} } }`;
  const rows = [
    ['enough of both', filesOf(pod('100Gi', '8Gi')), 'memory ok, disk ok', undefined],
    ['a small volume', filesOf(pod('5Gi', '8Gi')), 'memory ok, disk failed', '▲'],
    ['in a file of its own', filesOf(pod('5Gi', '8Gi'), 'orders', true), 'memory ok, disk failed', '▲'],
    ['that volume for three days', filesOf(pod('5Gi', '8Gi', 3)), 'memory ok, disk ok', undefined],
    ['a low limit', filesOf(pod('100Gi', '512Mi')), 'memory failed, disk ok', '✕'],
    ['no sizes', filesOf('storage: 1Gi, prometheus: {}'), 'memory unknown, disk unknown', undefined],
    ['that of another cluster', filesOf(pod('5Gi', '8Gi'), 'other'), '', undefined],
  ] as const;
  for (const [name, files, expected, mark] of rows)
    it(`${name}: ${expected}`, () => {
      const answer = size(files, { language: 'en' });
      assert.ok(answer.ok);
      const budgets = answer.result.budgets.filter(({ scope }) => scope === 'm-monitor-0');
      assert.equal(budgets.map(({ resource, status }) => `${resource} ${status}`).join(', '), expected);
      const { clusters, plans } = openWorkspace(files);
      const cluster = clusters[0] ?? assert.fail('no cluster');
      const row = sizeLenses(cluster, plans.get(cluster), 'en').find(
        ({ section }) => section.role === 'monitoring',
      );
      const titles = row?.figures.map(({ titles }) => titles[0]).join(' | ') ?? '';
      assert.equal(/[✓▲✕?](?= )/.exec(titles)?.[0], mark, titles);
      const own = answer.result.outcome.conditions.filter(({ reason }) => reason?.includes('m-monitor-0'));
      assert.equal(own.map(({ status }) => statusMarks[status]).join() || '✓', mark ?? '✓');
    });
});
