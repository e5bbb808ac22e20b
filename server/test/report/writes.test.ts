import { strict as assert } from 'node:assert';
import { heatRows } from '#server/report/heat-map';
import { eventTicks, sliderStopsOf } from '#server/report/time-axis';
import { writeCharts } from '#server/report/write-charts';
import { dayMs, failedResult, hourMs, writtenResult } from '../../../core/test/present/summaries/written';
import { textOf } from './fixture';

describe('the pictures of writes', () => {
  for (const [endMs, labels] of [
    [hourMs / 12, '0 s, 1 min, 2 min, 3 min, 4 min, 5 min'],
    [hourMs, '0 s, 10 min, 20 min, 30 min, 40 min, 50 min, 1 h'],
    [30 * dayMs, '0 s, 5 days, 10 days, 15 days, 20 days, 25 days, 30 days'],
    [365 * dayMs, '0 s, 2 months, 4 months, 6 months, 8 months, 10 months, 12 months'],
    [3 * 365 * dayMs, '0 s, 6 months, 12 months, 18 months, 24 months, 30 months, 36 months'],
  ] as const) {
    it(`have round ticks at equal distances: ${labels}`, () => {
      const result = { ...writtenResult([{}, { tMs: endMs }]), steps: [] };
      const ticks = eventTicks(result, sliderStopsOf([result]), 'en').sort((a, b) => a.x - b.x);
      const places = new Map(ticks.map(({ label, x }) => [label, x]));
      assert.equal([...places.keys()].join(', '), labels);
      for (const [at, x] of [...places.values()].entries())
        assert.ok(Math.abs(x - at / (places.size - 1)) < 1e-6);
    });
  }

  it('show one hot minute in a whole day, also among 40 stores', () => {
    const leads = (hot: number) => Array.from({ length: 40 }, (_, at) => (at === hot ? 0.61 : 0.01));
    const few = writtenResult([
      { leads: leads(-1) },
      { tMs: hourMs, leads: leads(33) },
      { tMs: hourMs + 60_000, leads: leads(-1) },
      { tMs: dayMs, leads: leads(-1) },
    ]);
    const stores = few.stores
      .slice(0, 1)
      .flatMap((store) => leads(0).map((_, at) => ({ ...store, address: `s${at}` })));
    const rows = heatRows({ ...few, stores }, sliderStopsOf([few]), 'en');
    assert.deepEqual(
      rows.slice(13).map(({ name, shares }) => [name, Math.max(...shares), shares.lastIndexOf(0.61)]),
      [
        ['s13', 0.01, -1],
        ['s33', 0.61, 4],
        ['25 others', 0.01, -1],
      ],
    );
  });

  it('name the rates and the stores, and are omitted if nothing is written', () => {
    const result = writtenResult([{ offered: 8e7, leads: [1, 0, 0, 0] }, { tMs: hourMs }]);
    const text = textOf(writeCharts(result, sliderStopsOf([result]), 'en')?.text ?? '');
    assert.match(
      text,
      /^Writes Accepted Offered 0 20 MB\/s 40 MB\/s 60 MB\/s 80 MB\/s .* a b c e a:20160: up to 100 % b:20160: up to 0 %/,
    );
    assert.equal(writeCharts(failedResult(), sliderStopsOf([failedResult()]), 'en'), undefined);
  });
});
