import { strict as assert } from 'node:assert';
import { addDays, daysBetween, readingsOfDay } from '#core/base/units/day';

describe('a day', () => {
  const first = ['2027-03-01'];
  for (const [text, readings] of [
    ['2027-03-01', first],
    ['2027/3/1', first],
    ['2027.03.01', first],
    ['20270301', first],
    ['2027年3月1日', first],
    ['２０２７ 年 ３ 月 １ 号', first],
    ['1 March 2027', first],
    ['1st mar 2027', first],
    ['March 1, 2027', first],
    ['01-Mar-2027', first],
    ['2027-03-01T23:30:00+08:00', first],
    ['2027-03-01 09:00', first],
    ['25/03/2027', ['2027-03-25']],
    ['03/25/2027', ['2027-03-25']],
    ['3/3/2027', ['2027-03-03']],
    ['01/03/2027', ['2027-03-01', '2027-01-03']],
    ['2028-02-29', ['2028-02-29']],
    ['2027-02-29', []],
    ['2027-13-01', []],
    ['2027-00-10', []],
    ['1 Ma 2027', []],
    ['1 Smarch 2027', []],
    ['1/3/27', []],
    ['0227-03-01', []],
    ['2027-03', []],
    ['tomorrow', []],
    ['', []],
  ] as const)
    it(`“${text}” means ${readings.join(' or ') || 'no day'}`, () =>
      assert.deepEqual(readingsOfDay(text), readings));

  for (const [from, days, to] of [
    ['2027-01-02', 0, '2027-01-02'],
    ['2027-12-31', 1, '2028-01-01'],
    ['2028-02-01', 29, '2028-03-01'],
    ['2027-03-01', -1, '2027-02-28'],
  ] as const)
    it(`${days} days after ${from} is ${to}`, () =>
      assert.deepEqual([addDays(from, days), daysBetween(from, to)], [to, days]));
});
