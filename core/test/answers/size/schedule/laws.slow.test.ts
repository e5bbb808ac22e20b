import { strict as assert } from 'node:assert';
import { deliveriesOf } from '#core/answers/size/schedule/deliveries';
import { firstStepsOf } from '#core/answers/size/schedule/steps';
import { ordersOf } from '#core/answers/size/verdict/accepted-orders';
import { type Dated, measuredCpu, onDay } from './dated-cluster';

const horizon = 24;

/** Returns the nodes of a component that are missing on one day, judged without any look ahead. */
function missingOn(dated: Dated, day: number, component: string): number {
  const order = ordersOf(onDay(dated, day), 0).find((one) => one.component === component);
  return order?.short ? order.count.mid - order.present : 0;
}

function firstOrder(dated: Dated, day = 0) {
  const described = onDay(dated, day);
  const [first] = firstStepsOf(described, ordersOf(described, horizon), horizon);
  assert.ok(first);
  return { ...first, daysLeft: first.daysLeft + day, daysToOrder: first.daysToOrder + day };
}

/** `{growth}` stands for the number of the growth, and `{events}` for further events. */
const clusters: readonly (Dated & { readonly growth: number; readonly tag?: string })[] = [
  { workload: 'sizeOnDisk: 6 TB, growthOnDisk: {growth} GB/day, events: [{events}]', growth: 13 },
  {
    workload: 'sizeOnDisk: 4 TB, growth: {growth} %, events: [{events}]',
    growth: 70,
    stores: 3,
    tag: ' @all',
  },
  {
    workload: 'growth: {growth} %, events: [{events}]',
    growth: 45,
    stores: 4,
    tag: ' @all',
    more: 'observed: { storeUsed: 40 % }',
  },
  {
    workload:
      'sizeOnDisk: 7 TB, growthOnDisk: {growth} GB/day, events: [{ from: 2027-02-01, sizeOnDisk: -2 TB }, {events}]',
    growth: 11,
    tag: ' @all',
  },
  {
    workload:
      'sizeOnDisk: 1 TB, qps: 20k, qpsGrowth: {growth} %, events: [{ from: 2027-11-11, until: 2027-11-20, qps: 3x }, { from: 2028-11-11, until: 2028-11-12, qps: 2x }, {events}]',
    growth: 30,
    more: measuredCpu,
  },
];

describe('the laws of dates', () => {
  for (const row of clusters) {
    const variant = ({ growth = row.growth, events = '', more = '' }): Dated => ({
      ...row,
      workload: row.workload.replace('{growth}', `${growth}`).replace('{events}', events),
      more: `${row.more ?? ''}\n${more}`,
    });
    const dated = variant({});

    describe(`${row.stores ?? 6} stores with ${dated.workload}${row.tag ?? ''}`, () => {
      it('has enough nodes up to its deadline, and too few on the next day and a week later', () => {
        const { component, daysLeft } = firstOrder(dated);
        const isShort = [-1, 0, 1, 7].map((days) => missingOn(dated, daysLeft + days, component) > 0);
        assert.deepEqual(isShort, [false, false, true, true]);
      });

      it('has the same deadline from every day, also from a later one', () => {
        const { daysLeft } = firstOrder(dated);
        for (const day of [17, daysLeft, daysLeft + 5])
          assert.equal(firstOrder(dated, day).daysLeft, daysLeft);
      });

      it('is never short if its orders are followed', () => {
        const described = onDay(dated, 0);
        const deliveries = deliveriesOf(described, ordersOf(described, horizon), horizon);
        // The demand is nearest to the nodes on the day before a delivery, after a return, and at the end.
        const days = [
          730,
          ...deliveries.flatMap(({ daysLeft, lastDay }) => [daysLeft, daysLeft + 1, (lastDay ?? 0) + 1]),
        ];
        for (const day of new Set(days))
          for (const component of new Set(deliveries.map((one) => one.component))) {
            const arrived = deliveries
              .filter(
                (one) => one.component === component && one.daysLeft < day && day <= (one.lastDay ?? day),
              )
              .reduce((total, { more }) => total + more, 0);
            assert.ok(missingOn(dated, day, component) <= arrived, `${component} on day ${day}`);
          }
      });

      it('orders no later with more growth, a further event or a lead time', () => {
        for (const change of [
          { growth: row.growth * 1.3 },
          { events: '{ from: 2027-03-01, sizeOnDisk: 300 GB, qps: 1.1x }' },
          { more: 'objectives: { leadTime: 3 weeks }' },
        ])
          assert.ok(
            firstOrder(variant(change)).daysToOrder <= firstOrder(dated).daysToOrder,
            JSON.stringify(change),
          );
      });
    });
  }
});
