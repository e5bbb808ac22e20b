import { strict as assert } from 'node:assert';
import { ordersOf } from '#core/answers/size/verdict/accepted-orders';
import { once } from '#core/base/collections/remembered';
import { sizeSummary } from '#core/present/summaries/size';
import { summaryMarkdown } from '#core/present/summary-markdown';
import { describedIn } from '../../generate/reshape/clusters';
import { size } from '../../lazy-size/library';
import { filesOf, type Shape } from '../../model/capacity/clusters';
import { stated } from '../../stated';
import { threeZones } from '../../three-zones';

/** The machines have 10 cores and 1 TB for each store. */
function sized(shape: Shape, plan: string, set: readonly string[] = []) {
  const answer = size(filesOf(shape, plan), { flags: { set } });
  return answer.ok ? answer.result : assert.fail(answer.problem);
}

const tikvOf = (...input: Parameters<typeof sized>) => sized(...input).needs[0] ?? assert.fail();
/** Returns only the number of stores for `six`, which needs no verdict and no dates. */
const storesFor = (plan: string) => ordersOf(describedIn(filesOf(six, plan)))[0]?.count.mid ?? assert.fail();
const percent = (share: number) => Math.round(100 * share);
const [three, six] = [
  { tikv: [1, 1, 1], isIsolated: true },
  { tikv: [2, 2, 2], isIsolated: true },
];

describe('the arithmetic of a count', () => {
  it('explains the jump from 3 to 9 stores @all', () => {
    // Each zone holds 900 GB. After a loss, one store holds them all with 6 stores, and two share them with 9.
    const result = sized(three, 'workload: { sizeOnDisk: 2.7 TB }');
    const basis = result.needs[0]?.basis ?? assert.fail();
    assert.deepEqual(
      basis.rows.map(({ count, allUp, use }) => [count, percent(allUp), percent(use)]),
      [
        [3, 90, 90],
        [6, 45, 90],
        [9, 30, 45],
      ],
    );
    const text = summaryMarkdown(sizeSummary(result, { language: 'en' }), 'en', 'all');
    assert.match(text, /Why 9 TiKV: disk space.*3 TiKV keep no room for a repair/s);
  });

  // Without `isolation-level`, PD may also use the other zones.
  for (const [isIsolated, disks] of [
    [true, /would need 90 % of the space on a disk in the same zone/],
    [false, /would need an average of .* on each remaining disk/],
  ] as const)
    it(`says which disks a repair fills ${isIsolated ? 'with' : 'without'} isolation`, () => {
      const plan = `workload: { sizeOnDisk: ${isIsolated ? 2.7 : 4.4} TB }`;
      assert.match(`${tikvOf({ ...six, isIsolated }, plan).basis?.sentence}`, disks);
    });

  it('counts in disks if only their fill is known', () => {
    const answer = size(threeZones('observed: { storeUsed: 75 % }'));
    const { total = 0, headings = [] } = (answer.ok && answer.result.needs[0]?.basis) || {};
    // Six disks at 75 % hold as much as 4.5 full ones.
    assert.deepEqual([total.toFixed(1), headings[0]], ['4.5', 'TiKV']);
  });

  const sums = [
    ['workload: { sizeOnDisk: 4 TB, growth: 25 % }', '4 TB today × 1.25 (growth) = 5 TB'],
    [
      'workload: { data: 2 TB, growth: 50 % }\nformulas: { disk_per_byte: 0.5, raft_log: 0 B, mvcc_garbage: 0 B }',
      '2 TB before compression × 1.5 (growth) × 3 replicas × 0.5 (compressed) = 4.5 TB',
    ],
  ] as const;
  for (const [plan, sum] of sums) it(`is ${sum}`, () => assert.equal(tikvOf(six, plan).basis?.sum, sum));

  it('shows no fewer stores than there are without a saving, because three would repair nothing', () => {
    const needsCell = (plan: string) => {
      const cell = sizeSummary(sized(six, plan), { language: 'en' }).table?.rows[0]?.[2];
      return typeof cell === 'string' ? cell : cell?.text;
    };
    assert.deepEqual(['workload: { data: 100 GB }', 'observed: { storeUsed: 20 GB }'].map(needsCell), [
      '6 are enough for the data',
      '6 are enough for the data',
    ]);
  });
});

describe('growth in bytes', () => {
  // 20 GB a day are 7.3 TB in a year.
  const later = once(() => storesFor('workload: { data: 7.3 TB, qps: 5k }'));
  for (const data of ['', 'data: 0, ', 'data: 1 MB, ', 'data: 10 GB, '])
    it(`needs the stores of the later data, from “${data}”`, () =>
      assert.equal(storesFor(`workload: { ${data}growth: 20 GB/day, qps: 5k }`), later()));

  it('says beside the verdict that a database of unknown size is taken to be empty', () => {
    const assumes = (data: string) =>
      stated(sized(six, `workload: { ${data}growth: 1 GB/day, qps: 100 }`).outcome, 'assumes');
    assert.deepEqual(
      ['', 'data: 0, '].map((data) => assumes(data).includes('starts empty')),
      [true, false],
    );
  });

  it('does not multiply the placeholder files', () => {
    // Each disk of 1 TB has a placeholder of 10 GB. The other 6 GB grow with the data, from 10 GB to 375 GB.
    const result = sized(
      three,
      'workload: { data: 10 GB, growth: 1 GB/day }\nobserved: { storeUsed: 16 GB }',
    );
    assert.equal(Math.round(16 * result.storageGrowth), Math.round(10 + 6 * 37.5));
  });

  for (const used of ['10.1 GB', '11 GB', '13 GB'])
    it(`orders as many stores as without a measurement if ${used} are nearly all placeholder`, () => {
      const workload = 'workload: { data: 10 GB, growth: 10 GB/day }';
      const measured = storesFor(`${workload}\nobserved: { storeUsed: ${used} }`);
      assert.ok(measured > 6);
      assert.equal(measured, storesFor(workload));
    });
});

describe('the headline', () => {
  // Each zone of six stores may hold 790 GB after a loss.
  const ticks = [
    ['{ low: 1 TB, mid: 1.5 TB, high: 2 TB }', 'The nodes are enough for today’s workload'],
    ['{ low: 1 TB, mid: 1.5 TB, high: 3 TB }', 'The nodes are probably enough for today’s workload'],
  ];
  for (const [bytes, headline] of ticks)
    it(`is “${headline}” for ${bytes}`, () =>
      assert.equal(sized(six, `workload: { sizeOnDisk: ${bytes}, qps: 100 }`).outcome.headline, headline));

  it('asks whether each store has a disk of its own, if that would cancel the order @all', () => {
    const files = filesOf({ ...six, storesPerMachine: 2 }, 'workload: { sizeOnDisk: 6 TB }').map((file) => ({
      ...file,
      text: file.text.replace(/port: 2016(\d), /g, '$&data_dir: /nvme$1/tikv, '),
    }));
    const answer = size(files);
    assert.match(
      answer.ok ? answer.result.outcome.headline : '',
      /^Does each TiKV have a disk of its own\? If not, add 6/,
    );
    assert.match(answer.ok ? stated(answer.result, 'own-disks') : '', /^No TiKV has to be bought if/);
  });

  it('names the cause if no count helps, and the present figures stay @all', () => {
    // The new machines go to zones with a label. The machine without one keeps a copy of everything.
    const files = filesOf(
      { tikv: [2, 2, 2], storesPerMachine: 2, replicas: 5 },
      'workload: { data: 8 TB }',
    ).map((file) => ({ ...file, text: file.text.replace(/zone: z3, (?=rack: r0, host: h10.0.3.2)/g, '') }));
    const answer = size(files);
    assert.ok(answer.ok);
    const { outcome, noRemedy, needs, additions } = answer.result;
    assert.deepEqual([outcome.status, needs[0]?.present, additions], ['failed', 12, []]);
    assert.match(noRemedy ?? '', /10\.0\.3\.2.* Check its labels/);
  });
});

describe('the remedies', () => {
  it('also grow a small disk of Prometheus @all', () => {
    const files = filesOf(six, 'workload: { sizeOnDisk: 3 TB }').map((file) => ({
      ...file,
      text: file.path.endsWith('plan.yaml')
        ? file.text.replace('hardware: { ', '$&monitoring: { disk: 20 GB }, ')
        : `${file.text}monitoring_servers: [{ host: 10.0.9.9 }]\n`,
    }));
    const answer = size(files);
    const byNodes = answer.ok ? answer.result.remedies.find(({ kind }) => kind === 'nodes') : undefined;
    assert.match(byNodes?.title ?? '', /^Add 3 TiKV and grow the disk of Prometheus/);
    assert.deepEqual(byNodes?.remains, []);
  });
});

describe('--set', () => {
  const plan = 'workload: { sizeOnDisk: 3 TB }';

  it('takes the last value of a repeated key', () => {
    const set = ['hardware.default.disk=1TB', 'hardware.default.disk=2TB'];
    assert.equal(tikvOf(six, plan, set).short, null);
  });

  it('takes keys that are valid only together', () => {
    const set = ['workload.statements.write=30%', 'workload.statements.pointGet=70%'];
    assert.equal(tikvOf(six, plan, set).count.mid, 9);
  });

  const refusals = [
    ['hardware.default.disk', /KEY=VALUE/],
    ['hardware.default.disc=2TB', /disk/],
    ['hardware.default.disk=much', /much/],
    ['hardware.default.disk=3.840 GB', /3840 GB/],
    ['sites=[{zone: a', /--set sites/],
  ] as const;
  for (const [text, cause] of refusals)
    it(`refuses ${text}`, () => {
      const answer = size(filesOf(six, plan), { flags: { set: [text] } });
      assert.match(answer.ok ? '' : answer.problem, cause);
    });
});
