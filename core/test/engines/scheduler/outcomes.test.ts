import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { boundsOf } from '#core/engines/scheduler/bounds';
import { nodeFilter } from '#core/engines/scheduler/filters';
import {
  hostnameKey,
  type KubernetesNode,
  type KubernetesNodeGroup,
  type Pod,
} from '#core/engines/scheduler/model';
import type { PodBatch } from '#core/engines/scheduler/outcome';
import { groupNodes, outcomesOf } from '#core/engines/scheduler/outcomes';
import { runs } from '../../../../tools/mocha/runs';

const zoneOf = ({ labels }: KubernetesNode) => labels.get('zone') ?? '';

/** Each letter is a Node with four cores in that zone. A capital letter is a tainted Node. */
const nodesIn = (zones: string): KubernetesNode[] =>
  [...zones].map((zone, at) => ({
    name: `n${at}`,
    labels: new Map([
      ['zone', zone.toLowerCase()],
      [hostnameKey, `n${at}`],
    ]),
    cpuCores: 4,
    taints: zone < 'a' ? [{ key: 'gpu', value: '', effect: 'NoSchedule' }] : [],
  }));

const term = (topologyKey: string, app = 'kv', maxSkew = 1) => ({
  topologyKey,
  maxSkew,
  selector: [{ key: 'app', operator: 'In', values: [app] }],
  namespaces: undefined,
});

function workload(count: number, own: Partial<Pod>, app = 'kv'): PodBatch {
  const free = { allowedNodes: [[]], tolerations: [], affinity: [], antiAffinity: [], spread: [] };
  return {
    count,
    runsOn: [],
    pod: { namespace: '', labels: new Map([['app', app]]), cpuCores: 0, memoryBytes: 0, ...free, ...own },
  };
}

const solve = (nodes: readonly KubernetesNode[], workloads: readonly PodBatch[]) =>
  outcomesOf({ workloads, zoneOf, groups: groupNodes(nodes, { workloads, zoneOf }) });

describe('the outcome of scheduling Pods', () => {
  const [zone, host] = [term('zone'), term(hostnameKey)];
  const allowedNodes = [[{ key: 'zone', operator: 'In', values: ['a', 'b'] }]];
  const looseHost = term(hostnameKey, 'kv', 2);
  // The last three are the most Pods that stay Pending, that run in zone a, and that share a Node.
  const rows: readonly (readonly [string, string, number, Partial<Pod>, ...number[]])[] = [
    ['no constraint', 'abc', 3, {}, 0, 3, 3],
    ['a spread by zone', 'aabbcc', 6, { spread: [zone] }, 0, 2, 2],
    ['a skew of 2', 'abc', 3, { spread: [term('zone', 'kv', 2)] }, 0, 2, 2],
    ['a spread of other Pods', 'abc', 3, { spread: [term('zone', 'web')] }, 0, 3, 3],
    ['unequal zones', 'aaabbc', 6, { spread: [zone, host] }, 1, 2, 1],
    ['a tainted fourth zone', 'aabbccD', 6, { spread: [zone] }, 3, 1, 1],
    [
      'a tainted zone that does not count',
      'aabbccD',
      6,
      { spread: [{ ...zone, honorsTaints: true }] },
      0,
      2,
      2,
    ],
    ['a zone outside the node selector', 'abc', 4, { allowedNodes, spread: [zone] }, 0, 2, 2],
    [
      'such a zone that counts',
      'abc',
      4,
      { allowedNodes, spread: [{ ...zone, ignoresNodeAffinity: true }] },
      2,
      1,
      1,
    ],
    ['a skew of 2 over spare Nodes', 'aaaa', 3, { affinity: [zone], spread: [looseHost] }, 0, 3, 2],
    ['a skew of 2 over two Nodes', 'aa', 4, { spread: [looseHost] }, 0, 4, 3],
    ['too few domains', 'aabb', 4, { spread: [{ ...zone, minDomains: 3 }] }, 2, 1, 1],
    ['a label that no Node has', 'abc', 3, { spread: [term('rack')] }, 3, 0, 0],
    ['one Pod for each zone', 'aabbcc', 4, { antiAffinity: [zone] }, 1, 1, 1],
    ['all in one zone, each on its own Node', 'aaab', 3, { affinity: [zone], antiAffinity: [host] }, 2, 3, 1],
    ['half a Node each', 'ab', 5, { cpuCores: 2 }, 1, 2, 2],
    ['a volume in zone b', 'abc', 1, { volume: [{ key: 'zone', operator: 'In', values: ['b'] }] }, 0, 0, 1],
    ['many equal Nodes', 'abc'.repeat(300), 150, { spread: [zone, host] }, 0, 50, 1],
  ];
  for (const [name, zones, count, pod, ...expected] of rows)
    it(`is counted for ${name}`, () => {
      const [outcome] = solve(nodesIn(zones), [workload(count, pod)]).values();
      assert.ok(outcome?.isComplete);
      assert.deepEqual(
        [outcome.pending.most, outcome.zones.get('a')?.most ?? 0, outcome.mostOnNode],
        expected,
      );
    });

  for (const [name, pod, isComplete] of [
    ['a spread by zone and Node', { spread: [zone, host] }, true],
    ['a spread of other Pods', { spread: [term('zone', 'web')] }, true],
    ['one Pod for each zone', { antiAffinity: [zone] }, false],
  ] as const)
    it(`needs ${isComplete ? 'no' : 'a'} search for ${name}`, () => {
      const own = workload(6, pod);
      const problem = { workloads: [own], zoneOf };
      const groups = groupNodes(nodesIn('aabbcc'), problem);
      assert.equal(boundsOf({ ...problem, groups }, own, []).isComplete, isComplete);
    });

  it('is incomplete if the search reaches its limit @all', () => {
    const [outcome] = solve(nodesIn('abcdefghijkl'), [
      workload(30, { cpuCores: 1, spread: [term('zone', 'kv', 3)] }),
    ]).values();
    assert.equal(outcome?.isComplete, false);
  });

  it('covers every placement that is listed Node by Node', () => {
    const terms = (maxLength: number) =>
      fc.array(
        fc
          .tuple(fc.constantFrom('zone', hostnameKey), fc.constantFrom('pd', 'kv'), fc.constantFrom(1, 1, 2))
          .map((args) => term(...args)),
        { maxLength },
      );
    const pod = fc.record({
      cpuCores: fc.nat(3),
      spread: terms(2),
      antiAffinity: terms(1),
      affinity: fc.oneof(terms(0), terms(0), terms(1)),
    });
    const count = fc.integer({ min: 1, max: 3 });
    const zones = fc.constantFrom('abc', 'aabbc', 'aaaab', 'aabC', 'aaabbb', 'aaaaa', 'aAb');
    fc.assert(
      fc.property(zones, count, pod, count, pod, (letters, pds, pd, kvs, kv) => {
        const [nodes, workloads] = [nodesIn(letters), [workload(pds, pd, 'pd'), workload(kvs, kv)]];
        const placements = allPlacements(nodes, workloads);
        for (const [own, outcome] of solve(nodes, workloads)) {
          assert.ok(outcome?.isComplete);
          const counts = (has: (node: KubernetesNode) => boolean) =>
            placements.map(
              (groups) =>
                groups.flatMap(({ node, pods }) => pods.filter((one) => one === own.pod && has(node))).length,
            );
          const pending = counts(() => true).map((running) => own.count - running);
          assert.deepEqual(outcome.pending, { least: Math.min(...pending), most: Math.max(...pending) });
          for (const [name, { least, most }] of outcome.zones)
            assert.ok(
              counts((node) => zoneOf(node) === name).every((pods) => least <= pods && pods <= most),
              name,
            );
          const fullest = placements.map((groups) =>
            Math.max(...groups.map(({ pods }) => pods.filter((one) => one === own.pod).length)),
          );
          assert.equal(outcome.leastOnFullestNode, Math.min(...fullest));
          for (const one of nodes)
            assert.ok(Math.max(...counts((node) => node === one)) <= outcome.mostOnNode, one.name);
        }
      }),
      runs(1500, 40),
    );
  });
});

function allPlacements(
  nodes: readonly KubernetesNode[],
  workloads: readonly PodBatch[],
): KubernetesNodeGroup[][] {
  let placements: KubernetesNodeGroup[][] = [nodes.map((node) => ({ node, count: 1, pods: [] }))];
  for (const pod of workloads.flatMap((one) => Array<Pod>(one.count).fill(one.pod))) {
    const next = placements.flatMap((groups) => {
      const refusalOf = nodeFilter(pod, groups);
      const open = groups.filter((group) => !refusalOf(group));
      return open.length === 0
        ? [groups]
        : open.map((chosen) =>
            groups.map((one) => (one === chosen ? { ...one, pods: [...one.pods, pod] } : one)),
          );
    });
    placements = [
      ...new Map(
        next.map((groups) => [
          groups.map(({ pods }) => pods.map(({ labels }) => labels.get('app'))).join('|'),
          groups,
        ]),
      ).values(),
    ];
  }
  return placements;
}
