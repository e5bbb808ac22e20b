import assert from 'node:assert/strict';
import { stringify } from 'yaml';
import { outageNow } from '#core/answers/judge/outage-now';
import { wholeCluster } from '#core/commands/compare/files-to-write';
import { change, check, simulate, survive, why } from '#core/index';
import { describeCluster } from '#core/model/description/describe';
import type { InputFile } from '#core/workspace/files';
import { proposalBetween, proposalOf, reopened } from '#core/workspace/proposal/proposal';
import { openWorkspace } from '#core/workspace/workspace';

const zoneKey = 'topology.kubernetes.io/zone';
const manifest = (stores = 3, levels = 'zone, host') => ({
  path: 'db.yaml',
  text: `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: db, namespace: shop }
spec:
  version: v8.5.2
  topologySpreadConstraints: [{ topologyKey: ${zoneKey} }]
  pd: { replicas: 3, requests: { storage: 20Gi }, config: { replication: { location-labels: [${levels}] } } }
  tikv: { replicas: ${stores}, requests: { cpu: 6, storage: 500Gi }, config: {} }
`,
});

/** A Node's name begins with its zone. */
const names = ['a1', 'a2', 'b1', 'b2', 'c1', 'c2'];
const nodeTable = (lost = '') => ({
  path: 'nodes.txt',
  text: `NAME  STATUS  ROLES  AGE  VERSION  LABELS\n${names.map((name) => `${name}  ${lost.includes(name) ? 'NotReady' : 'Ready'}  <none>  1d  v1  kubernetes.io/hostname=${name},${zoneKey}=${name[0]}\n`).join('')}`,
});
const listOf = (items: readonly object[]) => ({ apiVersion: 'v1', items, kind: 'List' });
const nodeList = listOf(
  names.map((name) => ({
    kind: 'Node',
    metadata: {
      name,
      labels: { 'kubernetes.io/hostname': name, [zoneKey]: name[0], 'topology.kubernetes.io/region': 'r' },
    },
    spec: name === 'a1' ? { unschedulable: true, taints: [{ key: 'k', effect: 'NoSchedule' }] } : {},
    status: { allocatable: { cpu: '7500m', memory: '1024Ki' } },
  })),
);
const nodes = { path: 'nodes.json', text: JSON.stringify(nodeList) };

/** Lists Pods on these Nodes. A `!` marks one that is down. */
const pods = (places: string, nameOf = (at: number) => `db-tikv-${at}`) => ({
  path: 'pods.txt',
  text: `NAME  READY  STATUS  RESTARTS  AGE  IP  NODE\n${places
    .split(' ')
    .map(
      (node, at) =>
        `${nameOf(at)}  1/1  ${node.endsWith('!') ? 'Terminating' : 'Running'}  0  1d  10.0.0.1  ${node.slice(0, 2)}\n`,
    )
    .join('')}`,
});

function opened(...files: InputFile[]) {
  const workspace = openWorkspace(files);
  const [cluster] = workspace.clusters;
  assert.ok(cluster);
  return { workspace, cluster, plan: workspace.plans.get(cluster) };
}

const storesOf = ({ cluster }: Pick<ReturnType<typeof opened>, 'cluster'>) =>
  describeCluster(cluster).nodes.filter(({ role }) => role === 'tikv');
const zonesOf = (one: Parameters<typeof storesOf>[0]) =>
  storesOf(one)
    .map(({ domains }) => domains.get('zone') ?? domains.get('az'))
    .join('');

describe('the Nodes and Pods of kubectl', () => {
  const full = ['cordoned', 7.5, 1024 ** 2, 1];
  for (const [file, expected] of [
    [nodes, full],
    [{ path: 'nodes.yaml', text: stringify(nodeList, { indentSeq: false }) }, full],
    [{ path: 'state/nodes.yaml', text: stringify(nodeList), state: true, companion: true }, full],
    [nodeTable('a1'), ['not-ready', undefined, undefined, undefined]],
    [{ path: 'bare.txt', text: 'NAME  STATUS  ROLES  AGE  VERSION\na1  Ready  <none>  1d  v1\n' }, undefined],
  ] as const)
    it(`reads what ${file.path} shows of a Node`, () => {
      const node = opened(manifest(), file).cluster.kubernetes?.nodes?.[0];
      assert.deepEqual(node && [node.closed, node.cpuCores, node.memoryBytes, node.taints?.length], expected);
    });

  // The labels are those of getNodeLabels in TiDB Operator's pkg/manager/member/node.go.
  const plan = {
    path: 'db.plan.yaml',
    text: 'sites: [x, y, z]\nhosts: { db-tikv-0: { labels: { zone: x, rack: r1 } } }\n',
  };
  for (const [levels, labels] of [
    ['region, zone, host', 'r c c1'],
    ['zone, rack', 'c'],
    ['az, hostname', ''],
    ['', ''],
  ])
    it(`outranks the plan file, and sends "${labels}" for the levels [${levels}]`, () => {
      const one = opened(manifest(3, levels), plan, nodes, pods('c1 b1 b1'));
      const [first, second, third] = storesOf(one);
      assert.equal(zonesOf(one), 'cbb');
      assert.equal(first?.labels.map(({ value }) => value).join(' '), labels);
      assert.equal(second?.machine, third?.machine);
    });

  it('takes the region from the Nodes alone, and assumes no level that they lack', () => {
    const [first] = storesOf(opened(manifest(3, 'region, zone, rack'), nodes));
    assert.deepEqual(
      first?.labels.map(({ value }) => value),
      ['r', 'a'],
    );
  });

  it('matches the random names of Operator v2 with the same stores in a dump', () => {
    const text = ['PD', 'TiKV']
      .map(
        (kind) =>
          `apiVersion: core.pingcap.com/v1alpha1\nkind: ${kind}Group\nmetadata: { name: db }\nspec: { cluster: { name: db }, replicas: 3, template: { spec: { version: v8.5.2 } } }\n`,
      )
      .join('---\n');
    const nameOf = (at: number) => `db-tikv-x7k2p${at}`;
    const stores = [2, 0, 1].map((at) => ({
      store: {
        id: at + 1,
        address: `${nameOf(at)}.db-tikv-peer.shop:20160`,
        state_name: at === 2 ? 'Down' : 'Up',
      },
    }));
    const dump = {
      path: 'state/store.json',
      text: JSON.stringify({ count: 3, stores }),
      state: true,
    } as const;
    const one = opened({ path: 'db.yaml', text }, nodes, pods('c1 a1 b1!', nameOf), dump);
    assert.equal(zonesOf(one), 'cab');
    assert.deepEqual(
      storesOf(one).map(({ isDown }) => isDown),
      [false, false, true],
    );
  });

  for (const [name, files, basis] of [
    ['one zone is down', [pods('c1 b1 a1! a2! b2 c2'), nodes], undefined],
    ['stores in two zones are down', [pods('c1! b1 a1 a2! b2 c2'), nodes], 'expected'],
    ['Nodes in two zones are not ready', [pods('c1 b1 a1 a2 b2 c2'), nodeTable('a1 b1')], 'expected'],
    ['the guess puts them in two zones', [pods('c1 b1 a1! a2! b2 c2')], 'possible'],
    ['the guess puts them in one zone', [pods('c1! b1 a1 a2! b2 c2')], 'possible'],
    ['they share a Node', [pods('a1! a1! b1 b1 c1 c1')], undefined],
  ] as const)
    it(`finds ${basis ?? 'no'} loss of quorums if ${name}`, () => {
      assert.equal(outageNow(describeCluster(opened(manifest(6), ...files).cluster))?.basis, basis);
    });

  // The two may share a zone. Three of six stores cannot, and hold a majority of (3 × 3 + 1) / 20 of the Regions.
  for (const places of ['c1 b1 a1! a2! b2 c2', 'c1! b1 a1 a2! b2 c2'])
    it(`says only what holds in any zones of ${places}`, () => {
      const files = [manifest(6), { ...plan, text: 'sites: [a, b, c]' }, pods(places)];
      const answer = survive(files, { require: 'zone' });
      assert.ok(answer.ok);
      const { outcome, safety } = answer.result;
      assert.match(outcome.headline, /^2 TiKV are down.*one more.* 50.% of the data/);
      assert.deepEqual([outcome.status, safety?.answer, safety?.unsafe], ['failed', 'unsafe', []]);
      assert.match(safety?.sentence ?? '', /there is a zone/);
      const marks = [
        why(files, { fail: 'zone=b' }),
        simulate(files, { fail: 'zone=b' }),
        why(files, { fail: 'db-tikv-1' }),
      ];
      assert.deepEqual(
        marks.map((one) => one.ok && one.result.outcome.status),
        ['unknown', 'unknown', 'failed'],
      );
    });

  for (const [objective, status] of [
    ['', 'warning'],
    ['objectives: { survive: zone }', 'failed'],
  ])
    it(`marks a scale-in to 2, 1 and 0 stores as ${status} with "${objective}"`, () => {
      const goal = { ...plan, text: `observed: { storeUsed: 1 GiB }\n${objective}` };
      const members = { ...pods('a1 b1 c1', (at) => `db-pd-${at}`), path: 'pd.txt' };
      const lists = [nodeTable(), pods('c1 c2 a1 b1'), members];
      const answer = change([manifest(4), goal, ...lists], [manifest(3), goal]);
      assert.equal(answer.ok && answer.result.outcome.status, status);
      assert.match(JSON.stringify(answer), /If zone c fails/);
    });

  for (const [from, to, step] of [
    ['spec:', 'spec:\n  schedulerName: volcano', /schedulerName: volcano/],
    ['shop', 'shop, labels: { app.kubernetes.io/instance: helm }', /select the TiKV Pods/],
  ] as const)
    it(`names ${step.source} in the step for a spread that proves nothing`, () => {
      const answer = survive([{ path: 'db.yaml', text: manifest().text.replace(from, to) }]);
      assert.match(JSON.stringify(answer.ok && answer.result.next), step);
    });

  it('keeps the Pods in place in another version, and lets the pools grow for an edit', () => {
    const lists = [nodes, pods('c1 b1 a2')];
    const today = opened(manifest(), ...lists);
    assert.match(zonesOf(proposalBetween(today, opened(manifest(4)))), /^cba.$/);
    const grown = reopened(proposalOf(today.workspace, today.cluster), [manifest(12), ...lists], []);
    assert.ok(grown);
    assert.match(zonesOf(grown), /^cba[abc]{9}$/);
    assert.equal(grown.notes.length, 1);
    assert.match(zonesOf(opened(...wholeCluster(today, grown, 'en').files)), /^cba[abc]{9}$/);
  });

  for (const list of [nodes, nodeTable('a1')])
    it(`gives a written folder the locations and the Nodes of ${list.path}`, () => {
      const today = opened(manifest(), list, pods('c1 b1 b2'));
      const copy = opened(...wholeCluster(undefined, today, 'en').files);
      assert.equal(zonesOf(copy), 'cbb');
      assert.deepEqual(copy.cluster.kubernetes?.nodes, today.cluster.kubernetes?.nodes);
    });

  it('reuses the lists after a keystroke', () => {
    const { workspace, cluster } = opened(manifest(), nodes, pods('c1 b1 a2'));
    const [next] = openWorkspace([manifest(4), { ...nodes }, pods('c1 b1 a2')], {}, workspace).clusters;
    assert.equal(next?.kubernetes?.nodes, cluster.kubernetes?.nodes);
    assert.equal(next?.kubernetes?.nodeOfPod, cluster.kubernetes?.nodeOfPod);
  });

  const podList = listOf([
    {
      kind: 'Pod',
      metadata: { name: 'db-tikv-0' },
      spec: { nodeName: 'a1', containers: [{ env: [{ name: 'X', value: 'hunter2' }] }] },
      status: { phase: 'Failed' },
    },
  ]);
  for (const [path, text] of [
    ['pods.json', JSON.stringify(podList)],
    ['pods.yaml', stringify(podList)],
  ] as const)
    it(`refuses a truncated ${path}, and never quotes the environment`, () => {
      const cut = { path, text: text.slice(0, text.indexOf('hunter2') + 8) };
      const answers = [
        survive([manifest(), cut]),
        check([manifest(), cut]),
        check([manifest(), { path, text }]),
      ];
      assert.equal(answers[0]?.ok, false);
      for (const answer of answers) assert.ok(JSON.stringify(answer).includes(path));
      assert.doesNotMatch(JSON.stringify(answers), /hunter2/);
    });

  for (const [name, list, expected] of [
    ['two of three TiKV in a zone', pods('a1 a2 b1'), /replicas\/too-few-domains/],
    ['two of three TiKV on a Node', pods('a1 a1 b1'), /k8s\/one-node/],
    ['two of three PD in a zone', pods('a1 a2 b1', (at) => `db-pd-${at}`), /2 of 3 PD run in the zone a/],
    ['a Node that is not listed', pods('a1 b1 d1'), /d1, which the list of Nodes lacks/],
  ] as const)
    it(`reports ${name}`, () => assert.match(JSON.stringify(check([manifest(), nodes, list])), expected));
});
