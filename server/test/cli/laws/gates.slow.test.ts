import { strict as assert } from 'node:assert';
import { ask, type Files, questions, regionList, storeList, topology, withDesk } from './clusters';

const [, , gate, simulation, stop] = questions;
const cluster = (plan: string, more: Files = {}) => ({
  'topology.yaml': topology,
  'topology.plan.yaml': plan,
  ...more,
});
const calm = 'observed:\n  tidbCpu: 20 %\n';

describe('the exit code follows the printed mark', () => {
  const failing: Readonly<Record<string, string>> = { failed: '✕', unknown: '✕?', warning: '✕?▲', never: '' };
  const limits = Object.keys(failing);
  const clusters: readonly Files[] = [
    cluster(calm),
    cluster('observed:\n  tidbCpu: 80 %\n'),
    { 'topology.yaml': topology, 'topology.plan.yml': calm },
    cluster(calm, { 'state/store.json': storeList('Down') }),
  ];
  const withVerdict = questions.filter((question) => !/^(?:check|alerts)/.test(question));
  for (const [index, question] of withVerdict.entries())
    it(`${question}${question === gate || question === stop ? '' : ' @all'}`, () => {
      for (const [at, files] of clusters.entries()) {
        const limit = limits[(at + index) % limits.length] ?? '';
        const asked = `${question.replace(' --fail-on failed', '')} --fail-on ${limit}`;
        const { mark = '', code, out, err } = withDesk(files, (desk) => ask(desk, asked, '.'));
        assert.equal(code, failing[limit]?.includes(mark) ? 1 : 0, `${asked}\n${err}${out}`);
      }
    });
});

describe('a gate fails by default', () => {
  const tabbed = topology.replace('  - host: 10.0.3.1\n    config', '\t- host: 10.0.3.1\n    config');
  const columns: readonly (readonly [string, Files])[] = [
    ['a file that is not used', { 'topology.yaml': topology, 'topology.plan.yml': calm }],
    ['a tab', cluster(calm, { 'topology.yaml': tabbed })],
    ['an error page', cluster(calm, { 'topology.yaml': '<html>502</html>\n' })],
    ['an empty topology', cluster(calm, { 'topology.yaml': '' })],
  ];
  const table: readonly (readonly [string, ...number[]])[] = [
    ['check PATH', 0, 1, 1, 1],
    ['overview PATH --fail-on failed', 0, 1, 1, 1],
    [gate, 1, 1, 2, 2],
    [simulation, 0, 1, 2, 2],
    [stop, 1, 1, 2, 2],
    ['change PATH PATH', 1, 1, 2, 2],
    ['compare PATH', 0, 1, 2, 2],
    ['why PATH', 0, 1, 2, 2],
    ['survive PATH', 0, 0, 2, 2],
    ['size PATH', 0, 0, 2, 2],
    ['network PATH', 0, 0, 2, 2],
  ];
  for (const [question, ...codes] of table)
    it(`${question}: ${codes.join(', ')} for ${columns.map(([name]) => name).join(', ')}`, () => {
      const got = columns.map(([, files]) => withDesk(files, (desk) => ask(desk, question, '.')).code);
      assert.deepEqual(got, codes);
    });
});

describe('a peer in zone z2 that is behind, although its store runs', () => {
  // The Region has one voter in each zone, so it needs the other two while that peer is down.
  const pending = regionList.replace(/"down_peers":.*?\],/, '');
  const partial = regionList.replace('"end_key":""', '"end_key":"74"');
  const rows: readonly (readonly [question: string, ifDown: string, ifPending: string])[] = [
    ['survive PATH --require zone', '?', '✓'],
    ['survive PATH --require host', '?', '✓'],
    ['simulate PATH --fail zone=z1 --until 1min', '?', '✓'],
    ['simulate PATH --fail zone=z2 --until 1min', '✓', '✓'],
    ['simulate PATH --fail zone=z3 --until 1min', '?', '✓'],
    ['maintenance PATH --stop zone=z1', '✕', '✕'],
    ['maintenance PATH --stop zone=z2', '✓', '✓'],
  ];
  const markOf = (question: string, regions: string) =>
    withDesk(cluster(calm, { 'state/store.json': storeList('Up'), 'state/region.json': regions }), (desk) =>
      ask(desk, question, '.'),
    ).mark;
  for (const [question, ifDown, ifPending] of rows)
    it(`${question}: ${ifDown} if it is down, and ${ifPending} if it is pending`, () => {
      const marks = [regionList, partial, pending].map((regions) => markOf(question, regions));
      assert.deepEqual(marks, [ifDown, ifDown, ifPending]);
    });
});

describe('a flag with one value', () => {
  const codeOf = (flags: string) =>
    withDesk(cluster(calm), (desk) => ask(desk, `survive PATH ${flags}`, '.')).code;
  for (const flags of [
    '--require zone --require host',
    '--qps 1k --qps 2k',
    '--fail-on failed --fail-on never',
  ])
    it(`refuses ${flags}`, () => assert.equal(codeOf(flags), 2));
  it('may be repeated with the same value', () => assert.equal(codeOf('--require host --require host'), 0));
});

describe('a key of the plan file in the wrong place', () => {
  for (const plan of [
    'tidbCpu: 80 %',
    'workload:\n  tidbCpu: 80 %',
    'objectives:\n  observed:\n    tidbCpu: 80 %',
    'qps: 900k',
  ])
    it(`keeps the gates from passing: ${JSON.stringify(plan)}`, () =>
      withDesk(cluster(`name: shop\n${plan}\n`), (desk) => {
        for (const question of [stop, gate]) assert.equal(ask(desk, question, '.').code, 1, question);
      }));
});

describe('the load of --qps', () => {
  // No three TiDB serve 5 million queries a second.
  for (const question of [gate, simulation, stop, 'overview PATH --fail-on warning'])
    it(`counts in ${question}`, () => {
      const files = cluster(
        'workload:\n  qps: 100\n  data: 100 GB\nhardware:\n  default: { cpu: 16, memory: 64 GiB }\n',
      );
      assert.equal(withDesk(files, (desk) => ask(desk, `${question} --qps 5000k`, '.')).code, 1);
    });
});

describe('a shortage that only the expected amount shows', () => {
  // Two TiDB need 3 × 40 % ÷ 2 = 60 % on the day of the figures, and twice that a year later.
  const files = cluster('asOf: 2025-01-01\nworkload:\n  qpsGrowth: 100 %/year\nobserved:\n  tidbCpu: 40 %\n');
  for (const question of [gate, simulation, stop])
    for (const flags of ['', ' --today 2026-01-01'])
      it(`only warns in ${question}${flags}`, () => {
        const { headline, code } = withDesk(files, (desk) => ask(desk, question + flags, '.'));
        assert.match(headline ?? '', /^▲ Measure again/);
        assert.equal(code, 0);
      });
});

describe('the nodes of a scale-out file', () => {
  const files = {
    'topology.yaml': topology.replace(/ {2}- host: 10\.0\.[23]\.2\n.*\n/g, ''),
    'scale-out.yaml': 'tidb_servers:\n  - host: 10.0.2.2\n    config: { labels: { zone: z2 } }\n',
  };
  for (const operands of [['.'], ['scale-out.yaml'], ['topology.yaml', 'scale-out.yaml']])
    it(`carry no load in the maintenance of ${operands}`, () =>
      withDesk(files, (desk) => {
        assert.equal(ask(desk, 'maintenance PATH --stop 10.0.1.2', ...operands).mark, '✕');
        assert.match(ask(desk, 'survive PATH', ...operands).out, /scale-out in scale-out\.yaml/);
      }));
});

describe('a Kubernetes object beside a manifest', () => {
  const object = (kind: string, spec: string, namespace = 'db') =>
    `apiVersion: example.com/v1\nkind: ${kind}\nmetadata: { name: extra, namespace: ${namespace} }\nspec:\n  ${spec}\n`;
  const selector = (instance: string) =>
    `selector: { matchLabels: { app.kubernetes.io/instance: ${instance} } }`;
  const manifest = [
    'apiVersion: pingcap.com/v1alpha1\nkind: TidbCluster\nmetadata: { name: shop, namespace: db }\nspec:\n  version: v8.5.1',
    ...['pd', 'tikv'].map(
      (role) =>
        `  ${role}: { baseImage: pingcap/${role}, replicas: 3, requests: { storage: 100Gi }, config: {} }`,
    ),
    '  tidb: { baseImage: pingcap/tidb, replicas: 2, config: {} }\n',
  ].join('\n');
  const rows: readonly (readonly [text: string, isNamedInSurvive: boolean, isNamedInMaintenance: boolean])[] =
    [
      [object('PodChaos', selector('shop')), true, true],
      [object('VerticalPodAutoscaler', 'targetRef: { kind: StatefulSet, name: shop-tikv }'), true, true],
      [object('PodChaos', 'selector: {}'), true, true],
      [object('PodChaos', selector('billing')), false, false],
      [object('PodChaos', selector('shop'), 'web'), false, false],
      [object('PodDisruptionBudget', selector('billing')), false, false],
      [object('PodDisruptionBudget', selector('shop'), 'web'), false, false],
      [object('ServiceMonitor', selector('shop')), false, false],
    ];
  for (const [line, isNamed] of [
    ['kin', true],
    ['kind: DMCluster', false],
  ] as const)
    it(`a broken manifest that ends in “${line}” is named: ${isNamed}`, () => {
      const broken = `apiVersion: pingcap.com/v1alpha1\nspec: [\n${line}\n`;
      const { out } = withDesk({ 'tc.yaml': manifest, 'extra.yaml': broken }, (desk) =>
        ask(desk, 'survive PATH', 'tc.yaml'),
      );
      assert.equal(/extra\.yaml/.test(out), isNamed, out);
    });
  for (const [text, ...wanted] of rows)
    it(`${text.replace(/\s+/g, ' ').slice(27)}is named: ${wanted}`, () => {
      const layouts = [{ 'tc.yaml': manifest, 'extra.yaml': text }, { 'tc.yaml': `${manifest}---\n${text}` }];
      for (const files of layouts)
        withDesk(files, (desk) => {
          const named = ['survive PATH', 'maintenance PATH'].map((one) =>
            /“extra”/.test(ask(desk, one, 'tc.yaml').out),
          );
          assert.deepEqual(named, wanted);
        });
    });
});
