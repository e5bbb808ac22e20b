import { strict as assert } from 'node:assert';
import { costIn, serviceLines } from '#core/answers/size/prices/bill';
import { sum } from '#core/base/collections/sum';
import { render } from '#core/base/messages/message';
import { toEnd } from '#core/base/steps';
import { arrangementsOf, minMachineCount } from '#core/generate/design/arrangements';
import { closeReadsOffer } from '#core/generate/design/bill/close-reads';
import { candidateOf, type DesignCandidate } from '#core/generate/design/candidate';
import { describeCandidate } from '#core/generate/design/files';
import { designNewCluster } from '#core/generate/design/new-cluster';
import { readWish, type Wish } from '#core/generate/design/wish';
import { survive } from '#core/index';
import type { Design } from '#core/model/results/design-result';
import { size } from '../../lazy-size/library';
import { catalogue, designed, type Options, screenOf } from './wishes';

const prices = 'prices: { traffic: 0.02 USD/GB, s3: 0.02 USD/GB/month }\n';

function plan(workload: string, rest = '', objectives = 'survive: zone'): string {
  return `workload: { ${workload} }\nobjectives: { ${objectives} }\n${prices}${catalogue}${rest}`;
}

function wishOf(text: string): Wish {
  const read = readWish({ path: 'shop.plan.yaml', text }, { language: 'en' });
  assert.ok(read.ok);
  return read.result;
}

/** The fewest machines in three zones. */
function smallest(): DesignCandidate {
  const wish = wishOf(plan('data: 1 GB'));
  const [arrangement] = arrangementsOf(wish, [3]);
  assert.ok(arrangement);
  const candidate = candidateOf(arrangement, (role) => {
    const machine = wish.machines.find((one) => one.for?.includes(role));
    return machine && { machine, count: minMachineCount(arrangement, role) };
  });
  assert.ok(candidate);
  return candidate;
}

function cheapest(text: string, options?: Options): Design {
  const [design] = designed(text, options).result.designs;
  assert.ok(design);
  return design;
}

function lineOf({ bill }: Design, what: string) {
  const line = bill.find((one) => one.what === what);
  assert.ok(line, `the bill has no ${what}`);
  return line.costPerMonth;
}

function notesOf(text: string, options?: Options): string {
  return screenOf(designed(text, options).result, 'all').text;
}

const growing = plan(
  'data: 200 GB, qps: 2k, growth: 20 GB/day, qpsGrowth: 50 %/year',
  'backups: { snapshots: 2 }\n',
);

describe('the bill of a design', () => {
  it('adds up to its cost, which is the total of `size` for its files', () => {
    const design = cheapest(growing);
    assert.deepEqual(design.bill.map(({ what }) => what).sort(), [
      'backups',
      'pd',
      'tidb',
      'tikv',
      'traffic',
    ]);
    assert.ok(Math.abs(sum(design.bill.map((line) => line.costPerMonth.mid)) - design.costPerMonth) < 0.005);
    const sized = size(designed(growing).files);
    assert.ok(sized.ok);
    const total = sized.result.figures.find(({ name }) => name === 'total.cost');
    assert.ok(Math.abs((total?.value ?? 0) - design.costPerMonth) < 0.05, `${total?.value}`);
    const { low, mid, high } = lineOf(design, 'traffic');
    assert.ok(low < mid && mid < high);
  });

  // A MB/s between zones costs 52.56 USD a month. A third of the leaders and copies are in the same zone.
  const gets = 'statements: { pointGet: 100 % }, data: 100 GB, qps: 3k';
  for (const [what, workload, formulas, mbps] of [
    ['3,000 rows of 1 kB a second', gets, 'mean_load: 100 %', 2],
    // Each request adds 300 B, and the idle cluster adds 100 kB/s. Two thirds of both cross.
    ['those rows with the fixed costs', gets, 'mean_load: 100 %, overhead_factor: 1', 2.67],
    ['half of them on average', gets, 'mean_load: 50 %', 1],
    ['the QPS of the horizon', `${gets}, qpsGrowth: 200 %/year`, 'mean_load: 100 %', 6],
    [
      'two replicas of all new data, at any mean load',
      `${gets}, growth: 8.64 GB/day`,
      'mean_load: 50 %',
      1.2,
    ],
    [
      'reads of 10 % scans',
      'reads: 100 %, data: 100 GB, qps: 3k',
      'mean_load: 100 %, scans_of_reads: 10 %',
      4.1,
    ],
  ] as const)
    it(`charges ${mbps} MB/s for ${what}`, () => {
      const onlyRows = formulas.includes('overhead_factor') ? '' : ', overhead_factor: 0';
      const wish = wishOf(plan(workload, `formulas: { ${formulas}${onlyRows} }\n`));
      const mid = costIn({ bill: serviceLines(describeCandidate(wish, smallest()), 12) }, 'traffic');
      assert.ok(Math.abs(mid / 52.56 - mbps) < 0.01, `${mid / 52.56}`);
    });

  it('names the defaults behind its disks and its traffic, unless the plan replaces them', () => {
    const keys = /compression_ratio.*4\.5\sTB|workload\.growth and|rows of 1\skB/;
    const named = (text: string) =>
      designed(text, { isBrief: true }).result.assumptions.filter((one) => keys.test(one)).length;
    assert.equal(named(plan('data: 833 GB, qps: 1k')), 3);
    const formulas = 'formulas: { compression_ratio: 0.5, crossing_traffic: 1 MB/s }\n';
    assert.equal(named(plan('data: 833 GB, qps: 1k, growth: 1 %/year', formulas)), 0);
  });

  it('shows how little of the data in S3 the Compute Nodes cache', () => {
    const tables = 'tables: [{ name: facts, rows: 5e9, row: 1 kB, tiflash: 2 }], qps: 1k';
    const text = plan(
      tables,
      '  - { name: olap, cpu: 32, memory: 128 GiB, disk: 250 GB, price: 900 USD/month, for: [tiflash] }\n',
    );
    const { computeCache } = cheapest(text, { isBrief: true });
    assert.ok(computeCache && computeCache.share > 0 && computeCache.share < 0.5);
    assert.match(notesOf(text, { isBrief: true }), /cache [\d.]+\s%/);
  });
});

describe('buying in steps', () => {
  it('starts with fewer of the same machines, and ends with the design', () => {
    const { purchases, nodes } = cheapest(growing);
    assert.deepEqual(
      purchases.map(({ month }) => month),
      [0, ...purchases.slice(0, -1).map(({ untilMonth }) => untilMonth)],
    );
    assert.equal(purchases.at(-1)?.untilMonth, 12);
    for (const { component, count } of nodes) {
      const added = purchases.flatMap((one) => one.nodes.filter((own) => own.component === component));
      assert.equal(sum(added.map((one) => one.added)), count);
    }
    const [first, second] = purchases;
    assert.ok(first && second);
    const stores = (own: typeof first.nodes) => own.find(({ component }) => component === 'tikv')?.count;
    assert.equal(
      stores(first.nodes),
      stores(cheapest(growing, { horizon: first.untilMonth, isBrief: true }).nodes),
    );
    assert.match(notesOf(growing), /Buy \d TiKV.*\d TiKV.* month \d/);
  });

  it('buys everything at once if there is no growth @all', () => {
    const text = plan('data: 500 GB, qps: 20k');
    assert.equal(cheapest(text).purchases.length, 1);
    assert.doesNotMatch(notesOf(text), /Buy /);
  });
});

describe('close reads', () => {
  const close = 'data: 500 GB, qps: 20k, costPerQuery: simple, replicaRead: closest-replicas';

  for (const [platform, label] of [
    ['tiup', /tidb_servers:\n.*\n {4}config:\n {6}labels: \{ zone: z1 \}/],
    ['kubernetes', /location-labels = \["zone", "host"\]/],
  ] as const)
    it(`get the label zone and a TiDB in each zone with ${platform}${platform === 'kubernetes' ? ' @all' : ''}`, () => {
      const { files } = designed(plan(close), { platform, isBrief: true });
      assert.match(files[0]?.text ?? '', label);
      const tidb = cheapest(plan(close), { platform, isBrief: true }).nodes.find(
        ({ component }) => component === 'tidb',
      );
      assert.deepEqual(Object.values(tidb?.byZone ?? {}), [1, 1, 1]);
      const sized = size(files);
      assert.equal(
        sized.ok && sized.result.needs.find(({ component }) => component === 'tidb')?.count.mid,
        3,
      );
      const survived = survive(files, { require: 'zone' });
      assert.ok(survived.ok && survived.result.outcome.status !== 'failed');
    });

  it('are left out of a design in one zone', () => {
    assert.match(
      notesOf(plan(close, '', 'survive: host'), { isBrief: true }),
      /not use workload\.replicaRead/,
    );
  });

  it('are offered at the price of their design, and only if they save money', () => {
    const offered = (qps: string) => {
      const wish = wishOf(plan(`data: 500 GB, qps: ${qps}, costPerQuery: simple`));
      const search = (own: Wish) => designNewCluster(own, [3]);
      const { found } = toEnd(search({ ...wish, isTrial: true }));
      assert.ok(found);
      return toEnd(closeReadsOffer(wish, found, search))
        .map((one) => render(one, 'en'))
        .join();
    };
    const cost = Math.round(
      cheapest(plan(close), { platform: 'tiup', isBrief: true }).costPerMonth,
    ).toLocaleString('en');
    assert.match(offered('20k'), new RegExp(`closest-replicas.*then costs ${cost} USD`));
    assert.doesNotMatch(offered('100'), /closest-replicas/);
  });

  it('are the first suggestion if the budget is missed', () => {
    const budget = `survive: zone, budget: ${Math.ceil(cheapest(plan(close), { platform: 'tiup', isBrief: true }).costPerMonth)} USD/month`;
    const { instead } = designed(plan('data: 500 GB, qps: 20k, costPerQuery: simple', '', budget)).result;
    assert.match(instead[0] ?? '', /^With `replicaRead: closest-replicas`/);
  });
});
