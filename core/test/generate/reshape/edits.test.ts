import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { compare } from '#core/index';
import type { InputFile } from '#core/workspace/files';
import {
  describedIn,
  edited,
  filesOf,
  opened,
  type Shape,
  sample,
  spread,
  threeZones,
  tryEdits,
} from './clusters';

/** Returns the replicas, the location labels and the isolation level. */
function replication(files: readonly InputFile[]): string {
  const { maxReplicas, locationLabels, isolationLevel } = opened(files).cluster.replication;
  return `${maxReplicas.value} by ${locationLabels.value.join('/')}, ${isolationLevel.value || 'not isolated'}`;
}

const textOf = (files: readonly InputFile[], path = 'topology.yaml') =>
  files.find((file) => file.path === path)?.text ?? '';

/** Two TiKV, one TiDB and one PD in each of three zones. */
const today = filesOf(threeZones);

describe('edits of a topology', () => {
  const [one, two] = ['z1:1 z2:1 z3:1', 'z1:2 z2:2 z3:2'];
  const effects = [
    // edits, TiKV, TiDB, PD
    ['add 3 tikv', 'z1:3 z2:3 z3:3', one, one],
    ['add tidb zone=z2', two, 'z1:1 z2:2 z3:1', one],
    ['ADD 2 TiKV zone = z4', `${two} z4:2`, one, one],
    ['add tikv zone=4; add tikv 4', '4:2 z1:2 z2:2 z3:2', one, one],
    ['add 2 pd', two, one, 'z1:2 z2:2 z3:1'],
    ['remove zone=z3', 'z1:2 z2:2', 'z1:1 z2:1', 'z1:1 z2:1'],
    ['remove machine=10.0.1.1', 'z1:1 z2:2 z3:2', one, one],
    ['move machine=10.0.3.101 zone=z1', two, one, 'z1:2 z2:1'],
    ['move zone=z3 zone=z4', 'z1:2 z2:2 z4:2', 'z1:1 z2:1 z4:1', 'z1:1 z2:1 z4:1'],
    ['stores-per-machine 2', 'z1:4 z2:4 z3:4', one, one],
    ['stores-per-machine 3; stores-per-machine 1', two, one, one],
    ['stores-per-machine 2; add tikv zone=z1', 'z1:6 z2:4 z3:4', one, one],
    ['remove zone=z3; add 2 tikv zone=z3', two, 'z1:1 z2:1', 'z1:1 z2:1'],
    ['layout three-zones', two, one, one],
  ] as const;
  for (const [edits, ...expected] of effects)
    it(`${edits}: ${expected.join(', ')}`, () => {
      const after = edited(today, ...edits.split(';'));
      assert.deepEqual(
        ['tikv', 'tidb', 'pd'].map((role) => spread(after, role)),
        expected,
      );
    });

  const settings: readonly [Partial<Shape>, edit: string, expected: string][] = [
    [{}, 'replicas 1', '1 by zone/host, zone'],
    [{}, 'replicas 5', '5 by zone/host, host'],
    [{ levels: ['zone', 'rack', 'host'] }, 'replicas 5', '5 by zone/rack/host, rack'],
    [{ tikv: [1, 1, 1, 1, 1] }, 'replicas 5', '5 by zone/host, zone'],
    [{}, 'isolation host', '3 by zone/host, host'],
    [{}, 'remove zone=z3', '3 by zone/host, host'],
    [{}, 'racks 2', '3 by zone/rack/host, zone'],
    [{ levels: ['zone'] }, 'stores-per-machine 2', '3 by zone/host, zone'],
    [{}, 'layout three-regions', '3 by region/zone/host, region'],
  ];
  for (const [shape, edit, expected] of settings)
    it(`${edit} on ${JSON.stringify(shape)}: ${expected}`, () =>
      assert.equal(replication(edited(filesOf({ ...threeZones, ...shape }), edit)), expected));

  it('deal the machines of each zone out to the racks', () =>
    assert.equal(
      spread(edited(filesOf({ ...threeZones, tikv: [3, 3, 3] }), 'racks 2'), 'tikv', 'rack'),
      'rack1:6 rack2:3',
    ));

  it('leave a machine in the rack that the plan file gives it', () => {
    const placed = edited(filesOf({ ...threeZones, tikv: [3], levels: [] }), 'place machine=10.0.1.1 rack=a');
    assert.equal(spread(edited(placed, 'racks 2'), 'tikv', 'rack'), 'a:1 rack1:1 rack2:1');
  });

  it('give two cities five copies and five PD as 2 + 2 + 1, and no leaders in the far city', () => {
    const after = edited(today, 'layout two-cities');
    assert.match(replication(after), /^5 by region\/zone\/host/);
    assert.match(spread(after, 'pd'), /^z1:2 z2:2 \S+:1$/);
    assert.match(spread(after, 'pd', 'region'), /^\S+:4 \S+:1$/);
    assert.match(textOf(after, 'leaders.json'), /"role": "follower",\s+"count": 1/);
  });

  it('keep the leaders in a zone, and renew those rules for other replicas', () => {
    const counts = (files: readonly InputFile[]) =>
      [...textOf(files, 'leaders.json').matchAll(/"count": (\d+)/g)].map(([, count]) => Number(count));
    const total = (...edits: string[]) => counts(edited(today, ...edits)).reduce((a, b) => a + b, 0);
    assert.deepEqual([total('leaders zone=z2'), total('leaders zone=z2', 'replicas 5')], [3, 5]);
    assert.match(textOf(edited(today, 'leaders z1', 'leaders z2'), 'leaders.json'), /"z2"/);
  });

  it('set a key of the plan, and leave the topology as it is', () => {
    const after = edited(today, 'set workload.data=3 TB');
    assert.match(textOf(after, 'topology.plan.yaml'), /^workload: \{ data: 3 TB, qps: 5000/);
    assert.equal(textOf(after), textOf(today));
  });
});

describe('edits that cannot be made', () => {
  const withText = (from: string | RegExp, to: string, path = 'topology.yaml') =>
    today.map((file) => (file.path === path ? { path, text: file.text.replace(from, to) } : file));
  const mergedHosts = withText(
    /(10\.0\.1\.101:) (.*10\.0\.1\.111:) [^\n]*/s,
    '$1 &first $2 { <<: *first }',
    'topology.plan.yaml',
  );
  const rows: readonly [files: readonly InputFile[], edit: string, cause: RegExp][] = [
    [today, 'grow 3', /no such edit.*add \[N\] ROLE/],
    [today, 'add 0 tikv', /from 1 to 500/],
    [today, 'add -1 tikv', /from 1 to 500/],
    [today, 'add 2 mysql', /“mysql” is not a component/],
    [today, 'add tikv floor=2', /floor/],
    [today, 'replicas', /Write it as `replicas N`/],
    [today, 'replicas 2.5', /whole number/],
    [today, 'layout moon', /three-zones\|three-regions\|two-cities/],
    [today, 'move zone=z1', /Write it as `move DOMAIN zone=Z`/],
    [today, 'remove zone=z9', /z9/],
    [today, 'remove zone=z1 zone=z2 zone=z3', /at least one/],
    [today, 'remove machine=10.0.1.101 machine=10.0.2.101 machine=10.0.3.101', /at least one PD/],
    [today, 'move machine=10.0.1.1 zone=z1', /no nodes outside/],
    [today, 'leaders zone=z9', /z9 has no TiKV/],
    [today, 'set workload.colour=red', /colour/],
    [mergedHosts, 'racks 2', /alias|anchor/],
    [withText('10.0.1.2\n', '{{ address }}\n'), 'add tikv', /template/],
    [sample('dr-primary'), 'replicas 3', /Placement rules give the number of replicas/],
    [sample('kubernetes'), 'racks 2', /no single machines/],
    [sample('operator-v2'), 'remove zone=z1', /no single machines/],
  ];
  for (const [files, edit, cause] of rows)
    it(`${edit}: ${cause.source}`, () => {
      const after = tryEdits(files, [edit]);
      assert.match(after.ok ? 'It was made.' : render(after.problem, 'en'), cause);
    });
});

describe('edits of manifests', () => {
  const count = (files: readonly InputFile[], role: string) =>
    describedIn(files).nodes.filter((node) => node.role === role).length;
  for (const folder of ['kubernetes', 'operator-v2'])
    it(`add Pods and replicas to the sample ${folder}`, () => {
      const files = sample(folder).filter(({ path }) => !path.endsWith('nodes.json'));
      const after = edited(files, 'add 3 tikv', 'add tidb', 'replicas 5');
      assert.deepEqual(
        ['tikv', 'tidb'].map((role) => count(after, role) - count(files, role)),
        [3, 1],
      );
      assert.match(replication(after), /^5 by/);
      const spreadOut = edited(after, 'layout three-zones');
      assert.match(replication(spreadOut), /^5 by \S*zone/);
      assert.equal(count(spreadOut, 'tikv'), 3 * Math.ceil(count(after, 'tikv') / 3));
    });

  it('add Pods beside one that is Pending', () => {
    const files = [...sample('kubernetes'), ...sample('kubernetes/tight')];
    const text = edited(files, 'add 3 tikv').find(({ path }) => path.endsWith('tidb-cluster.yaml'))?.text;
    assert.equal(count(files, 'tikv'), 5);
    assert.match(text ?? '', /replicas: 9/);
  });

  for (const [constraints, hasSites] of [
    ['', true],
    ['topologySpreadConstraints: [{ topologyKey: topology.kubernetes.io/zone }]', false],
  ] as const)
    it(`write ${hasSites ? 'example sites for Pods that they spread' : 'no sites for Pods that are spread already'}`, () => {
      const text = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: shop }
spec:
  version: v8.5.1
  pd: { replicas: 3, config: {} }
  tikv: { replicas: 3 }
  tidb: { replicas: 2 }
  ${constraints}
`;
      const after = edited([{ path: 'shop.yaml', text }], 'layout three-zones');
      assert.equal(textOf(after, 'shop.plan.yaml').includes('sites'), hasSites);
    });
});

describe('edits of a cluster with dumps', () => {
  const dumps = sample('full-disk/state').map((file) => ({
    ...file,
    path: `state/${file.path}`,
    state: true as const,
  }));
  const compared = (edit: string) => {
    const answer = compare([...sample('full-disk'), ...dumps], [], { edits: [edit] });
    assert.ok(answer.ok);
    return answer.result.options;
  };

  it('change no figure of the stores if they leave the stores alone @all', () => {
    const [before, after] = compared('add tidb');
    assert.deepEqual(after?.survives, before?.survives);
  });

  it('outrank the replicas of a dump', () =>
    assert.deepEqual(
      compared('replicas 1').map(({ replicas }) => replicas),
      [3, 1],
    ));
});

describe('adding TiFlash to a cluster on S3', () => {
  for (const name of ['disaggregated', 'disaggregated-kubernetes'])
    it(`asks for the kind of node: ${name}`, () => {
      const result = tryEdits(sample(name), ['add tiflash']);
      assert.match(
        result.ok ? '' : render(result.problem, 'en'),
        /`add tiflash-write` or `add tiflash-compute`/,
      );
    });
});

describe('different places for stores that share a label through an anchor', () => {
  const stores = ['&z z1', '*z', '*z'].map(
    (zone, n) => `  - { host: kv${n}, config: &c${n} { server.labels: { zone: ${zone} } } }
  - { host: kv${n}, port: 20161, status_port: 20181, config: *c${n} }\n`,
  );
  const text = `server_configs: { pd: { replication.location-labels: [zone] } }
pd_servers: [{ host: pd }]\ntikv_servers:\n${stores.join('')}`;
  for (const zones of ['z1,z2,z3', 'a,b,c'])
    it(`are refused because of that anchor: ${zones}`, () => {
      const result = tryEdits([{ path: 'topology.yaml', text }], [`place tikv zone=${zones}`]);
      assert.match(result.ok ? '' : render(result.problem, 'en'), /YAML anchor/);
    });
});

describe('a new store that is copied from a leaving one', () => {
  const text = `pd_servers: [{ host: pd }]\ntidb_servers: [{ host: db }]
tikv_servers:\n${[1, 2, 3, 4].map((n) => `  - host: kv${n}\n${n === 1 ? '    offline: true\n' : ''}`).join('')}`;
  for (const edit of ['add 2 tikv', 'stores-per-machine 2'])
    it(`does not get TiUP’s mark: ${edit}`, () =>
      assert.equal(textOf(edited([{ path: 'topology.yaml', text }], edit)).split('offline').length, 2));
});
