import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { type Outcome, simulate, survive, why } from '#core/index';
import type { AnswerOutcome } from '#core/model/results/outcome';
import type { InputFile } from '#core/workspace/files';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { size } from '../../lazy-size/library';

/** Each word is a zone, and each letter a store on the machine of that name. The zones are z1, z2 and so on. */
type Layout = string;

const storesOf = (layout: Layout) =>
  layout.split(' ').flatMap((zone, at) => [...zone].map((host) => ({ host, zone: `z${at + 1}` })));

/** PD and TiDB have zones of their own, so that only the stores decide. */
const others = [...'xyz'].map((host) => ({ host, zone: `z${host}` }));

/** The output of kubectl shows the zones, but neither the stores' labels nor PD's settings. */
function kubectl(layout: Layout): InputFile[] {
  const labels = ({ host, zone }: (typeof others)[number]) =>
    `node-${host} Ready <none> 1d v1.32.4 kubernetes.io/hostname=node-${host},topology.kubernetes.io/zone=${zone}`;
  const pods = Object.entries({ pd: others, tidb: others, tikv: storesOf(layout) }).flatMap(
    ([role, places]) =>
      places.map(({ host }, at) => `db-${role}-${at} 1/1 Running 0 1d 10.8.0.${at + 1} node-${host}`),
  );
  const table = (rows: readonly string[]) =>
    rows.map((row) => `${row.replace(/(\S+) /g, (_, cell: string) => cell.padEnd(12))}\n`).join('');
  const nodes = new Set([...others, ...storesOf(layout)].map(labels));
  return [
    { path: 'nodes.txt', text: table(['NAME STATUS ROLES AGE VERSION LABELS', ...nodes]) },
    { path: 'pods.txt', text: table(['NAME READY STATUS RESTARTS AGE IP NODE', ...pods]) },
  ];
}

const addressOf = (host: string) => `10.0.0.${host.charCodeAt(0)}`;

/** The output of `tiup cluster display` shows only the machines. */
function display(layout: Layout): InputFile[] {
  const row = (role: string, host: string, port: number) => [
    `${addressOf(host)}:${port}`,
    role,
    addressOf(host),
    `${port}`,
    'linux/x86_64',
    'Up',
    '-',
    '/deploy',
  ];
  const rows = [
    ['ID', 'Role', 'Host', 'Ports', 'OS/Arch', 'Status', 'Data Dir', 'Deploy Dir'],
    ...others.flatMap(({ host }) => [row('pd', host, 2379), row('tidb', host, 4000)]),
    ...storesOf(layout).map(({ host }, at) => row('tikv', host, 20160 + at)),
  ].map((cells) => cells.map((cell) => cell.padEnd(20)).join(''));
  const head = ['Cluster type: tidb', 'Cluster name: db', 'Cluster version: v8.5.3'];
  return [{ path: 'display.txt', text: [...head, ...rows, `Total nodes: ${rows.length - 1}\n`].join('\n') }];
}

/** A topology with all labels. */
function labelled(layout: Layout): InputFile[] {
  const hosts = others.map(({ host }) => ({ host: addressOf(host) }));
  const topology = {
    server_configs: { pd: { 'replication.location-labels': ['zone', 'host'] } },
    pd_servers: hosts,
    tidb_servers: hosts,
    tikv_servers: storesOf(layout).map((labels, at) => ({
      host: addressOf(labels.host),
      port: 20160 + at,
      status_port: 20180 + at,
      config: { 'server.labels': labels },
    })),
  };
  return [{ path: 'topology.yaml', text: JSON.stringify(topology) }];
}

/** A manifest whose stores get the label `zone` from Nodes that no file shows. */
function manifest(stores: number, replicas: number, tikv: object = {}): InputFile[] {
  const config = `[replication]\nmax-replicas = ${replicas}\nlocation-labels = ["zone", "host"]\n`;
  const requests = { storage: '100Gi' };
  const spec = {
    version: 'v8.5.3',
    pd: { replicas: 3, requests, config },
    tikv: { replicas: stores, requests, config: {}, ...tikv },
    tidb: { replicas: 2, config: {} },
  };
  const object = { apiVersion: 'pingcap.com/v1alpha1', kind: 'TidbCluster', metadata: { name: 'db' }, spec };
  return [{ path: 'tidb-cluster.yaml', text: JSON.stringify(object) }];
}

function resultOf<Answer>(answer: Outcome<Answer>): Answer {
  assert.ok(answer.ok, JSON.stringify(answer));
  return answer.result;
}

const quorumsOf = (answer: Outcome<{ readonly outcome: AnswerOutcome }>) =>
  resultOf(answer).outcome.conditions.find(({ what }) => what === 'quorums')?.status;

/** Returns the marks that `simulate` and `why` give a named loss. */
function marksOf(files: readonly InputFile[], fail: string) {
  const asked = why(files, { fail });
  assert.equal(
    resultOf(asked).outcome.status === 'failed',
    quorumsOf(asked) === 'failed',
    'the verdict of why',
  );
  return [quorumsOf(simulate(files, { fail, untilMs: 60_000 })), quorumsOf(asked)];
}

describe('an outage while the stores’ labels are unknown', () => {
  for (const [input, layout, level, fail, mark, tag] of [
    [kubectl, 'ab c', 'zone', 'zone=z1', 'failed', ''],
    [kubectl, 'abc d', 'zone', 'zone=z1', 'failed', ' @all'],
    [kubectl, 'abc d e', 'zone', 'zone=z1', 'unknown', ''],
    [display, 'aa b', 'host', `machine=${addressOf('a')}`, 'failed', ''],
    [display, 'aa bb cc', 'host', `machine=${addressOf('a')}`, 'unknown', ' @all'],
  ] as const)
    it(`is ${mark} in every command for the ${level}s of "${layout}" from ${input.name}${tag}`, () => {
      const files = input(layout);
      const plan = { path: 'topology.plan.yaml', text: `objectives: { survive: ${level} }` };
      const survived = survive(files, { require: level });
      assert.equal(resultOf(survived).safety?.answer, mark === 'failed' ? 'unsafe' : 'unknown');
      assert.deepEqual(
        [quorumsOf(survived), quorumsOf(size([...files, plan])), ...marksOf(files, fail)],
        [mark, mark, mark, mark],
      );
    });

  /** Returns true if some choice of stores for the voters of a Region keeps a majority through each of these losses. */
  function canSurvive(stores: ReturnType<typeof storesOf>, zones: readonly string[]): boolean {
    const choices = Array.from({ length: 2 ** stores.length - 1 }, (_, bits) =>
      stores.filter((_store, at) => ((bits + 1) >> at) & 1),
    );
    // PD balances the stores, so each holds replicas, and fewer than three voters survive no loss.
    return choices.some(
      (voters) =>
        voters.length >= 3 &&
        zones.every((lost) => 2 * voters.filter(({ zone }) => zone !== lost).length > voters.length),
    );
  }

  const layouts = fc
    .array(fc.constantFrom('0', '00', '01', '001', '012'), { minLength: 2, maxLength: 4 })
    .map((zones) =>
      zones
        .map((zone, at) => zone.replace(/\d/g, (host) => 'abcdefghijkl'.charAt(3 * at + Number(host))))
        .join(' '),
    );

  it('fails if no labels and no number of replicas survive, and never fails where the real labels survive', () => {
    fc.assert(
      fc.property(layouts, (layout) => {
        const [stores, hidden] = [storesOf(layout), kubectl(layout)];
        const zones = stores.map(({ zone }) => zone);
        assert.equal(
          quorumsOf(survive(hidden, { require: 'zone' })) === 'failed',
          !canSurvive(stores, zones),
        );
        const marks = marksOf(hidden, 'zone=z1');
        if (!canSurvive(stores, ['z1'])) assert.deepEqual(marks, ['failed', 'failed']);
        if (!marksOf(labelled(layout), 'zone=z1').includes('failed')) assert.ok(!marks.includes('failed'));
        if (quorumsOf(survive(labelled(layout), { require: 'host' })) === 'ok')
          assert.notEqual(quorumsOf(survive(display(layout), { require: 'host' })), 'failed');
      }),
      { ...costlyRuns(80, 2), seed: 1, examples: [['ab cd']] },
    );
  });
});

describe('an outage while the zones of the Pods are unknown', () => {
  const spread = { topologySpreadConstraints: [{ topologyKey: 'topology.kubernetes.io/zone' }] };
  for (const [stores, replicas, mark, cause] of [
    [3, 1, 'failed', 'data-lost'],
    [6, 2, 'failed', 'offline'],
    [2, 3, 'failed', 'offline'],
    [6, 3, 'unknown', undefined],
  ] as const)
    for (const [name, tikv] of Object.entries({ anywhere: {}, 'in unnamed zones': spread }))
      it(`is ${mark} with ${replicas} replicas on ${stores} Pods ${name}${tikv === spread ? ' @all' : ''}`, () => {
        const files = manifest(stores, replicas, tikv);
        const { levels, safety } = resultOf(survive(files, { require: 'zone' }));
        assert.equal(safety?.answer, mark === 'failed' ? 'unsafe' : 'unknown');
        assert.equal(quorumsOf(survive(files)), mark);
        if (mark !== 'failed') return;
        assert.deepEqual(
          [quorumsOf(size(files)), ...marksOf(files, 'machine=db-tikv-1')],
          [mark, mark, mark],
        );
        for (const { failures } of levels) assert.equal(failures[0]?.breaches[0]?.status, mark);
        assert.equal(levels.at(-1)?.failures[0]?.breaches[0]?.cause, cause);
      });

  it('is certain for the data of a policy with two voters', () => {
    const policy = 'CREATE PLACEMENT POLICY two FOLLOWERS=1; CREATE TABLE t (id INT) PLACEMENT POLICY=two;';
    assert.equal(quorumsOf(survive([...manifest(6, 3), { path: 'policies.sql', text: policy }])), 'failed');
  });
});
