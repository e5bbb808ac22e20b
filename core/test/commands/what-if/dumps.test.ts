import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { toEnd } from '#core/base/steps';
import type { InputFile } from '#core/workspace/files';
import { changedFiles } from '#core/workspace/files';
import { textIn } from '#core/workspace/proposal/proposal';
import { zoned } from '../../cluster-of';
import { exampleTopology, twoPerMachine, withLabels } from '../../examples/topology';
import { size } from '../../lazy-size/command';
import { opened, today, whatIfOn } from './tried';

interface Dumped {
  readonly capacity?: string;
  readonly available?: string;
  readonly state?: string;
  readonly zone?: string;
}

const topology = { path: 'topology.yaml', text: zoned(3, 2) };

/** Six stores with 400 GiB each. `last` says what differs on the sixth, and null leaves it out of the dump. */
function running(plan: string, last: Dumped | null = {}): InputFile[] {
  const listed = opened([topology]).cluster.instances.filter(({ role }) => role === 'tikv');
  const stores = listed.slice(0, last === null ? 5 : 6).map(({ id, labels }, at) => {
    const { capacity = '2TiB', available = '1600GiB', state = 'Up', zone } = (at === 5 && last) || {};
    return {
      store: {
        id: at + 1,
        address: id,
        state_name: state,
        labels: labels.map(({ key, value }) => ({ key, value: key === 'zone' ? (zone ?? value) : value })),
      },
      status: {
        capacity,
        available,
        used_size: '400GiB',
        region_count: 300,
        region_size: 1024_000,
      },
    };
  });
  return [
    topology,
    { path: 'topology.plan.yaml', text: plan },
    { path: 'state/store.json', text: JSON.stringify({ count: stores.length, stores }), state: true },
  ];
}

const growth = 'workload:\n  growth: 50 %/year\n';
const measured = `${growth}  data: 1.95 TiB\nobserved:\n  regions: 600\n  storeUsed: 400 GiB\n`;

describe('What if on a running cluster', () => {
  const rows: readonly [name: string, files: InputFile[], disks: string, tag?: string][] = [
    ['equal disks', running(growth), '2 TiB'],
    ['a plan with other disks', running(`${growth}hardware:\n  tikv: { disk: 1 TB }\n`), '2 TiB', ' @all'],
    [
      'a store that reports no disk',
      running(growth, { state: 'Down', capacity: '0B', available: '0B' }),
      '2 TiB',
    ],
    ['a smaller disk', running(growth, { capacity: '1TiB', available: '600GiB' }), '2 TiB,1 TiB', ' @all'],
    ['a disk that other data fills', running(growth, { available: '450GiB' }), '2 TiB'],
    ['a store that is being removed', running(growth, { state: 'Offline' }), 'refused'],
    ['a store with another label', running(growth, { zone: 'z9' }), 'refused'],
    ['a store that PD does not have', running(growth, null), '2 TiB'],
  ];
  for (const [name, files, disks, tag = ''] of rows)
    it(`${name}: ${disks}${tag}`, () => {
      const whatIf = whatIfOn(files);
      const edits = whatIf.changes({ tikv: 9 });
      if (!edits.ok) {
        assert.match(render(edits.problem, 'en'), /^The pd-ctl output in state\/store.json gives this value/);
        assert.equal(disks, 'refused');
        return;
      }
      const applied = changedFiles(files, edits.result);
      const written = textIn(applied, 'topology.plan.yaml').match(/(?<=disk: )[\d.]+ \w+/g);
      assert.equal([...new Set(written)].join(), disks);
      // Stores that are added beside one that PD lacks count only once the dumps are renewed.
      if (!textIn(files, 'state/store.json').includes('"count":6')) return;
      // The files give what was shown. The old dumps stay beside them, and only those know of the other files.
      const [compared, sized] = [
        toEnd(whatIf.comparing({ tikv: 9 })),
        size(applied, { language: 'en', today }),
      ];
      assert.ok(compared.ok && sized.ok);
      assert.deepEqual(compared.result.after.size?.curve, sized.result.curve);
    });

  for (const tikv of [3, 9])
    it(`has ${tikv} TiKV after Apply, while the dump still has 6`, () => {
      const files = running(growth);
      const edits = whatIfOn(files).changes({ tikv });
      assert.ok(edits.ok);
      const applied = whatIfOn(changedFiles(files, edits.result));
      assert.equal(applied.controls().find(({ key }) => key === 'tikv')?.present, tikv);
      assert.deepEqual(applied.changes({ tikv }), { ok: true, result: [] });
    });

  it('keeps the measurements that the plan has already, and records on what they were made', () => {
    const files = running(`${measured}hardware:\n  tikv: { disk: 2 TiB }\n`);
    const edits = whatIfOn(files).changes({ replicas: 5 });
    assert.ok(edits.ok);
    assert.equal(
      textIn(changedFiles(files, edits.result), 'topology.plan.yaml'),
      textIn(files, 'topology.plan.yaml').replace(
        '400 GiB\n',
        '400 GiB\n  nodes:\n    tikv: 6\n  replicas: 3\n',
      ),
    );
  });

  it('leaves the measurements in the dumps if they do not affect the changed value', () => {
    const files = running(growth);
    const edits = whatIfOn(files).changes({ qps: 5000 });
    assert.ok(edits.ok);
    assert.equal(textIn(changedFiles(files, edits.result), 'topology.plan.yaml'), `${growth}  qps: 5000\n`);
  });
});

describe('What if on running machines with two stores', () => {
  const tikv = twoPerMachine((host, port) => [`data_dir: /d${port}/tikv`, withLabels(`host: h${host}`)], 3);
  const topology = { path: 'topology.yaml', text: exampleTopology({ levels: 'host', tikv }) };
  const own = '[{ path: /d20160/tikv, size: 2 TiB }, { path: /d20161/tikv, size: 2 TiB }]';
  // Stores of one machine that report the same free space share a disk.
  const rows = [
    ['one disk', '', ['1200GiB', '1200GiB'], 'disk: 2 TiB'],
    ['a disk each', '', ['1500GiB', '1600GiB'], `disks: ${own}`],
    [
      'a disk each, and a plan with one',
      'hardware: { tikv: { disk: 2 TiB } }\n',
      ['1500GiB', '1600GiB'],
      `disks: ${own}`,
    ],
  ] as const;
  for (const [name, plan, free, written] of rows)
    it(`${name}: ${written}`, () => {
      const listed = opened([topology]).cluster.instances.filter(({ role }) => role === 'tikv');
      const stores = listed.map(({ id, labels }, at) => ({
        store: {
          id: at + 1,
          address: id,
          state_name: 'Up',
          labels: labels.map(({ key, value }) => ({ key, value })),
        },
        status: { capacity: '2TiB', available: free[at % 2], used_size: '400GiB', region_count: 300 },
      }));
      const files: InputFile[] = [
        topology,
        { path: 'topology.plan.yaml', text: plan },
        { path: 'state/store.json', text: JSON.stringify({ count: 6, stores }), state: true },
      ];
      const edits = whatIfOn(files).changes({ tikv: 8 });
      assert.ok(edits.ok);
      assert.ok(textIn(changedFiles(files, edits.result), 'topology.plan.yaml').includes(written));
    });
});
