import assert from 'node:assert/strict';
import { measuredOnDay } from '#core/edits/measured-on-day';
import { descriptionOf } from '../described';
import { threeZones } from '../three-zones';

const [lastYear, day] = ['asOf: 2026-03-01\n', '2027-03-01'];
const event = (text: string) => `${lastYear}workload: { qps: 1000, events: [{ name: e, ${text} }] }`;
const moved = `asOf=${day}`;

// biome-ignore format: a table
const cases: readonly (readonly [name: string, plan: string, entries: readonly string[]])[] = [
  ['a plan without a day', 'workload: { qps: 1000, qpsGrowth: 50 %/year }', [moved]],
  ['the same day', `asOf: ${day}\nworkload: { qps: 1000, qpsGrowth: 50 %/year }`, []],
  ['a constant QPS', `${lastYear}workload: { qps: 1000 }`, [moved]],
  ['a year of growth', `${lastYear}workload: { qps: 1000, qpsGrowth: 50 %/year }`, [moved, 'workload.qps=1500']],
  ['a range', `${lastYear}workload: { qps: { low: 10, mid: 20, high: 40 }, qpsGrowth: 50 %/year }`, [moved, 'workload.qps={ low: 15, mid: 30, high: 60 }']],
  ['a measured CPU', `${lastYear}workload: { qps: 1000, qpsGrowth: 50 %/year }\nobserved: { tidbCpu: 20 % }`, [moved, 'workload.qps=1500', 'observed.qps=1000']],
  ['an event that stays', event('from: 2026-06-01, qps: 300'), [moved, 'workload.qps=1300']],
  ['an event that has ended', event('from: 2026-06-01, until: 2027-02-28, qps: 3x'), [moved]],
  ['an event that begins on that day', event(`from: ${day}, qps: 3x`), [moved]],
];

describe('the entries that go with a new measurement', () => {
  for (const [name, plan, expected] of cases)
    it(name, () => {
      const entries = measuredOnDay(descriptionOf(threeZones(`${plan}\n`)).source, day);
      assert.deepEqual(
        entries.map(({ path, yaml }) => `${path.join('.')}=${yaml}`),
        expected,
      );
    });
});
