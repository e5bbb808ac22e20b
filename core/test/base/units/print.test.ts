import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { parseQuantity } from '#core/base/units/parse-quantity';
import {
  monthMs,
  printBytes,
  printDuration,
  printInterval,
  printNumber,
  printShare,
  printUse,
} from '#core/base/units/print';

describe('printed quantities', () => {
  const sizes: readonly (readonly [number, 'decimal' | 'binary', string])[] = [
    [2_700_000_000_000, 'decimal', '2.7 TB'],
    [900_000_000_000, 'decimal', '900 GB'],
    [1_080_000_000_000, 'decimal', '1.08 TB'],
    [999_600_000_000, 'decimal', '1 TB'],
    [999_400_000_000, 'decimal', '999 GB'],
    [64 * 1024 ** 3, 'binary', '64 GiB'],
    [1000 * 1024 ** 3, 'binary', '1,000 GiB'],
    [64 * 1024 ** 3, 'decimal', '68.7 GB'],
    [0, 'decimal', '0 B'],
    [220, 'binary', '220 B'],
  ];
  for (const [bytes, family, expected] of sizes) {
    it(`${bytes} B in ${family} units: ${expected}`, () => assert.equal(printBytes(bytes, family), expected));
  }

  const [s, min, h, day] = [1000, 60_000, 3_600_000, 86_400_000];
  const times: readonly (readonly [ms: number, usual: string, exact: string])[] = [
    [0, '0 s', '0 s'],
    [0.25, '250 us', '250 us'],
    [12.34, '12 ms', '12.3 ms'],
    [999.7, '1 s', '1 s'],
    [1250, '1.3 s', '1.25 s'],
    [9970, '10 s', '9.97 s'],
    [60 * s, '1 min', '1 min'],
    [75.4 * s, '75 s', '75.4 s'],
    [90 * s, '1.5 min', '1.5 min'],
    [42.4 * min, '42 min', '42.4 min'],
    [60 * min, '1 h', '1 h'],
    [90 * min, '90 min', '90 min'],
    [11 * h, '11 h', '11 h'],
    [48 * h, '48 h', '48 h'],
    [3.5 * day, '3.5 days', '3.5 days'],
    [41.2 * day, '41 days', '41.2 days'],
    [monthMs, '1 month', '30.4 days'],
    [2 * monthMs, '2 months', '60.8 days'],
    [14.5 * monthMs, '14.5 months', '441 days'],
    [Number.POSITIVE_INFINITY, '∞', '∞'],
  ];
  for (const [ms, ...expected] of times) {
    it(`${ms} ms: ${expected.join(', ')}`, () =>
      assert.deepEqual([printDuration(ms).text, printDuration(ms, 'exact').text], expected));
  }

  const shares: readonly (readonly [share: number, usual: string, rough: string, exact: string])[] = [
    [0, '0 %', '0 %', '0 %'],
    [0.0004, '<0.1 %', '<1 %', '0.04 %'],
    [0.0005, '0.1 %', '<1 %', '0.05 %'],
    [1 / 19, '5.3 %', '5 %', '5.26 %'],
    [0.2, '20 %', '20 %', '20 %'],
    [2 / 3, '66.7 %', '67 %', '66.7 %'],
    [0.997, '99.7 %', '>99 %', '99.7 %'],
    [0.99951, '>99.9 %', '>99 %', '100 %'],
    [1, '100 %', '100 %', '100 %'],
    [1 + 1e-15, '100 %', '100 %', '100 %'],
    [1.003, '>100 %', '>100 %', '100 %'],
    [12.345_6, '1,235 %', '1,235 %', '1,235 %'],
  ];
  for (const [share, ...expected] of shares) {
    it(`${share}: ${expected.join(', ')}`, () => {
      const texts = (['usual', 'rough', 'exact'] as const).map((how) => printShare(share, how).text);
      assert.deepEqual(texts, expected);
    });
  }

  it('prints exact times and shares in a form that a plan can read', () => {
    for (const [ms] of times.slice(0, -1))
      assert.ok(parseQuantity(printDuration(ms, 'exact').text, 'duration').ok, `${ms}`);
    for (const [share] of shares.slice(0, -1))
      assert.ok(parseQuantity(printShare(share, 'exact').text, 'factor').ok, `${share}`);
  });

  const uses = [
    [1.59e12, 3e12, '53 % of 3 TB'],
    [1e9, 50 * 2 ** 30, '2 % of 50 GiB'],
    [800 * 2 ** 30, 500 * 2 ** 30, '160 % of 500 GiB'],
    [1e9, 3.84e12, '<1 % of 3.84 TB'],
  ] as const;
  for (const [bytes, total, expected] of uses)
    it(expected, () => assert.equal(render(printUse(bytes, total), 'en'), expected));

  it('translates units', () => {
    const texts = [printShare(0.2), printDuration(11 * h), printDuration(monthMs)].map((one) =>
      render(one, 'zh-cn'),
    );
    assert.deepEqual(texts, ['20%', '11 小时', '1 个月']);
  });

  it('prints numbers and intervals', () => {
    assert.equal(printNumber(4967.05), '4,967');
    assert.equal(printNumber(1_234_567), '1,234,567');
    assert.equal(printNumber(0.0231), '0.0231');
    assert.equal(printInterval({ low: 0.6, mid: 0.7, high: 0.8 }, 'share'), '70 % (60 %–80 %)');
    assert.equal(printInterval({ low: 1e9, mid: 1e9, high: 1e9 }, 'bytes'), '1 GB');
  });

  it('keeps the user’s choice of decimal or binary units', () => {
    for (const text of ['500 GB', '500 GiB', '1.5 TB', '1.5 TiB']) {
      const parsed = parseQuantity(text, 'bytes');
      assert.ok(parsed.ok);
      assert.equal(printBytes(parsed.value.mid, parsed.value.family), text);
    }
  });
});
