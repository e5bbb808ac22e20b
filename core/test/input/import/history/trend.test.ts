import assert from 'node:assert/strict';
import { randomStream } from '#core/base/random';
import { addDays } from '#core/base/units/day';
import { dailyHistory } from '#core/input/import/history/daily';
import type { HistoryDay } from '#core/input/import/history/history';
import { joinedHistory } from '#core/input/import/history/kept';
import { trendOf } from '#core/input/import/history/trend';

const start = '2027-01-04';
const from = (first: number, gb: number) => (day: number) => 10 * day + (day >= first ? gb : 0);
const ramp = (day: number, first: number, length: number) => Math.min(1, Math.max(0, (day - first) / length));

/** Returns 7 TB plus `gbOn(day)`, with up to 2 GB of noise. NaN is a day without a value. */
function historyOf(lastDay: number, gbOn: (day: number) => number, seed = 1): HistoryDay[] {
  const random = randomStream(seed, 'noise');
  return Array.from({ length: lastDay + 1 }, (_, day) => ({
    date: addDays(start, day),
    bytes: (7000 + gbOn(day) + 4 * (random.unit() - 0.5)) * 1e9,
  })).filter(({ bytes }) => bytes > 0);
}

/** What happens, the last day, the GB on each day, the true GB a day, and the GB of the steps that do not count. */
const planted: readonly (readonly [string, number, (day: number) => number, number, number[]])[] = [
  ['a steady growth', 30, from(0, 0), 10, []],
  ['one week', 7, from(0, 0), 10, []],
  ['one week with a load', 7, (day) => 10 * day + from(4, 600)(day), 20, [600]],
  ['a drop', 30, from(15, -200), 10, [-200]],
  ['a load', 30, from(15, 150), 10, [150]],
  ['a load on the last day', 30, from(30, 600), 10, [600]],
  ['a load of six days', 40, (day) => 10 * day + 900 * ramp(day, 15, 6), 10, [900]],
  ['a load and a drop', 60, (day) => from(15, 500)(day) + from(45, -400)(day), 20, [500, -400]],
  [
    'three loads long ago',
    90,
    (day) => from(5, 400)(day) + from(10, 400)(day) + from(15, 400)(day),
    30,
    [400, 400, 400],
  ],
  ['a typing error', 30, (day) => (day === 12 ? 60_000 : 10 * day), 10, []],
  ['working days only', 45, (day) => 21 * (5 * Math.floor(day / 7) + Math.min(5, day % 7)), 15, []],
  ['a weekly load', 45, (day) => 3 * day + 119 * Math.floor(day / 7), 20, []],
  ['a monthly drop', 85, (day) => 30 * day - 600 * Math.floor(day / 30), 10, []],
  ['a new tenant 8 days ago', 30, (day) => 10 * day + 30 * Math.max(0, day - 22), 40, []],
  ['a new tenant 20 days ago', 60, (day) => 10 * day + 30 * Math.max(0, day - 40), 40, []],
  ['a large tenant 8 days ago', 60, (day) => 10 * day + 90 * Math.max(0, day - 52), 100, []],
  [
    'a tenant whose days differ',
    30,
    (day) => 10 * day + ([0, 20, 40, 60, 100, 140, 170, 190, 210, 230][day - 21] ?? 0),
    37,
    [],
  ],
  ['a drop just before midnight', 20, (day) => from(11, -180)(day) - (day >= 10 ? 20 : 0), 10, [-200]],
  ['a gap of 12 days', 40, (day) => (day > 10 && day < 23 ? Number.NaN : 10 * day), 10, []],
  ['a drop within a gap', 40, (day) => (day > 10 && day < 16 ? Number.NaN : from(12, -500)(day)), 10, [-500]],
  ['one value a month', 360, (day) => (day % 30 ? Number.NaN : 10 * day), 10, []],
  ['another growth last year', 400, (day) => 10 * day + 50 * Math.min(day, 290), 10, []],
  ['shrinking data', 30, (day) => -10 * day, -10, []],
];

describe('the trend of a history', () => {
  for (const [name, lastDay, gbOn, rate, lone] of planted)
    it(`is ${rate} GB a day with ${name}`, () => {
      for (let seed = 1; seed <= 5; seed++) {
        const { growth, steps } = trendOf(historyOf(lastDay, gbOn, seed));
        assert.ok(growth && Math.abs(growth.mid / (rate * 1e9) - 1) < 0.1, `${growth?.mid}, seed ${seed}`);
        assert.ok(growth.low < rate * 1e9 && rate * 1e9 < growth.high);
        assert.deepEqual(
          steps.flatMap(({ bytes, counted }) => (counted ? [] : Math.round(bytes / 5e10) * 50)),
          lone,
        );
      }
    });

  it('is not widened by a step on the day of a planned event', () => {
    const highOf = (day: number, gb: number) =>
      trendOf(historyOf(90, from(28, 1500)), [{ date: addDays(start, day), bytes: gb * 1e9 }]).growth?.high ??
      0;
    // 10 GB a day and 15 %, and then 1,500 GB in 180 days.
    assert.deepEqual(
      [highOf(28, 1500), highOf(27, 1000), highOf(28, 0), highOf(60, 1500), highOf(28, -1500)].map((high) =>
        Math.round(high / 1e9),
      ),
      [12, 12, 12, 20, 20],
    );
  });

  it('has no growth with less than a week', () =>
    assert.equal(trendOf(historyOf(6, from(0, 0))).growth, undefined));

  it('does not follow one quiet week', () => {
    assert.ok((trendOf(historyOf(60, (day) => 10 * Math.min(day, 52))).growth?.mid ?? 0) > 8e9);
  });

  it('widens the range on the side of a lone step, by its size in 180 days', () => {
    const [plain, loaded] = [0, 900].map((gb) => trendOf(historyOf(30, from(15, gb))).growth);
    assert.ok(plain && loaded);
    assert.deepEqual(
      [loaded.low - plain.low, loaded.high - plain.high].map((by) => Math.round(Math.abs(by) / 1e9)),
      [0, 5],
    );
  });

  // A new store is filled after it comes, and an old one is emptied before it goes.
  for (const [before, after, first] of [
    [3, 6, 19],
    [6, 3, 16],
  ] as const)
    it(`leaves out the moves from ${before} stores to ${after}`, () => {
      const days = historyOf(40, (day) => 10 * day + 450 * ramp(day, first, 1) - 400 * ramp(day, 22, 7));
      const { growth, steps, moves } = trendOf(
        days.map((day, index) => ({ ...day, stores: index < 20 ? before : after })),
      );
      assert.deepEqual([Math.round((growth?.mid ?? 0) / 1e9), steps, moves], [10, [], ['2027-01-24']]);
    });
});

describe('a history with gaps', () => {
  /** Returns the days that reviews on day 30 and `apart` days later see. */
  const reviewed = (gbOn: (day: number) => number, kept: number, apart = 92) =>
    historyOf(30 + apart, (day) => ((day <= 30 ? 30 : 30 + apart) - day <= kept ? gbOn(day) : Number.NaN));
  const monthly = (day: number, phase: number) => Math.floor((day + phase) / 30);
  const phases = Array.from({ length: 10 }, (_, at) => 3 * at);

  // What happens, the GB on each day, the GB a day in the range, and the bounds of the middle.
  for (const [name, gbOn, covered, [least, most]] of [
    ['a steady growth', from(0, 0), [10], [9.5, 10.5]],
    ['a monthly load', (day: number, phase: number) => day + 270 * monthly(day, phase), [10], [8, 12.5]],
    ['a weekly load', (day: number) => 3 * day + 119 * Math.floor(day / 7), [20], [18, 22]],
    ['a drop in the gap', from(60, -400), [5, 10], [9.5, 10.5]],
    ['a load in the gap', from(60, 400), [10, 15], [12.5, 14.5]],
    [
      'a monthly drop',
      (day: number, phase: number) => 30 * day - 900 * monthly(day, phase),
      [0, 30],
      [0, 31],
    ],
  ] as const)
    for (const [kept, apart] of [
      [15, 92],
      [30, 92],
      [15, 130],
    ] as const)
      it(`covers ${name}, with ${kept} days kept and reviews ${apart} days apart`, () => {
        for (const phase of phases) {
          const { growth, gaps, steps } = trendOf(reviewed((day) => gbOn(day, phase), kept, apart));
          const [low = 0, mid = 0, high = 0] = [growth?.low, growth?.mid, growth?.high].map(
            (one = 0) => one / 1e9,
          );
          const found = `${low} ${mid} ${high}, phase ${phase}`;
          const slack = apart > 92 || name === 'a monthly drop' ? 2.5 : 0;
          assert.ok(
            least <= mid && mid <= most && covered.every((gb) => low - slack <= gb && gb <= high + slack),
            found,
          );
          assert.deepEqual(gaps, [{ from: addDays(start, 30), to: addDays(start, 30 + apart - kept) }]);
          assert.ok(steps.every(({ date }) => date !== gaps[0]?.to));
        }
      });

  it('counts monthly drops that it has seen', () => {
    for (const phase of [10, 15, 20])
      assert.ok(
        (trendOf(reviewed((day) => 30 * day - 900 * monthly(day, phase), 30)).growth?.mid ?? 1e11) < 6e9,
      );
  });

  it('leaves out a planned load in the gap, and is not misled by stores that came in it', () => {
    const days = reviewed(from(60, 1500), 15).map((day, index) => ({ ...day, stores: index <= 15 ? 6 : 9 }));
    const { growth, moves } = trendOf(days, [{ date: addDays(start, 60), bytes: 15e11 }]);
    assert.deepEqual(
      [Math.round((growth?.mid ?? 0) / 1e9), (growth?.high ?? 0) < 14e9, moves],
      [10, true, []],
    );
  });
});

describe('the daily means', () => {
  /** Each word is a day, and each digit a sample. */
  const samplesOf = (text: string) =>
    [...text.replaceAll(' ', '')].map((digit, at) => [at * 21_600, Number(digit)] as const);
  for (const [name, stores, expected] of [
    ['a restart', ['4444 4--4 4444', '2222 2222 2222'], '6/2 6/2 6/2'],
    ['a day without one store', ['4444 ---- 4444', '2222 2222 2222'], '6/2 6/2'],
    [
      'a new address',
      ['4444 44-- ---- ---- ---- ----', '---- --44 4444 4444 4444 4444'],
      '4/1 4/1 4/1 4/1 4/1 4/1',
    ],
    ['a part of a day', ['2626 2626 2---', '1111 1111 1---'], '5/2 5/2 3/2?'],
  ] as const)
    it(`add up the stores with ${name}`, () => {
      const days = dailyHistory(stores.map(samplesOf));
      assert.equal(
        days.map((day) => `${day.bytes}/${day.stores}${day.isPartial ? '?' : ''}`).join(' '),
        expected,
      );
    });

  it('replace older ones, unless only those are whole', () => {
    const days = (bytes: number, ...partial: boolean[]) =>
      partial.map((isPartial, day) => ({ date: addDays(start, day), bytes, isPartial }));
    assert.deepEqual(
      joinedHistory(days(1, false, false, true, false), days(2, true, false, true)).map(({ bytes }) => bytes),
      [1, 2, 2, 1],
    );
  });
});
