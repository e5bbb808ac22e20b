import { strict as assert } from 'node:assert';
import { check } from '#core/check/check';
import type { InputFile } from '#core/workspace/files';
import { zoned } from '../cluster-of';
import { withDumps } from '../dumps';
import { filesOf } from '../model/capacity/clusters';

const findingsOf = (files: readonly InputFile[], code: string) =>
  check(withDumps(files), { language: 'en' }).files.flatMap(({ findings }) =>
    findings.filter((one) => one.code === code),
  );

describe('three replicas that are isolated by zone, in a manifest', () => {
  const manifest = (pods: number, zones: string) => `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: a }
spec:
  version: v8.5.1
  pd:
    replicas: 3
    config: |
      [replication]
      location-labels = ["zone", "host"]
      isolation-level = "zone"
  tikv:
    replicas: ${pods}
    topologySpreadConstraints: [{ topologyKey: topology.kubernetes.io/zone }]
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
            - matchExpressions: [{ key: topology.kubernetes.io/zone, operator: In, values: [${zones}] }]
`;
  const rows: readonly (readonly [pods: number, zones: string, missing?: number])[] = [
    [3, 'a', 3 - 1],
    [4, 'a, b', 3 - 2],
    [3, 'a, b, c'],
    // Another rule reports that there are fewer stores than replicas.
    [2, 'a'],
  ];
  for (const [pods, zones, missing] of rows)
    it(`${missing ? `lack ${missing}` : 'get no finding'} with ${pods} Pods in ${zones}`, () => {
      const found = findingsOf([{ path: 'a.yaml', text: manifest(pods, zones) }], 'labels/isolation-domains');
      assert.deepEqual(
        found.map(({ severity, message }) => [severity, Number(/always lack (\d)/.exec(message)?.[1])]),
        missing ? [['error', missing]] : [],
      );
    });
});

describe('three replicas in two zones', () => {
  const inFirstZone = { count: 3, label_constraints: [{ key: 'zone', op: 'in', values: ['z1'] }] };
  const rows: readonly (readonly [what: string, rule: object, plan: string, severities: string[]])[] = [
    ['the default rule names no place', { count: 3 }, '', ['warning']],
    ['the default rule chooses a zone', inFirstZone, '', []],
    ['only another rule chooses a zone', { ...inFirstZone, id: 'other' }, '', ['warning']],
    ['the plan asks to survive a zone', inFirstZone, 'objectives: { survive: zone }', ['error']],
  ];
  for (const [what, rule, plan, severities] of rows)
    it(`get ${severities[0] ?? 'no finding'} if ${what}`, () => {
      const found = findingsOf(filesOf({ tikv: [3, 3], rules: [rule] }, plan), 'replicas/too-few-domains');
      assert.deepEqual(
        found.map(({ severity }) => severity),
        severities,
      );
    });
});

describe('the zone with the most replicas', () => {
  const rows: readonly (readonly [replicas: number, tikv: number[], message?: RegExp])[] = [
    [3, [1, 1, 1]],
    [3, [2, 1], /only 2 zones .* 2 of the 3/],
    [4, [2, 2], /only 2 zones .* 2 of the 4/],
    [5, [2, 2, 1]],
    [5, [1, 3, 1], /zone z2 holds 3 of the 5/],
    // Other rules report an even count that is the only cause, too few replicas, and too few stores.
    [4, [2, 1, 1]],
    [2, [2, 2]],
    [5, [2, 2]],
  ];
  for (const [replicas, tikv, message] of rows)
    it(`is ${message ? '' : 'not '}reported for ${replicas} replicas on ${tikv.join(' + ')} stores`, () => {
      const found = findingsOf(filesOf({ tikv, replicas }, ''), 'replicas/too-few-domains');
      assert.match(found[0]?.message ?? '', message ?? /^$/);
    });
});

describe('a default placement rule with one replica', () => {
  const rows = [
    ['voters for all keys', {}, 0],
    ['learners', { role: 'learner' }, 1],
    ['voters from some key on', { start_key: '7480000000000000ff0a00000000000000f8' }, 1],
    ['voters up to some key', { end_key: '7480000000000000ff0a00000000000000f8' }, 1],
  ] as const;
  for (const [what, fields, count] of rows)
    it(`is ${count ? '' : 'not '}reported beside ${what}`, () => {
      const rules = [{ count: 1 }, { id: 'more', count: 2, ...fields }];
      assert.equal(findingsOf(filesOf({ tikv: [1, 1, 1], rules }, ''), 'replicas/single').length, count);
    });
});

describe('max-replicas in quotes', () => {
  for (const [value, fixed] of [['"3"', '3'], ["'5'", '5'], ['"three"'], ['"0"']] as const)
    it(`${value} ${fixed ? `becomes ${fixed}` : 'has no fix'}`, () => {
      const text = zoned(3, 1, { 'replication.max-replicas': value });
      const found = findingsOf([{ path: 'a.yaml', text }], 'replicas/invalid');
      assert.deepEqual(
        found.map(({ fixes }) => fixes[0]?.edits[0]?.newText),
        [fixed],
      );
    });
});

describe('the labels of stores', () => {
  /** Each store is the end of its address, its zone and its host. */
  function filesWith(stores: string): InputFile[] {
    const entries = stores.split(', ').map((store, at) => {
      const [address, zone, host] = store.split(' ');
      return `  - { host: 10.0.${address}, port: ${20160 + at}, config: { server.labels: { zone: ${zone}, host: ${host} } } }\n`;
    });
    return [{ path: 'a.yaml', text: zoned(3, 0) + entries.join('') }];
  }
  const rows: readonly (readonly [code: string, what: string, stores: string, message: RegExp])[] = [
    ['host-reused', 'two machines with one name', '1.1 a one, 1.2 a one, 2.1 b two', /one/],
    ['value-case', 'two spellings with capitals', '1.1 East h1, 1.2 EAST h2, 2.1 west h3', /EAST/],
    [
      'machine-split',
      'the value of the minority',
      '1.1 a h1, 1.1 a h1, 1.1 b h1, 1.2 a h2, 1.3 a h3',
      /has zone: b, but/,
    ],
    [
      'machine-split',
      'the value that another machine has, in a tie',
      '1.1 a h2, 1.1 a h1, 1.2 a h2',
      /has host: h2, but/,
    ],
    [
      'value-slip',
      'the subnet that contradicts a zone',
      '1.1 z1 h1, 1.2 z1 h2, 1.3 z1 h3, 2.1 z2 h4, 2.2 z2 h5, 2.3 z2 h6, 3.1 z3 h7, 3.2 z3 h8, 3.3 z1 h9',
      /10\.0\.3\./,
    ],
  ];
  for (const [code, what, stores, message] of rows)
    it(`labels/${code} names ${what}`, () =>
      assert.match(findingsOf(filesWith(stores), `labels/${code}`)[0]?.message ?? '', message));
});
