import { strict as assert } from 'node:assert';
import { holdingsOf } from '#core/answers/size/holds/holdings';
import { holdsOf } from '#core/answers/size/holds/holds';
import { shownCount } from '#core/answers/size/order';
import { render } from '#core/base/messages/message';
import { check, survive, why } from '#core/index';
import type { InputFile } from '#core/workspace/files';
import { size } from '../../lazy-size/library';
import { descriptionOf, filesOf, gib, type Ordinary } from './clusters';

const six: Ordinary = { stores: 6, labels: 'zones', diskBytes: 2e12, platform: 'tiup' };

const filled = (share: number, objectives = '', cluster = six) =>
  filesOf(cluster, `workload: { sizeOnDisk: ${share * 12} TB, qps: 100 }\nobjectives: { ${objectives} }`);

const replaced = (files: readonly InputFile[], text: string, by: string) =>
  files.map((file) => ({ ...file, text: file.text.replace(text, by) }));

describe('the room for a repair on six stores in three zones', () => {
  // A store's repair stays in its zone up to 74 % ÷ 2, and ends up to 74 % × 5/6. A zone's ends up to 74 % × 4/6.
  for (const [name, files, require, status, hasPrice] of [
    ['35 %', filled(0.35), undefined, 'ok', false],
    ['60 %', filled(0.6), undefined, 'ok', true],
    ['60 % and a zone to survive', filled(0.6, 'survive: zone'), undefined, 'ok', true],
    ['60 % and a zone to rebuild', filled(0.6, 'rebuild: zone'), undefined, 'warning', true],
    ['60 % and --require zone', filled(0.6), 'zone', 'warning', true],
    ['50 % and in-place', filled(0.5, 'repair: in-place'), undefined, 'warning', true],
    [
      '50 % and isolation-level',
      filled(0.5, '', { ...six, labels: 'isolated' }),
      undefined,
      'warning',
      false,
    ],
    ['72 %', filled(0.72), undefined, 'warning', true],
  ] as const)
    it(`is ${status} at ${name}`, () => {
      const answer = survive(files, require ? { require } : {});
      assert.ok(answer.ok);
      assert.equal(answer.result.outcome.conditions.find(({ what }) => what === 'repair')?.status, status);
      assert.match(
        answer.result.repairPrice ?? '',
        hasPrice ? / fills .*zone z1.*two replicas.*replacement.* zone z1/ : /^$/,
      );
    });

  it('is not shown as enough to someone with nine stores, if six would repair across zones', () => {
    const answer = size(filled(0.6, '', { ...six, stores: 9 }));
    assert.ok(answer.ok);
    const need = answer.result.needs.find(({ component }) => component === 'tikv');
    assert.deepEqual([need?.count.mid, need && shownCount(need), answer.result.saving], [6, 9, null]);
  });

  // The other store of the zone gets all until it is at 74 %. Beyond that, five stores share the data of six.
  for (const [share, fullest] of [
    [0.35, 0.7],
    [0.5, 0.74],
    [0.75, 0.9],
  ] as const)
    it(`takes the fullest disk from ${share} to ${fullest}`, () => {
      const answer = size(filled(share));
      assert.ok(answer.ok);
      assert.equal(answer.result.curve?.points[0]?.use.mid.toFixed(2), fullest.toFixed(2));
    });

  it('lists the three values for an unknown objectives.repair', () => {
    const answer = check(filled(0.3, 'repair: somehow'));
    assert.ok(answer.ok);
    const findings = answer.result.files.flatMap((file) => file.findings);
    assert.ok(findings.some(({ message }) => /in-place.*anywhere.*replace/.test(message)));
  });

  it('warns if saved stores show that a repair has left its zone, and replaces the store there', () => {
    // Of 10,000 Regions, z1 holds 7,300. Each other zone has a second replica of 1,350.
    const stores = [0, 5675, 5675, 7300, 5675, 5675].map((regions, index) => ({
      store: {
        id: index + 1,
        address: `10.0.${(index % 3) + 1}.${11 + Math.floor(index / 3)}:20160`,
        state_name: regions === 0 ? 'Down' : 'Up',
        labels: [
          { key: 'zone', value: `z${(index % 3) + 1}` },
          { key: 'host', value: `h${index + 1}` },
        ],
      },
      status: {
        capacity: '1800GiB',
        available: `${1800 - regions / 5}GiB`,
        used_size: `${regions / 5}GiB`,
        region_count: regions,
        region_size: regions * 256,
        leader_count: regions === 0 ? 0 : 2000,
      },
    }));
    const files: InputFile[] = [
      ...filesOf(six),
      { path: 'state/store.json', text: JSON.stringify({ count: 6, stores }), state: true },
    ];
    const [sized, explained] = [size(files), why(files)];
    assert.ok(sized.ok && explained.ok);
    assert.equal(sized.result.outcome.conditions.find(({ what }) => what === 'repair')?.status, 'warning');
    assert.match(sized.result.repairPrice ?? '', /\b27\s%.*Add .* z1\b/);
    assert.ok(explained.result.next.some(({ title }) => /new stores\D* z1\b/.test(title)));
  });
});

describe('the limits of the disks', () => {
  const [three, small] = [
    { ...six, stores: 3 },
    { ...six, diskBytes: 20 * gib },
  ];
  for (const [name, files, fills] of [
    ['nine stores', filesOf({ ...six, stores: 9 }), [(74 * 2) / 3, (74 * 8) / 9, 74]],
    ['stores without labels', filesOf({ ...six, labels: 'none' }), [(74 * 5) / 6, 74]],
    ['isolated zones', filesOf({ ...six, labels: 'isolated' }), [74 / 2, 74]],
    [
      'a PD that refuses other zones',
      replaced(filesOf(six), 'server_configs', '# regionwise: version=v5.0.1\nserver_configs'),
      [74 / 2, 74],
    ],
    ['disks of 20 GiB, of which TiKV reserves 6 and ext4 1', filesOf(small), [65 / 2, 65]],
    ['three stores, which repair nothing', filesOf(three), []],
  ] as const)
    it(`lists those that differ for ${name}`, () => {
      const rows = holdsOf(descriptionOf(files)).fills?.rows ?? [];
      assert.equal(rows.length, fills.length);
      for (const [index, { fill }] of rows.entries())
        assert.ok(Math.abs(100 * fill - (fills[index] ?? 0)) < 0.2, `${fill}`);
    });

  for (const [disk, reserve, usable] of [
    [1, '0MB', 0.74],
    [10, '0MB', 7.4],
    [8, '5GB', 0.95 * 8 - 5 - 1],
    [15, '5GB', 0.95 * 15 - 5 - 1],
    [50, '5GB', 0.75 * 50 - 1],
    [5, '5GB', 0],
  ] as const)
    it(`lets data take ${usable} of ${disk} GiB with a reserve of ${reserve}`, () => {
      const files = filesOf({ ...three, diskBytes: disk * gib });
      const described = descriptionOf(
        replaced(files, '  pd:\n', `  tikv: { storage.reserve-space: ${reserve} }\n  pd:\n`),
      );
      assert.ok(Math.abs((holdsOf(described).usedBytes ?? -gib) / gib - 3 * usable) <= 0.02 * usable);
      assert.match(
        render(holdingsOf(described)[0]?.titles[0] ?? '', 'en'),
        usable > 0 ? /^Fits [1-9]/ : /storage\.reserve-space/,
      );
    });

  // The reserve and its placeholder file take 6 GiB.
  for (const [disk, status] of [
    [5, 'failed'],
    [6, 'failed'],
    [8, 'ok'],
  ] as const)
    it(`is ${status} for 100 MB on disks of ${disk} GiB`, () => {
      const answer = size(
        filesOf({ ...three, diskBytes: disk * gib }, 'workload: { sizeOnDisk: 100 MB, qps: 100 }'),
      );
      assert.ok(answer.ok);
      assert.equal(answer.result.outcome.status, status);
    });

  it('counts small volumes, whose Raft logs shrink as stores are added', () => {
    const answer = size(filesOf({ ...three, diskBytes: 10 * gib }, 'workload: { data: 10 GB, qps: 100 }'));
    assert.ok(answer.ok);
    assert.equal(answer.result.needs.find(({ component }) => component === 'tikv')?.because, 'disk-space');
  });

  for (const key of ['innodbSize', 'exportSize', 'data', 'sizeOnDisk'])
    it(`keeps the range in MySQL once ${key} is entered`, () => {
      const [bare = 0, entered = Infinity] = ['', `workload: { ${key}: 2 TB, qps: 30000 }`].map((plan) => {
        const range = holdsOf(descriptionOf(filesOf(six, plan))).innodbSize;
        return range ? range.high / range.low : undefined;
      });
      assert.ok(entered < 1.02 * bare, `${entered} against ${bare}`);
    });
});
