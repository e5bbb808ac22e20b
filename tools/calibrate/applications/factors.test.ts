import { strict as assert } from 'node:assert';
import { predictionRanges } from './factors';

describe('the range of a class of applications', () => {
  it('is the 80 % prediction interval, which is wider for a class with few runs', () => {
    // Each logarithm is 0.5 from the mean of its class, so the variance is 10 × 0.25 ÷ 8. Student's t with 8 degrees of
    // freedom has its 90th percentile at 1.397.
    const pair = (mid: number) => [mid / Math.exp(0.5), mid * Math.exp(0.5)];
    const [few, many] = predictionRanges([pair(10), [20, 20, 20, 20].flatMap(pair)]);
    for (const [range, mid, runs] of [
      [few, 10, 2],
      [many, 20, 8],
    ] as const) {
      const width = Math.exp(1.397 * Math.sqrt(2.5 / 8) * Math.sqrt(1 + 1 / runs));
      const wanted = { low: mid / width, mid, high: mid * width };
      for (const end of ['low', 'mid', 'high'] as const)
        assert.ok(Math.abs((range?.[end] ?? 0) / wanted[end] - 1) < 0.002, `${end} of ${runs} runs`);
    }
  });

  it('does not reach below the cost of sysbench', () => {
    assert.equal(predictionRanges([[1, 4]])[0]?.low, 1);
  });
});
