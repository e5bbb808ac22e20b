import assert from 'node:assert/strict';
import fc from 'fast-check';
import { sum } from '#core/base/collections/sum';
import { check, simulate, size, survive } from '#core/index';
import type { InputFile } from '#core/workspace/files';
import { runs } from '../../../tools/mocha/runs';

const zoneKey = 'topology.kubernetes.io/zone';
const oldZoneKey = 'failure-domain.beta.kubernetes.io/zone';
const regionKey = 'topology.kubernetes.io/region';
const hostKey = 'kubernetes.io/hostname';

type Labels = Record<string, string | undefined>;

interface Setup {
  /** PD's location labels. */
  readonly levels?: string;
  readonly stores?: number;
  readonly replicas?: number;
  /** The key by which all Pods are spread, besides the host name. */
  readonly spread?: string | false;
  /** True if PD and TiDB keep their spread over the zones, and only TiKV is free. */
  readonly freeStores?: boolean;
  /** A Node's name begins with its zone. Those in zone `x` are outside the pool. */
  readonly nodes?: string;
  readonly labels?: (node: string) => Labels;
  /** The Nodes of the TiKV Pods. PD and TiDB then run on the third Node of each zone. */
  readonly pods?: string;
  readonly isV2?: boolean;
}

const nine = 'a1 a2 a3 b1 b2 b3 c1 c2 c3';

function manifestOf({
  levels = 'zone host',
  stores = 6,
  replicas = 3,
  spread = zoneKey,
  freeStores,
  isV2,
}: Setup): string {
  const keysOf = (role: string) =>
    spread && !(freeStores && role === 'tikv') ? [spread, hostKey] : [hostKey];
  const counts = Object.entries({ pd: 3, tikv: stores, tidb: 2 });
  const config = `[replication]\nmax-replicas = ${replicas}\nlocation-labels = ${JSON.stringify(levels.split(' ').filter(Boolean))}`;
  const configOf = (role: string, indent: number) =>
    role === 'pd' ? `|${`\n${config}`.replaceAll('\n', `\n${' '.repeat(indent)}`)}` : '""';
  if (!isV2)
    return `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: db }
spec:
  version: v8.5.2
  nodeSelector: { pool: db }
${counts
  .map(
    ([role, count]) => `  ${role}:
    replicas: ${count}
    requests: { storage: 500Gi }
    topologySpreadConstraints: ${JSON.stringify(keysOf(role).map((topologyKey) => ({ topologyKey })))}
    config: ${configOf(role, 6)}
`,
  )
  .join('')}`;
  const kinds: Labels = { pd: 'PD', tikv: 'TiKV', tidb: 'TiDB' };
  const groups = counts.map(([role, count]) => {
    const labelSelector = { matchLabels: { 'pingcap.com/component': role } };
    const terms = keysOf(role).map((topologyKey) => ({
      topologyKey,
      maxSkew: 1,
      whenUnsatisfiable: 'DoNotSchedule',
      labelSelector,
    }));
    return `apiVersion: core.pingcap.com/v1alpha1
kind: ${kinds[role]}Group
metadata: { name: db }
spec:
  cluster: { name: db }
  replicas: ${count}
  template:
    spec:
      version: v8.5.2
      volumes: [{ name: data, mounts: [{ type: data }], storage: 500Gi }]
      overlay: { pod: { spec: { nodeSelector: { pool: db }, topologySpreadConstraints: ${JSON.stringify(terms)} } } }
      config: ${configOf(role, 8)}
`;
  });
  return [
    'apiVersion: core.pingcap.com/v1alpha1\nkind: Cluster\nmetadata: { name: db }\nspec: {}\n',
    ...groups,
  ].join('---\n');
}

function filesOf(setup: Setup): InputFile[] {
  const { nodes = nine, labels, pods, isV2 } = setup;
  const items = nodes.split(' ').map((name) => ({
    kind: 'Node',
    metadata: {
      name,
      labels: {
        [hostKey]: name,
        [zoneKey]: name[0],
        pool: name[0] === 'x' ? 'web' : 'db',
        ...labels?.(name),
      },
    },
  }));
  const rows = Object.entries({ tikv: pods ?? '', pd: 'a3 b3 c3', tidb: 'a3 b3' }).flatMap(([role, places]) =>
    places
      .split(' ')
      .map((node, at) => `db-${role}-${isV2 ? 'abcde' : ''}${at}  1/1  Running  0  1d  10.0.0.1  ${node}\n`),
  );
  return [
    { path: 'db.yaml', text: manifestOf(setup) },
    { path: 'nodes.json', text: JSON.stringify({ apiVersion: 'v1', items, kind: 'List' }) },
    ...(pods
      ? [{ path: 'pods.txt', text: `NAME  READY  STATUS  RESTARTS  AGE  IP  NODE\n${rows.join('')}` }]
      : []),
  ];
}

function answerOf(files: readonly InputFile[], level: string) {
  const answer = survive(files, { require: level });
  return answer.ok ? answer.result.safety?.answer : 'refused';
}

function findingsOf(files: readonly InputFile[]) {
  const checked = check(files);
  assert.ok(checked.ok);
  return checked.result.files.flatMap(({ findings }) => findings);
}

/** Returns the files after the fix of the finding. */
function fixedBy(files: readonly InputFile[]): InputFile[] {
  const title =
    findingsOf(files).find(({ code }) => code === 'labels/hidden-places')?.fixes?.[0]?.title ?? '';
  return files.map((file) => ({
    ...file,
    text: file.text.replace('["zone"', `["${title.split(' ').at(-1)}"`),
  }));
}

function quorumsOf({ outcome }: { outcome: { conditions: readonly { what: string; status: string }[] } }) {
  return outcome.conditions.find(({ what }) => what === 'quorums')?.status;
}

const even = 'a1 a2 b1 b2 c1 c2';
const internal = () => ({ zone: 'internal' });
const onlyOld = (node: string) => ({ [zoneKey]: undefined, [oldZoneKey]: node[0] });
const mirror = (node: string) => ({ zone: `z-${node[0]}` });
const onOneNode = (node: string) => (node === 'a1' ? { zone: 'internal' } : {});
const regions = (node: string) => ({ [regionKey]: `r-${node[0]}` });
const crossing = (node: string) => ({ [regionKey]: 'r', region: `tier-${node[1]}` });

/** Each row has what `--require` answers for a level, and whether `check` says that PD is not told the real places. */
// biome-ignore format: a table
const ownLabels: readonly (readonly [string, Setup, string, string, boolean])[] = [
  ['only standard labels', {}, 'zone', 'safe', false],
  ['zone=internal', { labels: internal }, 'zone', 'unsafe', true],
  ['zone=internal, Operator 2', { labels: internal, isV2: true }, 'zone', 'unsafe', true],
  ['zone=internal, with Pods', { labels: internal, pods: even }, 'zone', 'unsafe', true],
  ['zone=internal, one store in each zone', { labels: internal, stores: 3 }, 'zone', 'safe', true],
  ['zone=internal, one store in each zone, with Pods', { labels: internal, stores: 3, pods: 'a1 b1 c1' }, 'zone', 'safe', true],
  ['zone=internal, and the full key as the level', { labels: internal, levels: `${zoneKey} host` }, 'zone', 'safe', false],
  ['an empty label zone', { labels: () => ({ zone: '' }) }, 'zone', 'unsafe', true],
  ['zone=internal on one Node', { labels: onOneNode }, 'zone', 'unknown', true],
  ['zone=internal on one Node, one store in each zone', { labels: onOneNode, stores: 3 }, 'zone', 'safe', true],
  ['zone=internal on one Node with a store', { labels: onOneNode, pods: even }, 'zone', 'unsafe', true],
  ['zone=internal on one Node without a store', { labels: onOneNode, pods: 'a2 a3 b1 b2 c1 c2' }, 'zone', 'safe', true],
  ['zone=internal in two zones', { labels: (node) => (node < 'c' ? internal() : {}) }, 'zone', 'unsafe', true],
  ['zone=internal in one whole zone', { labels: (node) => (node < 'b' ? internal() : {}) }, 'zone', 'safe', false],
  ['zone=internal outside the pool', { nodes: `${nine} x1`, labels: (node) => (node === 'x1' ? { zone: 'internal', [zoneKey]: 'a' } : {}) }, 'zone', 'safe', false],
  ['other names for the real zones', { labels: mirror }, 'zone', 'safe', false],
  ['other names for the real zones, with Pods', { labels: mirror, pods: even }, 'zone', 'safe', false],
  ['no zones but those of an own label', { labels: (node) => ({ [zoneKey]: undefined, zone: node[0] }), spread: 'zone' }, 'zone', 'safe', false],
  ['a level az that mirrors the zones', { labels: (node) => ({ az: node[0] }), levels: 'az host' }, 'zone', 'safe', false],
  ['a level dc with one value', { labels: () => ({ dc: 'one' }), levels: 'dc host' }, 'zone', 'unsafe', false],
  ['a level dc with one value, with Pods', { labels: () => ({ dc: 'one' }), levels: 'dc host', pods: even }, 'zone', 'unsafe', false],
  ['the deprecated label, Operator 1', { labels: onlyOld, spread: oldZoneKey }, 'zone', 'safe', false],
  ['the deprecated label, Operator 2', { labels: onlyOld, spread: oldZoneKey, isV2: true }, 'zone', 'unsafe', true],
  ['the deprecated label, Operator 2, with Pods', { labels: onlyOld, spread: oldZoneKey, isV2: true, pods: even }, 'zone', 'unsafe', true],
  ['three regions', { labels: regions, levels: 'region host' }, 'region', 'safe', false],
  ['region=eu in three regions', { labels: (node) => ({ ...regions(node), region: 'eu' }), levels: 'region host' }, 'region', 'unsafe', true],
  ['region=eu above the real zones', { labels: (node) => ({ ...regions(node), region: 'eu' }), levels: 'region zone host' }, 'region', 'safe', true],
  ['a label region that splits the zones', { labels: crossing, levels: 'region zone host' }, 'zone', 'unknown', true],
  ['a label region that splits the zones, with Pods', { labels: crossing, levels: 'region zone host', pods: 'a1 a2 a3 b1 b2 c1' }, 'zone', 'unsafe', true],
  ['host=linux, one store on each Node', { labels: () => ({ host: 'linux' }) }, 'host', 'safe', true],
  ['host=linux, one store on each Node, with Pods', { labels: () => ({ host: 'linux' }), pods: even }, 'host', 'safe', true],
  ['host=linux as the only level', { labels: () => ({ host: 'linux' }), levels: 'host', stores: 3 }, 'host', 'safe', true],
  ['host=linux, two stores on a Node', { labels: () => ({ host: 'linux' }), levels: 'host', pods: 'a1 a1 b1 b2 c1 c2' }, 'host', 'unsafe', true],
  ['two stores on a Node', { levels: 'host', pods: 'a1 a1 b1 b2 c1 c2' }, 'host', 'safe', true],
  ['a level that the Operator does not translate', { levels: 'hostname', pods: 'a1 a1 b1 b2 c1 c2' }, 'host', 'unsafe', true],
];

/** Each row has what `--require zone` answers. `unsafe` means that every allowed placement fails. */
// biome-ignore format: a table
const listedZones: readonly (readonly [string, Setup, string])[] = [
  ['6 free stores, PD knows hosts', { levels: 'host', spread: false }, 'unsafe'],
  ['6 free stores, no levels', { levels: '', spread: false }, 'unsafe'],
  ['6 free stores, Operator 2', { levels: 'host', spread: false, isV2: true }, 'unsafe'],
  ['6 spread stores, PD knows hosts', { levels: 'host' }, 'unsafe'],
  ['6 free stores, PD knows zones', { freeStores: true }, 'unknown'],
  ['6 free stores in two zones, PD knows zones', { spread: false, nodes: 'a1 a2 a3 a4 b1 b2 b3 b4' }, 'unsafe'],
  ['4 free stores in three zones', { levels: 'host', freeStores: true, stores: 4 }, 'unsafe'],
  ['4 free stores in four zones', { levels: 'host', freeStores: true, stores: 4, nodes: `${nine} d1 d2` }, 'unknown'],
  ['3 free stores', { levels: 'host', freeStores: true, stores: 3 }, 'unknown'],
  ['3 free stores, no levels, Operator 2', { levels: '', freeStores: true, stores: 3, isV2: true }, 'unknown'],
  ['3 spread stores, PD knows hosts', { levels: 'host', stores: 3 }, 'safe'],
  ['3 spread stores, no levels', { levels: '', stores: 3 }, 'safe'],
  ['3 stores on one Node in each zone', { levels: 'host', spread: false, stores: 3, nodes: 'a1 b1 c1' }, 'safe'],
  ['6 spread stores with 5 replicas', { levels: 'host', replicas: 5 }, 'safe'],
  ['6 free stores with 5 replicas', { levels: 'host', replicas: 5, freeStores: true }, 'unknown'],
  ['7 spread stores with 5 replicas', { levels: 'host', replicas: 5, stores: 7 }, 'unsafe'],
  ['3 free stores, and some Nodes without a zone', { levels: 'host', spread: false, stores: 3, labels: (node) => (node < 'c' ? {} : { [zoneKey]: undefined }) }, 'unknown'],
  ['one zone', { levels: 'host', spread: false, stores: 3, nodes: 'a1 a2 a3 a4' }, 'unsafe'],
];

describe('the labels that stores take from listed Nodes', () => {
  for (const [name, setup, level, expected, isBlamed] of ownLabels)
    it(`${name}: the loss of a ${level} is ${expected}`, () => {
      const files = filesOf(setup);
      const isReported = findingsOf(files).some(({ code }) => code === 'labels/hidden-places');
      assert.deepEqual([answerOf(files, level), isReported], [expected, isBlamed]);
    });

  for (const setup of [
    { labels: internal },
    { labels: onOneNode },
    { labels: onlyOld, spread: oldZoneKey, isV2: true },
  ])
    it(`the fix gives a ✓ (${setup.labels.name})`, () => {
      const files = filesOf(setup);
      const fixed = fixedBy(files);
      assert.equal(answerOf(fixed, 'zone'), 'safe');
    });

  it('takes both names of a zone that PD knows under another name', () => {
    for (const setup of [{}, { pods: even }])
      for (const fail of ['zone=z-a', 'zone=a']) {
        const answer = simulate(filesOf({ labels: mirror, ...setup }), { fail });
        assert.equal(answer.ok && quorumsOf(answer.result), 'ok');
      }
  });

  it('counts the stores of the real zones in a note', () => {
    for (const labels of [mirror, internal]) {
      const note = findingsOf(filesOf({ labels, stores: 7 })).find(({ code }) => code === 'k8s/uneven-zones');
      assert.match(note?.message ?? '', /a: 3, b: 2, c: 2/);
    }
  });

  for (const [places, expected] of [
    ['a1 b1 c1', 'safe'],
    ['a1 a2 c1', 'unsafe'],
  ] as const)
    it(`finds the zones of stores on ${places} by the hosts that PD shows`, () => {
      const stores = places.split(' ').map((value, at) => ({
        store: {
          id: at + 1,
          address: `db-tikv-${at}.db-tikv-peer.default.svc:20160`,
          state_name: 'Up',
          labels: [{ key: 'host', value }],
        },
        status: {},
      }));
      const dump = {
        path: 'state/store.json',
        text: JSON.stringify({ count: 3, stores }),
        state: true as const,
      };
      assert.equal(
        answerOf([...filesOf({ levels: 'host', stores: 3, freeStores: true }), dump], 'zone'),
        expected,
      );
    });

  it('names the real zones, with and without a list of Pods', () => {
    for (const setup of [{}, { pods: even }]) {
      const answer = survive(filesOf({ labels: internal, ...setup }), { require: 'zone' });
      assert.deepEqual(answer.ok && answer.result.safety?.unsafe, ['zone=a', 'zone=b', 'zone=c']);
    }
  });
});

describe('the zones of listed Nodes', () => {
  const statusOf = { safe: 'ok', unsafe: 'failed', unknown: 'unknown' } as Labels;
  const plan = { path: 'db.plan.yaml', text: 'objectives: { survive: zone }\n' };
  for (const [name, setup, expected] of listedZones)
    it(`${name}: the loss of a zone is ${expected} in each command`, () => {
      const files = filesOf(setup);
      const quorums = [simulate(files, { fail: 'zone=a' }), size([...files, plan])].map(
        (answer) => answer.ok && quorumsOf(answer.result),
      );
      assert.deepEqual(
        [answerOf(files, 'zone'), ...quorums],
        [expected, statusOf[expected], statusOf[expected]],
      );
    });

  it('agrees with counting every placement, if PD does not see the zones', () => {
    const sizes = fc.array(fc.integer({ min: 1, max: 3 }), { minLength: 3, maxLength: 5 });
    const blind = fc.constantFrom<Setup>({ levels: 'host' }, { levels: '' }, { labels: internal });
    fc.assert(
      fc.property(
        sizes,
        fc.integer({ min: 0, max: 2 }),
        fc.constantFrom(3, 5),
        blind,
        (counts, more, replicas, setup) => {
          const nodes = counts.flatMap((count, at) =>
            [1, 2, 3].slice(0, count).map((one) => `${'abcde'[at]}${one}`),
          );
          const stores = replicas + more;
          fc.pre(stores <= nodes.length);
          // Each store has a Node of its own, so the fullest zone has between `least` and `most` of them.
          const least =
            [1, 2, 3].find((limit) => sum(counts.map((count) => Math.min(count, limit))) >= stores) ?? 3;
          const most = Math.min(stores, Math.max(...counts));
          const expected = 2 * least > replicas ? 'unsafe' : 2 * most > replicas ? 'unknown' : 'safe';
          const files = filesOf({ ...setup, stores, replicas, freeStores: true, nodes: nodes.join(' ') });
          assert.equal(answerOf(files, 'zone'), expected);
        },
      ),
      runs(300, 6),
    );
  });

  it('has the zones as a level under a scheduler that is not known', () => {
    const files = filesOf({ levels: 'host', stores: 3 }).map((file) => ({
      ...file,
      text: file.text.replace('  nodeSelector:', '  schedulerName: other\n  nodeSelector:'),
    }));
    assert.equal(answerOf(files, 'zone'), 'unknown');
  });

  for (const [name, setup] of [
    ['in one zone', { nodes: 'a1 a2 a3 a4 a5 a6' }],
    ['without zones', { labels: () => ({ [zoneKey]: undefined }) }],
    ['in one zone, with others outside the pool', { nodes: 'a1 a2 a3 a4 a5 a6 x1' }],
  ] as const)
    it(`Nodes ${name} keep the ✓`, () => {
      const answer = survive(filesOf({ levels: 'host', spread: false, ...setup }));
      assert.equal(answer.ok && answer.result.outcome.status, 'ok');
    });
});
