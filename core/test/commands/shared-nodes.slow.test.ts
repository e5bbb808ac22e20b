import { strict as assert } from 'node:assert';
import { check, type InputFile, simulate, size, survive } from '#core/index';
import { storeNodesOf } from '#core/input/formats/operator/places/store-labels';
import { sharedNodesOf } from '#core/model/description/pods/shared-nodes';
import { openWorkspace } from '#core/workspace/workspace';
import { nodeList } from '../examples/node-list';
import { componentsFile, groupsFile, spreadGroup } from '../examples/pod-manifests';

const nodes = (zones: Record<string, number>) => nodeList([{ name: 'n', zones }]);
const [two, three, four] = [nodes({ a: 2 }), nodes({ a: 3 }), nodes({ a: 4 })];

describe('Pods on too few Nodes', () => {
  const v1 = componentsFile;
  const eight = (levels: string[]) => v1({ levels, tikv: { replicas: 8 } });
  const v2 = (stores: number, levels?: string[]) =>
    groupsFile([spreadGroup('PD', 3), spreadGroup('TiKV', stores), spreadGroup('TiDB', 2)], levels);
  const free = { topologySpreadConstraints: undefined };
  const byZone = { topologySpreadConstraints: [{ topologyKey: 'topology.kubernetes.io/zone' }] };
  const tainted = nodeList([
    { name: 'n', zones: { a: 2 } },
    { name: 'gpu', zones: { a: 2 }, taint: 'gpu=yes' },
  ]);
  const cordoned = { ...three, text: three.text.replace('"spec": {}', '"spec": { "unschedulable": true }') };
  const withSmallPool = nodeList([
    { name: 'n', zones: { a: 3 } },
    { name: 'sql', zones: { a: 1 }, labels: { pool: 'sql' } },
  ]);
  const single = spreadGroup('PD', 1);
  // The files, the answer for the loss of a Node, and the Pods that `check` finds on one Node.
  const rows: readonly (readonly [string, InputFile, InputFile, string, string?, string?])[] = [
    ['three Nodes', v1({}), three, 'safe'],
    ['two Nodes', v1({}), two, 'unsafe', '2 of the 3 PD, 2 of the 3 TiKV'],
    ['three Nodes and no spread', v1(free), three, 'unknown'],
    ['two tainted Nodes of four', v1(free), tainted, 'unsafe', '2 of the 3 PD, 2 of the 3 TiKV', ' @all'],
    ['one cordoned Node of three', v1(free), cordoned, 'unsafe', '2 of the 3 PD, 2 of the 3 TiKV'],
    ['5 PD on three Nodes', v1({ pd: { replicas: 5 } }), three, 'safe'],
    ['4 PD on three Nodes', v1({ pd: { replicas: 4 } }), three, 'unsafe', '2 of the 4 PD', ' @all'],
    [
      'one Node for TiDB',
      v1({ tidb: { nodeSelector: { pool: 'sql' } } }),
      withSmallPool,
      'unsafe',
      'all 2 TiDB',
    ],
    ['8 TiKV on four Nodes', eight([]), four, 'unsafe', '2 of the 8 TiKV'],
    ['the same with the level host', eight(['host']), four, 'safe'],
    ['the same in two zones', eight(['host']), nodes({ a: 2, b: 2 }), 'safe'],
    ['the same in four zones', eight(['host']), nodes({ a: 1, b: 1, c: 1, d: 1 }), 'safe'],
    ['8 TiKV without a spread', v1({ ...free, tikv: { replicas: 8 } }), four, 'unknown'],
    [
      'two stores on the Node of each zone',
      v1({ ...byZone, levels: ['zone'], tikv: { replicas: 6 } }),
      nodes({ a: 1, b: 1, c: 1 }),
      'safe',
    ],
    ['groups on two Nodes', v2(3), two, 'unsafe', '2 of the 3 PD, 2 of the 3 TiKV'],
    ['a group of 8 TiKV', v2(8, []), four, 'unsafe', '2 of the 8 TiKV', ' @all'],
    ['that group with the level host', v2(8), four, 'safe'],
    [
      'three groups of one PD',
      groupsFile([single, single, single, spreadGroup('TiKV', 3), spreadGroup('TiDB', 2)]),
      two,
      'unsafe',
      '2 of the 3 PD, 2 of the 3 TiKV',
    ],
  ];
  for (const [name, manifest, list, safety, crowded = '', tag = ''] of rows)
    it(`are ${safety} with ${name}${tag}`, () => {
      const files = [manifest, list];
      const [survived, checked] = [survive(files, { require: 'host' }), check(files)];
      assert.ok(survived.ok && checked.ok);
      assert.equal(survived.result.safety?.answer, safety, survived.result.outcome.headline);
      const warnings = checked.result.files.flatMap(({ findings }) =>
        findings.flatMap(
          ({ code, message }) =>
            (code === 'k8s/one-node' && /has (?:at least )?(.*?)\./.exec(message)?.[1]) || [],
        ),
      );
      assert.equal(warnings.join(', '), crowded);
      if (safety !== 'unsafe') return;
      const [simulated, sized] = [
        simulate(files, { fail: survived.result.safety?.unsafe[0] ?? '' }),
        size(files),
      ];
      assert.ok(simulated.ok && sized.ok);
      const statuses = [survived, simulated, sized].map(({ result }) => result.outcome.status);
      assert.deepEqual(statuses, ['failed', 'failed', 'failed']);
    });

  it('give no ✓ to the loss of the Node that is guessed to have fewer', () => {
    const simulated = simulate([v1({}), two], { fail: 'host=n-a2' });
    assert.equal(simulated.ok && simulated.result.outcome.status, 'unknown');
  });

  it('give no ✓ to a zone that only the guess survives', () => {
    // Nothing spreads the Pods by zone, so two PD may run in zone a.
    const survived = survive([eight(['zone', 'host']), nodes({ a: 2, b: 1, c: 1 })], { require: 'zone' });
    assert.equal(survived.ok && survived.result.safety?.answer, 'unknown');
  });

  const clusterIn = (...files: InputFile[]) => openWorkspace(files, {}).clusters[0] ?? assert.fail();

  it('take the labels of stores only from the Nodes of TiKV', () => {
    const { kubernetes } = clusterIn(v1({ tikv: { nodeSelector: { pool: 'sql' } } }), withSmallPool);
    assert.deepEqual(kubernetes && storeNodesOf(kubernetes).map(({ name }) => name), ['sql-a1']);
  });

  it('are not placed by a guess if the plan file locates one of them', () => {
    const { id } = clusterIn(v1({})).instances.find(({ role }) => role === 'tikv') ?? assert.fail();
    const plan = {
      path: v1({}).path.replace('.yaml', '.plan.yaml'),
      text: `hosts: { ${id}: { labels: { zone: a } } }`,
    };
    assert.deepEqual(
      sharedNodesOf(clusterIn(v1({}), two, plan))?.crowdings.map(({ role }) => role),
      ['pd'],
    );
  });
});
