/** Slips that users have reported, and right names in wrong places. Each gives one finding, whose first fix mends it. */
import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { survive } from '#core/index';
import { findingsOf, fixed, meaningOf } from './plant';

const read = (path: string) => readFileSync(path, 'utf8');
const zones = read('samples/three-zones/topology.yaml');
const blocks = read('core/test/check/slips/healthy/topology.yaml');
const manifest = read('core/test/check/slips/healthy/tidb-cluster.yaml');
const columns = read('samples/kubernetes/tidb-cluster.yaml');
const plan = 'workload:\n  data: 2 TB\n  qps: 8000\nobjectives:\n  survive: zone\n';

const pod = `apiVersion: core.pingcap.com/v1alpha1
kind: TiDBGroup
metadata: { name: db }
spec:
  cluster: { name: shop }
  replicas: 1
  template:
    spec:
      version: v8.5.0
      overlay:
        pod:
          metadata:
            annotations:
              team: shop # who pays
`;

const monitored = zones.replace(
  'grafana_servers:\n  - host: 10.1.1.9',
  'grafana_servers:\n  - host: 10.1.1.8\n    port: 3000',
);

const labels = 'server.labels: { zone: z2, host: h4 }';
const affinity = /^ {4}affinity:\n((?: {6}.*\n)+)/m;

/** A healthy text, the replacements that plant the slip, a text on the marked line, and a part of the message. */
const rows: readonly (readonly [string, readonly (readonly [string | RegExp, string])[], string, string])[] =
  [
    [zones, [[labels, 'server.labels: { zone:z2, host:h4 }']], 'zone:z2', 'needs a space'],
    [zones, [[labels, 'server.labels: { zone=z2, host=h4 }']], 'zone=z2', 'not an equals sign'],
    [zones, [[labels, 'server.label: { zone: z2, host: h4 }']], 'server.label:', 'server.labels'],
    [zones, [[labels, 'labels: { zone: z2, host: h4 }']], ' labels:', 'server.labels'],
    [zones, [[`      ${labels}`, `    ${labels}`]], 'h4', 'below “config”'],
    [zones, [[`    config:\n      ${labels}`, `    ${labels}`]], 'h4', 'under “config”'],
    [zones, [['  - host: 10.1.2.12', '- host: 10.1.2.12']], '10.1.2.12', 'belongs below “tikv_servers”'],
    [zones, [['- host: 10.1.2.2', '- host:10.1.2.2']], '10.1.2.2', 'needs a space'],
    [zones, [['- host: 10.1.2.2', '-host: 10.1.2.2']], '10.1.2.2', 'needs a space'],
    [
      zones,
      [
        ['[zone, host]', '[Zone, host]'],
        [/.*isolation-level.*\n/, ''],
      ],
      '[Zone',
      'Did you mean zone?',
    ],
    [
      zones,
      [
        ['  arch: amd64\n', ''],
        ['pd_servers:', 'arch: amd64\npd_servers:'],
      ],
      'arch',
      'under “global”',
    ],
    [blocks, [['zone: north', 'zone: North']], 'North', 'Use one spelling'],
    [blocks, [['zone: north', 'zone: norths']], 'norths', 'Did you mean north?'],
    [blocks, [['  port: 20160\n  config:\n', '  config:\n    port: 20160\n']], '    port', 'beside “host”'],
    [manifest, [['namespace: db', 'namespaces: db']], 'namespaces', '“namespace”'],
    [manifest, [['limits: { cpu', 'limits: { cup']], 'cup', '“cpu”'],
    [manifest, [['RollingUpdate', 'rollingUpdate']], 'rollingUpdate', '“RollingUpdate”'],
    [manifest, [['    tolerations:', '  tolerations:']], 'tolerations', 'belongs below “tikv”'],
    [monitored, [['  - host: 10.1.1.8', '    - host: 10.1.1.8']], '10.1.1.8', 'indented too far'],
    [manifest, [['NoSchedule', 'noSchedule']], 'noSchedule', '“NoSchedule”'],
    [
      manifest,
      [[affinity, (affinity.exec(manifest)?.[1] ?? '').replace(/^ {2}/gm, '')]],
      'podAnti',
      'in spec.tikv.affinity',
    ],
    [
      manifest,
      [['config:\n      rocksdb:\n        max', 'config: {}\n    rocksdb:\n      max']],
      'rocksdb',
      'in spec.tikv.config',
    ],
    [
      columns,
      [
        ['        storageClassName: fast-ssd\n', ''],
        ['    storageClaims:', '    storageClassName: fast-ssd\n    storageClaims:'],
      ],
      'fast-ssd',
      'in each entry of storageClaims',
    ],
    [columns, [['[storage.block-cache]', '[storage.block-caches]']], 'block-caches', 'storage.block-cache?'],
    [
      pod,
      [
        [
          '          metadata:\n            annotations:\n              team',
          '          annotations:\n            team',
        ],
      ],
      'annotations',
      'pod.metadata',
    ],
    [
      plan,
      [
        ['  qps: 8000\n', ''],
        ['  survive', '  qps: 8000\n  survive'],
      ],
      'qps',
      'workload.qps',
    ],
  ];

describe('a slip', () => {
  for (const [healthy, replacements, marked, says] of rows) {
    const text = replacements.reduce((edited, [from, to]) => edited.replace(from, to), healthy);
    const path = healthy === plan ? 'topology.plan.yaml' : 'topology.yaml';
    it(`gives one finding that says ${says}: ${replacements[0]?.[1].trim().split('\n')[0]}`, () => {
      const [finding, ...others] = findingsOf({ [path]: text });
      assert.deepEqual(others, []);
      assert.ok(finding?.fixes[0] && finding.message.includes(says), finding?.message);
      assert.ok(text.split('\n')[finding.range.start.line]?.includes(marked));
      // One row drops the isolation level, which no fix brings back.
      const expected = text.includes('isolation-level')
        ? healthy
        : healthy.replace(/.*isolation-level.*\n/, '');
      assert.equal(meaningOf(fixed({ [path]: text }, finding.fixes[0])[path] ?? ''), meaningOf(expected));
    });
  }

  it('in location-labels is not copied to a right isolation-level', () => {
    const text = zones.replace('[zone, host]', '[zones, host]');
    const findings = findingsOf({ 'topology.yaml': text });
    assert.ok(findings.length > 0);
    for (const { fixes } of findings)
      assert.equal(fixes[0] && fixed({ 'topology.yaml': text }, fixes[0])['topology.yaml'], zones);
  });

  it('is found beside another one', () => {
    const text = zones
      .replace('  ssh_port: 22', '  ssh_port = 22')
      .replace('  - host: 10.1.3.11', '- host: 10.1.3.11');
    const lines = findingsOf({ 'topology.yaml': text }).map(
      ({ range }) => text.split('\n')[range.start.line],
    );
    assert.deepEqual(lines, ['  ssh_port = 22', '- host: 10.1.3.11']);
  });

  it('is not seen in an unknown key that a map of labels would swallow @all', () => {
    const text = manifest.replace('    tolerations:', '    colour: blue\n    tolerations:');
    const findings = findingsOf({ 'topology.yaml': text });
    assert.deepEqual(
      findings.map(({ code, fixes }) => [code, fixes]),
      [['operator/unknown-field', []]],
    );
  });

  it('is not seen where a shift would put a whole section below labels', () => {
    const text = manifest
      .replace('namespace: db\n', 'labels:\n    team: db\n')
      .replace('spec:\n', 'spec:\n  colour: blue\n');
    assert.deepEqual(
      findingsOf({ 'topology.yaml': text }).map(({ fixes }) => fixes),
      [[]],
    );
  });

  for (const [count, code] of [
    [3, 'config/unknown-key'],
    [101, 'labels/missing-level'],
  ] as const)
    it(`that ${count} stores repeat is searched for only up to 100, so the first finding is ${code}`, () => {
      const stores = Array.from(
        { length: count },
        (_, index) =>
          `  - host: 10.1.4.${index + 1}\n    config:\n      server.label: { zone: z1, host: s${index} }\n`,
      );
      const text = zones.replace('monitoring_servers:', `${stores.join('')}monitoring_servers:`);
      const codes = findingsOf({ 'topology.yaml': text }).map((finding) => finding.code);
      assert.equal(
        codes.find((one) => /unknown-key|missing-level/.test(one)),
        code,
      );
    });

  it('hides no error behind a silenced finding', () => {
    const text = zones.replace(labels, 'server.label: { zone: z2, host: h4 }');
    const codes = findingsOf({ 'topology.yaml': `# regionwise-disable-file config/unknown-key\n${text}` });
    assert.deepEqual(
      codes.map(({ code }) => code),
      ['labels/missing-level'],
    );
  });

  it('counts as one error in a verdict too', () => {
    const answer = survive([
      { path: 'topology.yaml', text: zones.replace('  - host: 10.1.2.12', '- host: 10.1.2.12') },
    ]);
    assert.match(answer.ok ? answer.result.outcome.headline : '', /^1 error: /);
  });
});
