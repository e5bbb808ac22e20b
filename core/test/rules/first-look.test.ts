/** What the commands say about parts of clusters, trials, suspect zones and files without a plan. */
import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { check, simulate, survive, why } from '#core/index';
import { runs } from '../../../tools/mocha/runs';
import { size } from '../lazy-size/library';
import { stated } from '../stated';

type Texts = Readonly<Record<string, string>>;
const filesOf = (texts: Texts) => Object.entries(texts).map(([path, text]) => ({ path, text }));

function resultOf<Result>(answer: { ok: true; result: Result } | { ok: false }): Result {
  assert.ok(answer.ok, JSON.stringify(answer));
  return answer.result;
}

const codesOf = (texts: Texts) =>
  resultOf(check(filesOf(texts))).files.flatMap(({ findings }) => findings.map(({ code }) => code));

const store = (zone: number, machine: number, name = `sh-${zone}`, port = 0) =>
  `  - { host: 10.0.${zone}.${machine}, port: ${20160 + port}, status_port: ${20180 + port}, config: { server.labels: { zone: ${name}, rack: r${machine}, host: h${zone}${machine} } } }\n`;
const hosts = (...addresses: string[]) => addresses.map((address) => `  - host: 10.0.${address}\n`).join('');
const topology = (
  lastStore = store(3, 2),
  morePd = '',
) => `server_configs: { pd: { replication.location-labels: [zone, rack, host] } }
pd_servers:\n${hosts('1.1', '2.1', '3.1')}${morePd}tidb_servers:\n${hosts('1.1', '2.1')}tikv_servers:
${store(1, 1)}${store(1, 2)}${store(2, 1)}${store(2, 2)}${store(3, 1)}${lastStore}`;
const manifest = (pd: number, tikv: number) => `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: db }
spec:
  version: v8.5.1
  topologySpreadConstraints: [{ topologyKey: topology.kubernetes.io/zone }]
  pd: { replicas: ${pd}, baseImage: pingcap/pd, requests: { storage: 50Gi }, config: { replication: { location-labels: [zone, host] } } }
  tikv: { replicas: ${tikv}, baseImage: pingcap/tikv, requests: { storage: 1Ti }, config: {} }
  tidb: { replicas: ${pd}, baseImage: pingcap/tidb, config: {} }\n`;

describe('the loss of a zone', () => {
  const silenced = '  # regionwise-disable-next-line labels/value-slip\n';
  // biome-ignore format: One row a line is easier to check.
  const rows: [string, Texts, string, string][] = [
    ['right labels', { 't.yaml': topology() }, 'sh-1', 'ok'],
    ['a misspelt zone', { 't.yaml': topology(store(3, 2, 'sh_3')) }, 'sh-1', 'unknown'],
    ['the zone of another subnet', { 't.yaml': topology(store(3, 2, 'sh-2')) }, 'sh-1', 'unknown'],
    ['a silenced finding @all', { 't.yaml': topology(silenced + store(3, 2, 'sh_3')) }, 'sh-1', 'ok'],
    ['unnamed zones', { 't.yaml': manifest(3, 6) }, 'us-east-1b', 'unknown'],
    ['unnamed zones, of which one may have two of four PD @all', { 't.yaml': manifest(4, 6) }, 'zone-b', 'unknown'],
    ['a list of sites', { 't.yaml': manifest(3, 6), 't.plan.yaml': 'sites: [a, b, c]\nversion: v8.5.1' }, 'a', 'ok'],
  ];
  for (const [name, texts, zone, mark] of rows)
    it(`is ${mark} with ${name}`, () => {
      const files = filesOf(texts);
      const answers = [
        survive(files),
        survive(files, { require: 'zone' }),
        simulate(files, { fail: `zone=${zone}`, untilMs: 300_000 }),
      ];
      assert.deepEqual(
        answers.map((answer) => answer.ok && answer.result.outcome.status),
        [mark, mark, mark],
      );
    });
});

describe('a part of a cluster', () => {
  const upTo = (max: number) => fc.integer({ min: 1, max });
  const additions = fc.record({
    stores: fc.array(fc.tuple(upTo(4), upTo(3), fc.constantFrom('sh-', 'sh-', 'sh_', 'SH-'), fc.nat(2)), {
      minLength: 1,
      maxLength: 4,
    }),
    pd: fc.subarray(['1.2', '1.3', '2.2']),
    plan: fc.constantFrom(
      'version: v8.5.1',
      'hardware: { default: { memory: 64 GiB, disk: 2 TB } }',
      'objectives: { survive: zone }',
    ),
  });

  it('gives, with its topology, the findings of the merged file', () => {
    const law = fc.property(additions, ({ stores, pd, plan }) => {
      const added = stores
        .map(([zone, machine, prefix, port]) => store(zone, machine, prefix + zone, port))
        .join('');
      const base = { 't.yaml': topology(), 't.plan.yaml': plan };
      const scaleOut = `${pd.length > 0 ? `pd_servers:\n${hosts(...pd)}` : ''}tikv_servers:\n${added}`;
      const merged = codesOf({ ...base, 't.yaml': topology(store(3, 2) + added, hosts(...pd)) });
      assert.deepEqual(new Set(codesOf({ ...base, 'scale-out.yaml': scaleOut })), new Set(merged));
    });
    fc.assert(law, runs(150, 3));
  }).timeout(0);

  const patch = manifest(2, 6).replace(/, requests: \{.*?\}/g, '');
  // biome-ignore format: One row a line is easier to check.
  const rows: [string, Texts, string[] | undefined][] = [
    ['its name', { 'scale-out.yaml': topology() }, ['scale-out.yaml']],
    ['its name, unless it repeats the topology', { 't.yaml': topology(), 'scale-out.yaml': topology() }, undefined],
    ['patches', { 'p.yaml': patch, 'kustomization.yaml': 'patches: [{ path: p.yaml }]' }, ['p.yaml']],
    ['patchesStrategicMerge', { 'a/p.yaml': patch, 'kustomization.yml': 'patchesStrategicMerge: [./a/p.yaml]' }, ['a/p.yaml']],
    ['no list of resources', { 'p.yaml': patch, 'kustomization.yaml': 'resources: [p.yaml]' }, undefined],
  ];
  for (const [name, texts, fragments] of rows)
    it(`is recognised by ${name}`, () =>
      assert.deepEqual(resultOf(check(filesOf(texts))).fragments, fragments));
});

describe('a trial cluster', () => {
  const oneMachine = ['pd', 'tidb', 'tikv'].map((role) => `${role}_servers:\n${hosts('1.1')}`).join('');
  for (const [name, text, plan, isTrial] of [
    ['one machine', oneMachine, '', true],
    ['one machine', oneMachine, 'objectives: { survive: host }', false],
    ['two Pods', manifest(1, 2), '', true],
    ['two Pods', manifest(1, 2), 'environment: production', false],
  ] as const)
    it(`on ${name} ${isTrial ? 'gets one note' : `gets the advice with ${plan}`}`, () => {
      const texts = { 't.yaml': text, ...(plan && { 't.plan.yaml': plan }) };
      if (isTrial) assert.deepEqual(codesOf(texts), ['replicas/trial-cluster']);
      else assert.ok(codesOf(texts).includes('replicas/more-than-stores'));
      assert.equal(resultOf(size(filesOf(texts))).additions.length === 0, isTrial);
      assert.equal(resultOf(survive(filesOf(texts))).outcome.status, 'failed');
    });
});

describe('an answer says what it covers', () => {
  const files = filesOf({ 't.yaml': topology() });
  it('without dumps', () => {
    const { outcome, verdict } = resultOf(why(files));
    assert.deepEqual([outcome.status, verdict.ok], ['unknown', true]);
  });

  it('if a name stands for several racks', () => {
    assert.match(
      stated(resultOf(simulate(files, { fail: 'rack=r2' })), 'namesakes'),
      /3 locations.*zone=sh-1\/rack=r2/,
    );
  });

  it('if a node of unknown rack is in another zone', () => {
    const texts = {
      't.yaml': topology(store(3, 7), hosts('1.9')),
      't.plan.yaml': 'hosts: { 10.0.1.9: { labels: { zone: sh-1 } } }',
    };
    assert.deepEqual(resultOf(simulate(filesOf(texts), { fail: 'rack=r7' })).perhapsFailed, []);
  });

  it('if the zone of the leaders fails', () => {
    const sql =
      'CREATE PLACEMENT POLICY p LEADER_CONSTRAINTS="[+zone=sh-1]"; ALTER TABLE t PLACEMENT POLICY=p;';
    const result = resultOf(simulate([...files, { path: 'p.sql', text: sql }], { fail: 'zone=sh-1' }));
    assert.match(stated(result, 'leaders'), /leaders end up in sh-2 \(\d+ %\) and sh-3/);
  });
});
