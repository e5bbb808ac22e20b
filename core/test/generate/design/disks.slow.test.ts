import { strict as assert } from 'node:assert';
import { shownDesigns } from '#core/model/results/design-result';
import { roleTable } from '#core/present/summaries/size/table';
import { toValue } from '#core/present/summary';
import { size } from '../../lazy-size/library';
import { ask, designed, screenOf } from './wishes';

const zone = 'objectives: { survive: zone }\n';
const servers = (available: number, more = '') =>
  `catalogue: [{ name: server, cpu: 48, memory: 192 GiB, disk: 3.2 TB, available: ${available}${more} }]\n`;

/** Returns the row of TiKV in the table of `size` for a design's files. */
function sizeRow(files: Parameters<typeof size>[0]) {
  const sized = size(files);
  assert.ok(sized.ok);
  const [, has, needs, , , disk] = (roleTable(sized.result, 'en').rows[0] ?? []).map(
    (cell) => toValue(cell).text,
  );
  return { status: sized.result.outcome.status, has, needs, disk };
}

describe('the disks of a design', () => {
  // A store needs a store without the same Region to rebuild on, and `isolation-level` keeps it within its zone.
  const rows = [
    ['three stores', 'workload: { innodbSize: 300 GB, qps: 1k }\n', { machine: 'blocked' }],
    ['stores in one zone', 'workload: { sizeOnDisk: 20 TB, qps: 1k }\n', { machine: 'rebuilds' }],
    [
      'three zones',
      `workload: { exportSize: 9 TB, qps: 1k }\n${zone}`,
      { machine: 'rebuilds', waitsFor: 'zone' },
    ],
    ['shared servers', `workload: { innodbSize: 350 GB, qps: 1k }\n${servers(3)}`, { machine: 'blocked' }],
  ] as const;
  for (const [name, plan, repair] of rows)
    it(`${name}: says what PD rebuilds, and gives the fill that size shows for the files`, () => {
      const { result, files } = designed(plan, { isBrief: true });
      const [design] = result.designs;
      assert.deepEqual(design?.repair, repair);
      assert.equal(design.disks?.isEstimated, !plan.includes('sizeOnDisk'));
      assert.equal(Number.parseInt(sizeRow(files).disk ?? '', 10), Math.round(100 * design.disks.fill));
    });

  it('gives no count to start with if the space on disk is known', () => {
    assert.equal(designed(rows[1][1]).result.designs[0]?.firstLoad, undefined);
  });

  it('starts with no more stores than the first purchase has, also with two on each machine', () => {
    const { result } = designed(`workload: { innodbSize: 40 TB, qps: 1k, growth: 100 %/year }
sharing: [tikv]
catalogue: [{ name: large, cpu: 48, memory: 192 GiB, disk: 8 TB }]
`);
    assert.ok(result.designs.length > 0);
    for (const { firstLoad, purchases } of result.designs)
      assert.ok((firstLoad?.count ?? 0) <= (purchases[0]?.nodes[0]?.count ?? 0));
  });

  describe('where nine stores start nearly empty', () => {
    const plan = `workload: { innodbSize: 5 TB, qps: 10k, growth: 30 %/year }\n${zone}`;
    let answer: Extract<ReturnType<typeof ask>, { ok: true }>['result'];
    before(() => {
      const asked = ask(plan);
      assert.ok(asked.ok);
      answer = asked.result;
    });

    it('offers six, which rebuild a machine up to half of the limit of 74 %, and which size accepts', () => {
      const [nine] = shownDesigns(answer.result);
      const six = answer.result.designs.at(-1);
      assert.deepEqual([nine?.nodes[0]?.count, six?.name, six?.nodes[0]?.count], [9, 'fewer-stores', 6]);
      assert.ok(Math.abs((six?.repair?.maxFill ?? 0) - 0.74 / 2) < 0.01);
      const { status, has, needs } = sizeRow(answer.files.at(-1) ?? []);
      assert.deepEqual([status, has, needs], ['ok', '6', '6']);
    });

    it('says only with --all that six are enough to load and measure, and calls no lower count a need', () => {
      const [nine] = shownDesigns(answer.result);
      assert.equal(nine?.firstLoad?.count, 6);
      assert.ok(Math.abs(nine.firstLoad.fill - ((nine.disks?.fill ?? 0) * 9) / 6) < 0.005);
      const { text } = screenOf(answer.result, 'all');
      assert.match(text, /\b6 TiKV .*load the data.* other 3/);
      assert.doesNotMatch(screenOf(answer.result).text, /load the data/);
      assert.doesNotMatch(text, /are needed/);
    });

    for (const objective of ['repair: anywhere', 'rebuild: host'])
      it(`keeps the room for a repair in every design if the plan has ${objective}${objective === 'repair: anywhere' ? ' @all' : ''}`, () => {
        const text = plan.replace('survive: zone', `survive: zone, ${objective}`);
        const { result } = designed(text, { onlyCheapest: false, isBrief: true, written: 'recommended' });
        assert.ok(result.designs.every(({ name }) => name !== 'fewer-stores'));
      });
  });
});

describe('a catalogue with too few machines for separate roles', () => {
  const small = 'workload: { innodbSize: 350 GB, qps: 15k }\n';
  // A disk of 3.2 TB holds 74 %, or 2.37 TB. So 8.4 TB take four, and a fifth stays free for a repair.
  const rows = [
    ['three servers', small + servers(3), 3],
    ['three servers in three zones', small + zone + servers(4), 3],
    ['more data', `workload: { sizeOnDisk: 8.4 TB, qps: 1k }\n${servers(7)}`, 5],
    ['too much data', `workload: { sizeOnDisk: 8.4 TB, qps: 1k }\n${servers(4)}`, undefined],
    ['two servers', small + servers(2), undefined],
    ['servers that may not run TiDB', small + servers(3, ', for: [tikv, pd]'), undefined],
  ] as const;
  for (const [name, plan, machines] of rows)
    it(`${name}: ${machines ? `shares ${machines} machines, which size accepts` : 'has no design'}`, () => {
      const { result, files } = designed(plan, { isBrief: true });
      assert.deepEqual(
        result.designs[0]?.nodes.map((group) => [group.count, group.machines ?? group.count]),
        machines && [
          [machines, machines],
          [machines, 0],
          [3, 0],
        ],
      );
      if (machines) assert.equal(sizeRow(files).status, 'ok');
    });
});
