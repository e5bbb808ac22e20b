import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { check, type InputFile, network } from '#core/index';
import { stated } from '../../stated';
import { type Sited, sitedFiles } from './sited';

const sites = ['a', 'b', 'c'];
const planOf = (mode: string) =>
  `workload: { replicaRead: ${mode} }\nnetwork: { zone: 30 ms, host: 0.001 ms }`;
const filesOf = (mode: string, more: Partial<Sited> = {}) =>
  sitedFiles({ sites, plan: planOf(mode), pdLeader: 'a', knowsZones: true, ...more });
const replaced = (files: InputFile[], from: string | RegExp, to: string) =>
  files.map((file) => ({ ...file, text: file.text.replace(from, to) }));

/** Returns the waits of a point read and of a range in the first site, and whether `check` warns of the label. */
function answersTo(files: InputFile[]) {
  const answer = network(files);
  assert.ok(answer.ok);
  const [point, range] = (answer.result.sites[0]?.waits ?? []).map(({ hops }) =>
    Math.round(hops.at(-1)?.ms ?? -1),
  );
  return [point, range, JSON.stringify(check(files)).includes('tidb/zone-label')];
}

describe('reads from the closest replica', () => {
  const closest = filesOf('closest-replicas');
  const ledFrom = (...rules: NonNullable<Sited['rules']>) => filesOf('closest-replicas', { rules });
  const unlabelled = { knowsZones: false };
  const withSecondServer = replaced(closest, 'tikv_servers:', '  - host: 10.0.1.11\ntikv_servers:');
  // From the leader or a close replica: (0 + 30 + 30) / 3. From any: ((0 + 60 + 60) + 2 × (30 + 30 + 60)) / 9.
  // biome-ignore format: a table
  const rows: readonly [string, InputFile[], point: number, range: number, isReported: boolean][] = [
    ['stay in the zone of a TiDB that has the label', closest, 20, 20, false],
    ['go to any replica without the label', filesOf('closest-replicas', unlabelled), 40, 40, true],
    ['go to any replica if the level is called dc', replaced(filesOf('closest-replicas', unlabelled), /zone(?=,|: [abc])/g, 'dc'), 40, 40, true],
    ['go to the leader if only TiDB has the label', replaced(closest, /zone(?=,|: [abc],)/g, 'dc'), 20, 20, true],
    ['go to the leader with closest-adaptive and no label', filesOf('closest-adaptive', unlabelled), 20, 20, true],
    ['need no label with prefer-leader', filesOf('prefer-leader', unlabelled), 20, 20, false],
    ['differ between the servers of one site', withSecondServer, 30, 30, true],
    ['go to the leader if no replica is close', ledFrom(['leader', 1, 'b'], ['voter', 2, 'c']), 30, 30, false],
  ];
  for (const [name, files, ...expected] of rows) it(name, () => assert.deepEqual(answersTo(files), expected));

  it('prefer a close leader to a close follower', () => {
    const answer = network(
      replaced(ledFrom(['leader', 1, 'a'], ['voter', 1, 'a'], ['voter', 1, 'b']), '0.001 ms', '2 ms'),
    );
    assert.ok(answer.ok);
    assert.equal(answer.result.sites[0]?.waits[0]?.ms.high, 2);
  });

  it('work on Kubernetes from v6.3, where TiDB Operator sets the label', () => {
    const manifest = readFileSync('samples/kubernetes/tidb-cluster.yaml', 'utf8');
    const notesIn = (version: string) => {
      const answer = network([
        { path: 'tc.yaml', text: manifest.replace(/version: "?v[\d.]+"?/, `version: ${version}`) },
        { path: 'tc.plan.yaml', text: planOf('closest-replicas') },
      ]);
      assert.ok(answer.ok);
      return stated(answer.result);
    };
    assert.doesNotMatch(notesIn('v8.5.0'), /any replica/);
    assert.match(notesIn('v6.1.0'), /any replica/);
  });
});
