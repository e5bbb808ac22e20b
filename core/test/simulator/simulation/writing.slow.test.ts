import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { randomStream } from '#core/base/random';
import { simulateScenario } from '#core/commands/simulate';
import { zoned } from '../../cluster-of';
import { size } from '../../lazy-size/command';

const minute = 60_000;
const monthMs = (365 * 86_400_000) / 12;

function planOf(table: string, disk = '500 GB', growth = '2 GB/day'): string {
  return `version: v8.5.1
workload: { growth: ${growth}, tables: [{ name: t, row: 1000 B, ${table} }] }
hardware: { tikv: { disk: ${disk} } }
`;
}

function filesOf(topology: string, plan: string) {
  return [
    { path: 'topology.yaml', text: topology },
    { path: 'topology.plan.yaml', text: plan },
  ];
}

function play(events: readonly string[], rest: string, plan: string, topology = zoned(3, 2)) {
  const list = events.length === 0 ? '' : `events: [${events.map((event) => `{ at: ${event} }`).join(', ')}]`;
  const scenario = { path: 'a.scenario.yaml', text: `topology: topology.yaml\n${list}\n${rest}\n` };
  const answer = simulateScenario([...filesOf(topology, plan), scenario], {
    scenario: scenario.path,
    language: 'en',
  });
  if (!answer.ok) assert.fail(render(answer.problem, 'en'));
  return answer.result;
}

describe('the month in which a growing cluster runs low on space', () => {
  for (const seed of [1, 2, 3, 4]) {
    it(`is that of size, seed ${seed}`, () => {
      const random = randomStream(seed, 'growth');
      const [hosts, diskGb] = [1 + random.below(3), 300 + 100 * random.below(8)];
      const primary = ['random', 'auto_random', 'auto_increment'][seed % 3];
      // One copy takes about 0.44 of its bytes on a disk: the disks start 20 to 55 % full.
      const dataGb = hosts * diskGb * (0.45 + random.below(80) / 100);
      const growth =
        seed % 2 === 0
          ? `${4 + random.below(6)} %/month`
          : `${Math.round(dataGb / (5 + random.below(10)))} GB/month`;
      const plan = planOf(`rows: ${Math.round(dataGb * 1e6)}, primary: ${primary}`, `${diskGb} GB`, growth);
      const sized = size(filesOf(zoned(3, hosts), plan), { language: 'en' });
      const expected = sized.ok ? sized.result.growth.find(({ limit }) => limit === 'lowSpace') : undefined;
      assert.ok(expected !== undefined, plan);
      const until = `until: ${Math.ceil(30.5 * (1.1 * expected.month + 2))} d`;
      const month =
        (play([], `writes: plan\n${until}`, plan, zoned(3, hosts)).writes?.lowSpaceMs ?? 0) / monthMs;
      const shown = `${month} against ${JSON.stringify(expected)}\n${plan}`;
      // `size` counts whole months.
      assert.ok(month >= expected.low - 1 && month <= (expected.high ?? month) + 1, shown);
      assert.ok(Math.abs(month - expected.month) <= 1 + 0.05 * expected.month, shown);
    });
  }
});

describe('all that is accepted reaches the disks', () => {
  for (const keys of ['random', 'auto_random', 'auto_increment, indexes: 1']) {
    it(`of a small table with the key ${keys}`, () => {
      const write = '0 s, do: write, table: t, rate: 5 MB/s, for: 6 h';
      const plan = `${planOf(`rows: 1e5, primary: ${keys}`)}formulas: { compression_ratio: 0.5, space_amplification: 1.2 }`;
      const { series = [], writes } = play([write], '', plan, zoned(3, 1));
      const grown = (series.at(-1)?.usedBytes ?? 0) - (series[0]?.usedBytes ?? 0);
      const log = grown - 3 * 0.6 * (writes?.acceptedBytes ?? 0);
      assert.ok(log >= 0 && log <= 3 * 10 * 1024 ** 3, `${log}`);
    });
  }
});

it('gives empty Regions no Raft log, and no store limit', () => {
  const { series = [], verdict } = play(
    ['1 min, do: split, table: t, regions: 1000'],
    'until: 5 min',
    planOf('rows: 1, primary: random'),
  );
  assert.ok((series.at(-1)?.usedBytes ?? 0) - (series[0]?.usedBytes ?? 0) < 1e6);
  assert.doesNotMatch(verdict.sentence, /store limit/);
});

describe('a store whose leaders were evicted', () => {
  const store = '10.0.1.2:20160';
  const fills = {
    writes: ['1 min, do: write, rate: 100 MB/s, for: 1 h', '2 h, do: delete, table: t, share: 90 %'],
    'something else': [`1 min, fail: "store=${store}", how: fullDisk`, `2 min, heal: "store=${store}"`],
  };
  for (const [cause, events] of Object.entries(fills)) {
    it(`takes none after ${cause} had filled its disk`, () => {
      const evict = `0 s, do: evictLeader, store: "${store}"`;
      const { stores, series = [] } = play(
        [evict, ...events],
        'until: 6 h',
        planOf('rows: 5e7, primary: random', '50 GB'),
      );
      assert.ok(cause !== 'writes' || series.some(({ fullest }) => fullest > 0.8));
      assert.equal(stores.find(({ address }) => address === store)?.after.leaders, 0);
    });
  }
});

describe('DR auto-sync under writes', () => {
  const twoSites = zoned(3, 2, {
    'replication-mode':
      '{ replication-mode: dr-auto-sync, dr-auto-sync: { label-key: dc, primary: east, dr: west } }',
  }).replace(/zone: z(\d),/g, (all, zone) => `${all} dc: ${zone === '3' ? 'west' : 'east'},`);
  const plan = planOf('rows: 2e8, primary: auto_increment');

  it('is back in sync only once the DR stores have caught up', () => {
    const events = [
      '0 s, do: write, rate: 50 MB/s, for: 3 h',
      '1 min, fail: zone=z3, how: power',
      '29 min, heal: zone=z3',
    ];
    const { stores, drAutoSync } = play(events, 'until: 3 h', plan, twoSites);
    const caughtUpMs = Math.max(...stores.map(({ catchUp }) => catchUp?.endsMs ?? 0));
    assert.ok(caughtUpMs > 32 * minute, `${caughtUpMs}`);
    assert.deepEqual(
      [drAutoSync?.states.at(-1)?.state, drAutoSync?.states.at(-1)?.tMs],
      ['sync', caughtUpMs],
    );
  });

  it('blocks all writes to the last Region of a table, or none', () => {
    const written = ['z3h1', 'z3h2'].map((host) => {
      const events = ['0 s, do: write, table: t, rate: 1 MB/s, for: 1 min', `0 s, fail: host=${host}`];
      return play(events, 'until: 1 min', plan, twoSites).series?.[0]?.written;
    });
    assert.deepEqual(written.toSorted(), [0, 1e6]);
  });
});
