import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { change } from '#core/commands/change';
import { simulate } from '#core/commands/simulate';
import { volumeKindsByPod } from '#core/input/formats/operator/volume-kind';
import { differenceOf } from '#core/model/difference/difference';
import { podMovesOf } from '#core/model/difference/pod-moves';
import { withNeighbours } from '#core/workspace/tree/neighbourhood';
import { openWorkspace } from '#core/workspace/workspace';
import { filesOf } from './manifest-pairs';
import { groups, inPool, moves, type Pods, requiring, tidbCluster, zone } from './moved-pods';
import { linesOf, opened, runbookOf } from './written';

const spread = { topologySpreadConstraints: [{ topologyKey: zone, maxSkew: 1 }] };
const inZones = (names: string) => ({ ...spread, ...requiring(zone, 'In', ...names) });

function plan(from: string, to: string) {
  const answer = change({ today: filesOf(from), wanted: filesOf(to) }, { language: 'en' });
  return answer.ok ? answer.result : assert.fail(render(answer.problem, 'en'));
}

describe('the kind of a volume', () => {
  const isDefault = 'annotations: { storageclass.kubernetes.io/is-default-class: "true" }';
  for (const [name, metadata, provisioner, kind] of [
    ['local-storage', 'name: other', 'ebs.csi.aws.com', 'local'],
    ['gp3', 'name: gp3', 'example.com/own', 'zonal'],
    ['standard', `name: other, ${isDefault}`, 'ebs.csi.aws.com', 'unknown'],
    ['fast', 'name: fast', 'kubernetes.io/no-provisioner', 'local'],
    ['local-ssd', 'name: local-ssd', 'pd.csi.storage.gke.io', 'zonal'],
    ['fast', 'name: fast', 'disk.csi.azure.com\nparameters: { skuName: Premium_ZRS }', 'shared'],
    [undefined, `name: standard, ${isDefault}`, 'rancher.io/local-path', 'local'],
    [undefined, 'name: standard', 'rancher.io/local-path', 'unknown'],
  ] as const)
    it(`is ${kind} for the class ${name} beside { ${metadata} }`, () => {
      for (const manifest of [tidbCluster, groups]) {
        const text = `apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: { ${metadata} }\nprovisioner: ${provisioner}\n`;
        const folder = [
          ...filesOf(manifest({ storageClassName: name, tiflash: 1 })),
          { path: 'classes.yaml', text },
        ];
        const [cluster] = openWorkspace(withNeighbours('cluster.yaml', folder)).clusters;
        const kinds = volumeKindsByPod(cluster ?? assert.fail());
        assert.equal(kinds.size, 9);
        for (const [id, found] of kinds) assert.equal(found, id.includes('tidb') ? 'none' : kind, id);
      }
    });
});

describe('Pods with a new scheduling', () => {
  const classes = ['local-storage', 'gp3', undefined, 'nfs'];
  const [never, ifLocal, unlessShared] = [0, 1, 3];
  const rows: readonly (readonly [string, Pods, Pods, replacedClasses: number])[] = [
    ['another pool', { pod: inPool('a') }, { pod: inPool('b') }, ifLocal],
    ['a first pool', {}, { pod: requiring('pool', 'In', 'b') }, ifLocal],
    ['one more pool', { pod: inPool('a') }, { pod: requiring('pool', 'In', 'a', 'b') }, never],
    ['a ban of another pool', { pod: inPool('a') }, { pod: requiring('pool', 'NotIn', 'b') }, never],
    ['a ban of their pool', { pod: inPool('a') }, { pod: requiring('pool', 'NotIn', 'a') }, ifLocal],
    ['no pool', { pod: inPool('a') }, {}, never],
    ['a new spread', {}, { pod: spread }, unlessShared],
    ['a spread from one zone', { pod: inZones('a') }, { pod: inZones('abc') }, unlessShared],
    ['another pool in the same spread', { pod: spread }, { pod: { ...spread, ...inPool('b') } }, ifLocal],
    ['another zone', { pod: inZones('abc') }, { pod: inZones('abd') }, unlessShared],
    ['a spare zone', { pod: inZones('abc') }, { pod: inZones('abcd') }, never],
    ['a new policy', {}, { policy: 'abc' }, classes.length],
    [
      'a policy whose new zone gets new Pods',
      { policy: 'ab', tikv: 4, pd: 2, tiflash: 2 },
      { policy: 'abc', tikv: 6 },
      never,
    ],
  ];
  for (const [turn, [name, from, to, count]] of rows.entries())
    it(`are replaced for ${name} with the classes [${classes.slice(0, count)}]`, () => {
      for (const [index, storageClassName] of classes.entries()) {
        // The generations of TiDB Operator take turns. Only the second has policies.
        const manifest = to.policy || (turn + index) % 2 === 1 ? groups : tidbCluster;
        const side = (pods: Pods) => filesOf(manifest({ tiflash: 3, ...pods, storageClassName }));
        const { today, wanted } = opened({ today: side(from), wanted: side(to) }).sides;
        const roles = podMovesOf(differenceOf(today.cluster, wanted.cluster)).flatMap(
          ({ set, isReplaced }) => (isReplaced ? set.role : []),
        );
        assert.deepEqual(
          roles.sort(),
          index < count ? ['pd', 'tiflash', 'tikv'] : [],
          `${manifest.name} ${storageClassName}`,
        );
      }
    });

  for (const [name, [from, to]] of Object.entries(moves))
    it(`hand over their data before the patch, without an outage (${name})${name === 'v2: a new policy' ? ' @all' : ''}`, () => {
      const { steps, refused, outcome, risks } = plan(from, to);
      assert.deepEqual(refused, []);
      const verbs = steps
        .flatMap(({ title }) => (/restart/.test(title) ? [] : title.split(' ', 1)))
        .join(' ');
      assert.match(verbs, /^(Add Move ){2}Change (Replace ){3}(Add Move Delete ?){2}$/);
      assert.equal(outcome.status, 'warning');
      assert.ok(steps.every(({ effect }) => effect.unavailable === 0 && !effect.stopsService));
      assert.doesNotMatch(`${risks} ${steps.map(({ undo }) => undo)}`, /no order|no safe rollback/);
    });

  for (const [from, to, tag] of [
    [1, 3, ''],
    [3, 6, ' @all'],
    [6, 3, ''],
  ] as const)
    it(`go to another zone while ${from} stores become ${to}${tag}`, () => {
      const { steps, refused, risks } = plan(
        tidbCluster({ storageClassName: 'gp3', pod: inZones('abc'), tikv: from }),
        tidbCluster({ storageClassName: 'gp3', pod: inZones('bcd'), tikv: to }),
      );
      assert.deepEqual(refused, []);
      assert.doesNotMatch(`${risks}`, /no order/);
      assert.deepEqual(
        steps.flatMap(({ title }) => /^Add \d+ \w+/.exec(title)?.[0] ?? []),
        [`Add ${to} interim`, `Add ${to} final`],
      );
      assert.ok(steps.every(({ title, effect }) => !title.startsWith('Move') || effect.bytesMoved > 0));
    });

  for (const pod of [inPool('b'), spread])
    it(`get no ✓ for ${Object.keys(pod)} if the kind of volume is unknown`, () => {
      const { outcome, risks } = plan(tidbCluster({}), tidbCluster({ pod }));
      assert.equal(outcome.status, 'unknown');
      assert.match(`${risks}`, /volumes .*unknown.*kubectl get storageclass/);
    });

  it('reach other hardware with local volumes only by being replaced', () => {
    const side = (cpu: number, pool: string) => ({
      'db.yaml': tidbCluster({ storageClassName: 'local-storage', pod: inPool(pool) }),
      'db.plan.yaml': `hardware: { tikv: { cpu: ${cpu} } }`,
    });
    assert.match(`${linesOf(runbookOf(side(8, 'a'), side(16, 'a')))}`, /risk: .*TiKV are local/);
    assert.doesNotMatch(`${linesOf(runbookOf(side(8, 'a'), side(16, 'b')))}`, /refused|take its volumes/);
  });

  it('are refused if PD cannot spare a member', () => {
    const pods = { storageClassName: 'local-storage', pd: 1 };
    const { refused } = plan(tidbCluster(pods), tidbCluster({ ...pods, pod: inPool('b') }));
    assert.match(refused[0]?.reason ?? '', /three members/);
  });
});

describe('the next steps for the Pod of a lost Node', () => {
  for (const [manifest, storageClassName, fail, expected] of [
    [
      tidbCluster,
      'local-storage',
      'store=orders-tikv-1',
      /store delete.*store_gone.*delete pvc.*delete pod/s,
    ],
    [tidbCluster, 'local-storage', 'tiflash=orders-tiflash-0', /store delete.*pod-name=orders-tiflash-0/s],
    [
      tidbCluster,
      'local-storage',
      'pd=orders-pd-0',
      /PD=orders-pd-1.*member delete.*delete pvc.*delete pod/s,
    ],
    [tidbCluster, undefined, 'store=orders-tikv-1', /volume .*unknown.*delete pvc/s],
    [tidbCluster, 'gp3', 'store=orders-tikv-1', /^(?!.*delete pvc).*delete node/s],
    [groups, 'local-storage', 'store=kv-tikv-1', /^(?!.*delete pvc).*delete .* tikv \$\{TIKV_INSTANCE/s],
  ] as const)
    it(`match ${expected} for ${fail} on ${storageClassName}`, () => {
      const answer = simulate(filesOf(manifest({ storageClassName, tiflash: 1 })), {
        language: 'en',
        fail,
        seed: 1,
      });
      if (!answer.ok) assert.fail(render(answer.problem, 'en'));
      const lines = answer.result.verdict.next.flatMap(({ unless, setup = [], commands }) => [
        unless,
        ...setup,
        ...commands,
      ]);
      assert.match(lines.join('\n'), expected);
    });
});
