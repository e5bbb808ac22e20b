import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { scalarSetting } from '#core/rules/settings';
import type { InputFile } from '#core/workspace/files';
import { describedIn, edited, filesOf, opened, sample, spread, threeZones, tryEdits } from './clusters';

const changed = (files: readonly InputFile[], from: string | RegExp, to: string) =>
  files.map(({ path, text }) => ({ path, text: text.replace(from, to) }));

const zoned = filesOf(threeZones);
const tuned = changed(
  zoned,
  '  tikv:\n',
  '$&    readpool.unified.max-thread-count: 10\n    raftstore.capacity: 900GB\n',
);
let hosts = 0;
const clusters = {
  zoned,
  tuned,
  unplanned: tuned.slice(0, 1),
  uncached: changed(filesOf({ tikv: [3], levels: ['host'], storesPerMachine: 3 }), 'storage.block', '# $&'),
  bare: filesOf({ tikv: [6], levels: [] }),
  hybrid: filesOf({ tikv: [1, 1, 1], levels: [], isShared: true }),
  shared: filesOf({ ...threeZones, isShared: true }),
  racks: filesOf({ ...threeZones, levels: ['zone', 'rack', 'host'] }),
  cities: filesOf({ ...threeZones, tikv: [4, 4, 2], levels: ['region', 'zone', 'host'] }),
  coupled: filesOf({ ...threeZones, hasTiflash: true }),
  old: changed(zoned, 'global:', '# regionwise: version=v6.5.0\n$&'),
  trial: filesOf({ tikv: [1], levels: ['host'], storesPerMachine: 3 }).map(({ path, text }) => ({
    path,
    text: text.replace(/h1-1/g, () => `logic-${++hosts}`),
  })),
  manifest: sample('kubernetes'),
};
const s3 = 'tiflash-s3 bucket=123 endpoint=https://s3.example.com';

describe('edits of the machines that a cluster has', () => {
  const effects = [
    // cluster, edits, role, level, its nodes in each place, new machines
    ['bare', 'place all zone=a, b, c', 'tikv', 'zone', 'a:2 b:2 c:2', 0],
    ['bare', 'place all zone=1,no,0x1', 'pd', 'zone', '0x1:1 1:1 no:1', 0],
    ['bare', 'place tikv rack=r1,r2 dc=a,b', 'tikv', 'rack', 'r1:4 r2:2', 0],
    ['hybrid', 'place tikv zone=a,b,c', 'tidb', 'zone', 'a:1 b:1 c:1', 0],
    ['hybrid', 'place 10.0.1.1 zone=a', 'tikv', 'zone', '?:2 a:1', 0],
    ['cities', 'place 10.0.1.1 zone=Z3', 'tikv', 'region', 'far3:3 near:7', 0],
    ['racks', 'move 10.0.2.1 rack=r0', 'tikv', 'zone', 'z1:2 z2:2 z3:2', 1],
    ['racks', 'move 10.0.2.1 rack=r9', 'tikv', 'zone', 'z1:2 z2:2 z3:2', 1],
    ['racks', 'move 10.0.2.1 zone=z3 rack=r0', 'tikv', 'rack', 'r0:4 r1:2', 1],
    ['racks', 'replace zone=z1', 'tikv', 'rack', 'r0:3 r1:3', 4],
    ['cities', 'replace tikv count=5', 'tikv', 'zone', 'z1:2 z2:2 z3:1', 5],
    ['shared', 'replace tikv count=3', 'pd', 'zone', 'z1:1 z2:1 z3:1', 3],
    ['hybrid', 'replace tikv count=5', 'pd', 'zone', '?:3', 5],
    ['hybrid', 'replace tikv count=5', 'tidb', 'zone', '?:5', 5],
    ['hybrid', 'replicas 1; replace tikv count=2', 'pd', 'zone', '?:3', 2],
    ['coupled', `${s3} write=3 compute=3`, 'tiflash', 'zone', 'z1:2 z2:2 z3:2', 6],
    ['trial', 'add tikv', 'tikv', 'host', 'logic-1:3 new-tikv-1.invalid:3', 1],
    ['trial', 'add tidb', 'tikv', 'host', 'logic-1:1 logic-2:1 logic-3:1', 1],
  ] as const;
  for (const [name, edits, role, level, expected, added] of effects)
    it(`${name}, ${edits}: ${role} in ${expected}`, () => {
      const after = edited(clusters[name], ...edits.split(';'));
      const machines = new Set(describedIn(after).nodes.map(({ machineName }) => machineName));
      assert.equal(spread(after, role, level), expected);
      assert.equal([...machines].filter((one) => one.endsWith('.invalid')).length, added);
    });

  it('tell PD of a level once the last store has its place', () => {
    const first = edited(clusters.hybrid, 'place 10.0.1.1 zone=a');
    const all = edited(first, 'place 10.0.2.1,10.0.3.1 zone=b,c');
    assert.deepEqual(
      [first, all].map((files) => describedIn(files).levels),
      [[], ['zone', 'host']],
    );
    assert.equal(all[0]?.text.match(/zone: [abc]/g)?.length, 3);
  });

  // The plan has 32 cores, 128 GiB and 2 TB. Without it, TiKV's shares are 45 % of the memory and 80 % of the cores.
  const settings = [
    ['tuned', 'replace tikv cpu=64 memory=64 GiB disk=4TB', '8GiB 20 1800GiB'],
    ['tuned', 'replace 10.0.3.2 memory=256G', '32GiB 10 900GB'],
    ['unplanned', 'replace tikv cpu=10 memory=100GiB disk=2TiB', '45GiB 8 2048GiB'],
    ['uncached', 'replace tikv memory=100GiB', '15GiB'],
    ['tuned', 'stores-per-machine 2', '8GiB 5 900GB'],
  ] as const;
  for (const [name, edit, expected] of settings)
    it(`${name}, ${edit}: the last store has ${expected}`, () => {
      const after = edited(clusters[name], edit);
      const { cluster } = opened(after);
      const store = cluster.instances.findLast(({ role }) => role === 'tikv') ?? assert.fail();
      const keys = [
        'storage.block-cache.capacity',
        'readpool.unified.max-thread-count',
        'raftstore.capacity',
      ];
      assert.equal(keys.flatMap((key) => scalarSetting(cluster, store, key)?.text ?? []).join(' '), expected);
      assert.equal(after[0]?.text.includes('capacity: 16GiB'), edit.startsWith('replace'));
    });

  const refusals = [
    ['zoned', 'place all', /place all zone=a,b,c/],
    ['zoned', 'place all zone=a,,b', /cannot be the value/],
    ['zoned', 'place all zone=a zone=b', /twice/],
    ['zoned', 'place tikvs zone=a', /A role such as/],
    ['zoned', 'replace tiflash', /`add tiflash`/],
    ['zoned', 'replace tikv count=2', /`count=3`.*`replicas N`/],
    ['zoned', 'replace tikv count=0', /whole number/],
    ['zoned', 'replace pd count=5', /`add N pd`/],
    ['zoned', 'replace tikv memory=64', /memory=64GiB/],
    ['zoned', 'replace tikv gpu=1', /Write it as/],
    ['zoned', 'replace disk=3TB', /Write it as/],
    ['zoned', 'add tiflash-write', /`tiflash-s3`/],
    ['zoned', 'tiflash-s3 bucket=b', /Write it as/],
    ['zoned', `${s3}/bucket`, /without keys, bucket or path/],
    ['zoned', `${s3}; ${s3}`, /add tiflash-compute/],
    ['old', s3, /v7\.0/],
    ...['layout dr-auto-sync', 'add 2 learners', 'tiers hot cold', 'add 3 tikv disk=hdd'].map(
      (edit) => ['zoned', edit, /second topology/] as const,
    ),
    ...['place all zone=a', 'replace tikv', s3].map(
      (edit) => ['manifest', edit, /no single machines.*regionwise compare/] as const,
    ),
  ] as const;
  for (const [name, edits, reason] of refusals)
    it(`${name}: refuse ${edits}`, () => {
      const after = tryEdits(clusters[name], edits.split(';'));
      assert.match(after.ok ? '' : render(after.problem, 'en'), reason);
    });
});
