import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { render } from '#core/base/messages/message';
import { addDays } from '#core/base/units/day';
import { printMonth } from '#core/base/units/print-day';
import { size } from '#core/commands/size';
import { dateAfter, dueText } from '#core/model/results/size/dates';

describe('dates of a sizing', () => {
  for (const [today, months, date] of [
    ['2026-12-25', 0, '2026-12'],
    ['2026-12-25', 1, '2027-01'],
    ['2027-01-31', 1, '2027-02'],
    ['2027-01-01', 23, '2028-12'],
    ['2027-01-01', 1e6, null],
    ['2027-01-01', null, null],
    [undefined, 3, null],
  ] as const) {
    it(`${months} months after ${today}: ${date}`, () => assert.equal(dateAfter(today, months), date));
  }

  for (const [days, today, english, chinese] of [
    [-5, '2027-01-02', 'now', '现在'],
    [0, '2027-01-02', 'now', '现在'],
    [4, '2027-01-02', 'by 6 January 2027', '2027 年 1 月 6 日前'],
    [88, '2027-01-02', 'by 31 March 2027', '2027 年 3 月 31 日前'],
    [149, '2027-01-02', 'before May 2027', '2027 年 5 月之前'],
    [150, '2027-01-02', 'before June 2027', '2027 年 6 月之前'],
    [4, undefined, 'by day 4', '第 4 天前'],
    [150, undefined, 'by month 4', '第 4 个月前'],
  ] as const)
    it(`${days} days after ${today} are rounded down to “${english}”`, () =>
      assert.deepEqual(
        [render(dueText(days, today), 'en'), render(dueText(days, today), 'zh-cn')],
        [english, chinese],
      ));

  it('appear in every limit and order', () => {
    const files = ['topology.yaml', 'topology.plan.yaml'].map((path) => ({
      path,
      text: readFileSync(`samples/three-zones/${path}`, 'utf8'),
    }));
    const answer = size(files, { language: 'en', horizon: 96, today: '2027-01-15' });
    assert.ok(answer.ok);
    const { growth, additions, bottleneck, outcome } = answer.result;
    for (const row of [growth[0], additions[0]])
      assert.equal(row?.date, dateAfter('2027-01-15', row?.month ?? null));
    // The room for a repair runs out first. Its last day is the only one on the first screen.
    const month = render(printMonth(addDays('2027-01-15', additions[0]?.daysLeft ?? 0)), 'en');
    assert.match(month, /^(?:November|December) 2030$/);
    for (const text of [outcome.headline, answer.result.answer, bottleneck?.sentence, additions[0]?.sentence])
      assert.match(text ?? '', new RegExp(`(?:before|From) ${month}`));
    assert.equal(bottleneck?.date, dateAfter('2027-01-15', bottleneck?.month ?? null));
  });
});
