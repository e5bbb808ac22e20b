import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { size } from '#core/commands/size';
import { dateAfter } from '#core/model/results/size/dates';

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

  it('appear in every limit and order', () => {
    const files = ['topology.yaml', 'topology.plan.yaml'].map((path) => ({
      path,
      text: readFileSync(`samples/three-zones/${path}`, 'utf8'),
    }));
    const answer = size(files, { language: 'en', horizon: 96, today: '2027-01-15' });
    assert.ok(answer.ok);
    const { growth, additions, bottleneck, outcome } = answer.result;
    for (const row of [growth[0], additions[0]]) {
      assert.ok(row?.date);
      assert.equal(row.date, dateAfter('2027-01-15', row.month));
      assert.ok(row.sentence.includes(`(${row.date})`), row.sentence);
    }
    // The room for a repair runs out first. Its date is the only one on the first screen.
    assert.equal(additions[0]?.date, '2031-03');
    for (const text of [outcome.headline, answer.result.answer, bottleneck?.sentence])
      assert.match(text ?? '', /(?:by|From) March 2031/);
    assert.equal(bottleneck?.date, dateAfter('2027-01-15', bottleneck?.month ?? null));
  });
});
