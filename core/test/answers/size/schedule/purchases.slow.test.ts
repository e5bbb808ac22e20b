import { strict as assert } from 'node:assert';
import { datesOf, deliveriesOf } from '#core/answers/size/schedule/deliveries';
import { ordersOf } from '#core/answers/size/verdict/accepted-orders';
import { budgetMark } from '#core/model/results/budget';
import { componentNames } from '#core/model/sizing/components';
import { asOf, type Dated, measuredCpu, nodePurchases, onDay, sized } from './dated-cluster';

const events = (...list: string[]) => `events: [${list.map((event) => `{ ${event} }`).join(', ')}]`;
const steady = 'sizeOnDisk: 6.85 TB, growthOnDisk: 11 GB/day, qps: 1k';
const busy = (...list: string[]): Dated => ({
  workload: `sizeOnDisk: 1 TB, qps: 20k, ${events(...list)}`,
  more: measuredCpu,
});

describe('the dated purchases', () => {
  // The figures are those of 1 January 2027. A line is: what, the last good day, and the last day of the nodes.
  const rows: readonly (readonly [string, Dated, readonly string[]])[] = [
    ['1.05 TB ÷ 11 GB are 95.5 days', { workload: steady }, ['3 TiKV 2027-04-06']],
    // Beside a measured fill, other files of 0 leave no placeholder file, so five disks hold 8 TB.
    [
      'a growth on disk is not converted beside a share: 1.4 TB ÷ 11 GB are 127.3 days',
      { workload: 'growthOnDisk: 11 GB/day, qps: 1k', more: 'observed: { storeUsed: 55 % }' },
      ['3 TiKV 2027-05-08'],
    ],
    [
      'nor beside another size on disk',
      {
        workload: 'sizeOnDisk: 3 TB, growthOnDisk: 11 GB/day, qps: 1k',
        more: 'observed: { storeUsed: 55 % }',
      },
      ['3 TiKV 2027-05-08'],
    ],
    [
      'a share needs no disk size: ln(65.83 / 55) / ln(1.4) years are 195.02 days',
      { workload: 'growth: 40 %, qps: 1k', more: 'observed: { storeUsed: 55 % }', hasDisks: false },
      ['3 TiKV 2027-07-15'],
    ],
    [
      'an added amount does not grow: ln(6.9 / 5) / ln(1.5) years are 289.9 days',
      {
        workload: `sizeOnDisk: 5 TB, growth: 50 %, qps: 1k, ${events('from: 2027-02-01, sizeOnDisk: 1 TB')}`,
      },
      ['3 TiKV 2027-10-17'],
    ],
    [
      'stores stay after a load that ends',
      {
        workload: `sizeOnDisk: 6 TB, qps: 1k, ${events('from: 2027/6/1, until: 30 June 2027, sizeOnDisk: 2.5 TB')}`,
      },
      ['3 TiKV 2027-05-31'],
    ],
    [
      'an event before asOf is in the figures, and does not end',
      { workload: `${steady}, ${events('from: 2026-12-01, until: 2027-02-01, sizeOnDisk: 3 TB')}` },
      ['3 TiKV 2027-04-06'],
    ],
    [
      'a sale of 60k QPS needs 6 TiDB',
      busy('from: 2027-11-11, until: 2027-11-12, qps: 3x'),
      ['3 TiDB 2027-11-10 2027-11-12'],
    ],
    [
      'factors apply first: 2 × 20k + 10k need 5 TiDB, and the 30k after that need 4',
      busy('from: 2027-06-01, qps: 10k', 'from: 2027-06-01, until: 2027-06-20, qps: 2x'),
      ['1 TiDB 2027-05-31', '1 TiDB 2027-05-31 2027-06-20'],
    ],
    [
      'nodes stay for a second sale within three months',
      busy('from: 2027-06-18, until: 2027-06-18, qps: 3x', 'from: 2027-08-08, until: 2027-08-08, qps: 1.5x'),
      ['1 TiDB 2027-06-17 2027-08-08', '2 TiDB 2027-06-17 2027-06-18'],
    ],
    [
      'nodes leave between sales that are further apart',
      busy('from: 2027-06-18, until: 2027-06-18, qps: 1.5x', 'from: 2027-11-11, until: 2027-11-12, qps: 3x'),
      ['1 TiDB 2027-06-17 2027-06-18', '1 TiDB again 2027-11-10 2027-11-12', '2 TiDB 2027-11-10 2027-11-12'],
    ],
  ];
  for (const [title, cluster, expected] of rows)
    it(title, () => {
      const described = onDay(cluster, 0);
      const lines = deliveriesOf(described, ordersOf(described), 12).map((delivery) => {
        const { more, component, isRepeat } = delivery;
        const { neededBy, until } = datesOf(delivery, asOf);
        return [more, componentNames[component], isRepeat && 'again', neededBy, until]
          .filter(Boolean)
          .join(' ');
      });
      assert.deepEqual(lines, expected);
    });

  it('price each stay of nodes that are given back by its days', () => {
    const cluster = busy(
      'from: 2027-03-01, until: 2027-03-01, qps: 3x',
      'from: 2027-11-11, until: 2027-11-12, qps: 3x',
    );
    const purchases = nodePurchases(sized({ ...cluster, more: `${measuredCpu}\nprices: { node: 1 USD/h }` }));
    assert.deepEqual(
      purchases.map(({ what, costInAll }) => [what, costInAll]),
      [
        ['3 TiDB', 3 * 24],
        ['3 TiDB again', 3 * 48],
      ],
    );
  });

  it('are explained with the share and the growth that the user stated', () => {
    const result = sized({
      workload: 'growth: 40 %, qps: 1k',
      more: 'observed: { storeUsed: 55 % }',
      hasDisks: false,
    });
    assert.match(result.workload, /\b40\s% a year/);
    assert.match(result.remedies[0]?.reasons?.[0]?.sum ?? '', /^6\D+× 55\s%\D+× 1\.4 /);
  });

  for (const [today, warns] of [
    ['2026-12-31', true],
    [asOf, false],
    ['2027-01-02', false],
  ] as const)
    it(`${warns ? 'warn' : 'do not warn'} on ${today} that the figures are from a later day`, () => {
      const { warnings = [] } = sized({ workload: 'sizeOnDisk: 1 TB, qps: 1k' }, today);
      assert.equal(
        warnings.some((text) => /asOf\D+1 January 2027/.test(text)),
        warns,
      );
    });

  it('have the day to order, and the day with fast growth', () => {
    const workload =
      'sizeOnDisk: 6.85 TB, growthOnDisk: { low: 8 GB/day, mid: 11 GB/day, high: 20 GB/day }, qps: 1k';
    const result = sized({ workload, more: 'objectives: { leadTime: 1m }' });
    const [first] = nodePurchases(result);
    // 1.05 TB ÷ 20 GB are 52.5 days. A month of 30.4 days is rounded up.
    assert.deepEqual(
      [first?.neededBy, first?.earliest, first?.orderBy],
      ['2027-04-06', '2027-02-22', '2027-03-06'],
    );
    assert.match(result.outcome.headline, /^Order 3 TiKV.* by 6 March 2027/);
  });

  for (const [leadTime, status, text] of [
    ['10 weeks', 'ok', /\b3 TiKV\D+26 January 2027\D+April 2027/],
    ['20 weeks', 'warning', /\b3 TiKV now\D+April 2027/],
    ['1 week', 'ok', /^$/],
  ] as const)
    it(`name a deadline beyond the horizon if a lead time of ${leadTime} reaches into it`, () => {
      const { outcome, laterOrder } = sized({
        workload: steady,
        more: `objectives: { leadTime: ${leadTime}, horizon: 1m }`,
      });
      assert.equal(outcome.status, status);
      assert.match(laterOrder ?? '', text);
    });

  for (const [qps, isOk] of [
    ['1.1x', true],
    ['100', false],
  ] as const)
    it(`an event with the QPS ${qps} beside a CPU that was measured at an unknown QPS ${isOk ? 'is' : 'is not'} counted`, () => {
      const workload = `sizeOnDisk: 1 TB, ${events(`from: 2027-06-01, qps: ${qps}`)}`;
      const { outcome } = sized({ workload, more: 'observed: { tidbCpu: 10 %, tikvCpu: 5 % }' });
      assert.equal(outcome.conditions.find(({ what }) => what === 'nodes')?.status, isOk ? 'ok' : 'unknown');
    });

  // After 730 days, 14.88 TB are expected on disks of 12 TB.
  for (const [sizeOnDisk, today, status, neededBy] of [
    ['6.85 TB', '2028-12-31', 'warning', '2027-04-06'],
    ['10 TB', '2027-06-01', 'failed', '2027-01-01'],
  ] as const)
    it(`${sizeOnDisk}, seen from ${today}: ${status}, because only figures prove a shortage`, () => {
      const result = sized(
        { workload: `sizeOnDisk: ${sizeOnDisk}, growthOnDisk: 11 GB/day, qps: 1k` },
        today,
      );
      assert.deepEqual([result.outcome.status, nodePurchases(result)[0]?.neededBy], [status, neededBy]);
      const marks = result.budgetsToday.map(budgetMark);
      assert.equal(marks.includes('failed'), status === 'failed');
      assert.equal(result.expected?.advice !== undefined, status === 'warning');
      assert.match(result.expected?.sentence ?? '', new RegExp(`${sizeOnDisk}\\D+1 January 2027`));
    });
});
