import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { parseFile } from '#core/base/text/parse';
import { eventText } from '#core/input/formats/plan/event-text';
import { horizonOf, leadDaysOf } from '#core/input/formats/plan/period';
import { readPlan } from '#core/input/formats/plan/read';

const read = (...lines: string[]) => readPlan(parseFile('topology.plan.yaml', `${lines.join('\n')}\n`));
const withEvents = (...events: string[]) =>
  read('asOf: 2027-01-01', 'workload:', '  events:', ...events.map((event) => `    - { ${event} }`));

describe('the keys about time', () => {
  for (const [event, text] of [
    [
      'name: Sale, from: 2027/11/11, until: 12 Nov 2027, qps: 3x',
      'Sale, from 11 November 2027 to 12 November 2027: 3× QPS',
    ],
    ['from: 2027年3月1日, until: 2027-03-01, qps: ×1.5', 'Event, on 1 March 2027: 1.5× QPS'],
    ['name: "{a} <b>", from: 2027-03-01, qps: 5k', '{a} <b>, from 1 March 2027: +5,000 QPS'],
    ['name: Drop, from: 2027-03-01, sizeOnDisk: -1.5 TB', 'Drop, from 1 March 2027: −1.5 TB on disk'],
    [
      'name: Tenant, from: 2027-03-01, innodbSize: 1 TB, qps: -200',
      'Tenant, from 1 March 2027: +1 TB in MySQL and −200 QPS',
    ],
  ] as const)
    it(`read the event ${event}`, () => {
      const { plan, findings } = withEvents(event);
      assert.deepEqual(
        [findings, plan.workload.events?.map((one) => render(eventText(one), 'en'))],
        [[], [text]],
      );
    });

  for (const [event, problem] of [
    ['from: 01/03/2027, qps: 2x', /may mean 1 March 2027 or 3 January 2027/],
    ['from: 2027-02-30, qps: 2x', /is not a day/],
    ['from: 2027-03-02, until: 2027-03-01, qps: 2x', /ends on 2027-03-01, before it begins/],
    ['name: Sale, qps: 2x', /no first day/],
    ['name: Sale, from: 2027-03-01', /changes nothing/],
    ['from: 2027-03-01, data: 1 TB, sizeOnDisk: 1 TB', /one amount of data/],
    ['from: 2027-03-01, qps: x2x', /not a quantity/],
  ] as const)
    it(`refuse ${event} on its line, and leave the future unread`, () => {
      const { plan, findings } = withEvents('from: 2027-02-01, qps: 2x', event);
      assert.deepEqual(
        findings.map(({ severity }) => severity),
        ['error'],
      );
      assert.match(findings.map(({ message }) => render(message, 'en')).join(), problem);
      assert.deepEqual(
        plan.unread.map(({ key, line }) => [key.startsWith('workload.events'), line]),
        [[true, 5]],
      );
    });

  it('refuse events without asOf', () => {
    const { plan } = read('workload:', '  events: [{ from: 2027-03-01, qps: 2x }]');
    assert.deepEqual(
      plan.unread.map(({ key, line }) => [key, line]),
      [['workload.events', 2]],
    );
  });

  for (const [count, errors] of [
    [100, 0],
    [101, 1],
  ] as const)
    it(`give ${errors} errors for ${count} events`, () =>
      assert.equal(withEvents(...Array(count).fill('from: 2027-03-01, qps: 10')).findings.length, errors));

  for (const [written, months, days] of [
    ['18m', 18, 548],
    ['3 years', 36, 1095],
    ['6 weeks', 2, 42],
    ['0 days', 0, 0],
  ] as const)
    it(`round ${written} up to ${months} months or ${days} days`, () => {
      const { plan } = read(`objectives: { horizon: ${written}, leadTime: ${written} }`);
      assert.deepEqual([horizonOf(plan), leadDaysOf(plan)], [months, days]);
    });

  it('refuse a horizon of more than 20 years', () =>
    assert.deepEqual(
      read('objectives: { horizon: 21 years }').findings.map(({ code }) => code),
      ['plan/bad-quantity'],
    ));
});
