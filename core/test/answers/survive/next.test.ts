import { strict as assert } from 'node:assert';
import { survive } from '#core/index';
import type { InputFile } from '#core/workspace/files';

const zoneKey = 'topology.kubernetes.io/zone';

function manifest(labels: readonly string[], stores: number, isSpread = true): InputFile {
  const requests = { storage: '100Gi' };
  const spec = {
    version: 'v8.5.3',
    ...(isSpread && { topologySpreadConstraints: [{ topologyKey: zoneKey }] }),
    pd: { replicas: 3, requests, config: `[replication]\nlocation-labels = ${JSON.stringify(labels)}\n` },
    tikv: { replicas: stores, requests, config: {} },
    tidb: { replicas: 3, config: {} },
  };
  const object = { apiVersion: 'pingcap.com/v1alpha1', kind: 'TidbCluster', metadata: { name: 'db' }, spec };
  return { path: 'db.yaml', text: JSON.stringify(object) };
}

function survivalOf(...files: InputFile[]) {
  const answer = survive(files);
  assert.ok(answer.ok, JSON.stringify(answer));
  return answer.result;
}

describe('survive: the next step for Pods in zones that no file names', () => {
  for (const [labels, stores] of [
    [[zoneKey], 3],
    [[zoneKey, 'kubernetes.io/hostname'], 3],
    [['zone', 'host'], 6],
  ] as const)
    it(`asks for sites, which settle the answer, with ${stores} stores and the labels ${labels.join(', ')}`, () => {
      const file = manifest(labels, stores);
      const guessed = survivalOf(file);
      assert.deepEqual(
        [guessed.outcome.status, guessed.next.map(({ keys }) => keys)],
        ['unknown', [['sites']]],
      );
      const named = survivalOf(file, { path: 'db.plan.yaml', text: 'sites: [a, b, c]\n' });
      assert.deepEqual([named.outcome.status, named.next], ['ok', []]);
    });
});

describe('survive: the next step for Pods on Nodes that no file shows', () => {
  const file = manifest([], 3, false);
  const plan = { path: 'db.plan.yaml', text: 'objectives: { survive: host }\n' };
  const table = (path: string, rows: readonly string[]) => ({
    path,
    text: rows.map((row) => `${row.replace(/(\S+) /g, (_, cell: string) => cell.padEnd(12))}\n`).join(''),
  });

  it('asks for nothing while the answer needs no Node', () => assert.deepEqual(survivalOf(file).next, []));

  it('asks for the lists of Pods and Nodes, which settle whether it survives a host', () => {
    const { outcome, next } = survivalOf(file, plan);
    assert.equal(outcome.status, 'unknown');
    assert.deepEqual(
      next.flatMap(({ commands }) => commands.map((command) => /mv -f \S+ (\S+)$/.exec(command)?.[1])),
      ['pods.txt', 'nodes.txt'],
    );
    const pods = ['pd', 'tikv', 'tidb'].flatMap((role) =>
      [0, 1, 2].map((at) => `db-${role}-${at} 1/1 Running 0 1d 10.8.0.${at + 1} n${at}`),
    );
    const nodes = [0, 1, 2].map((at) => `n${at} Ready <none> 1d v1.32.4 kubernetes.io/hostname=n${at}`);
    const listed = survivalOf(
      file,
      plan,
      table('pods.txt', ['NAME READY STATUS RESTARTS AGE IP NODE', ...pods]),
      table('nodes.txt', ['NAME STATUS ROLES AGE VERSION LABELS', ...nodes]),
    );
    assert.deepEqual([listed.outcome.status, listed.next], ['ok', []]);
  });
});
