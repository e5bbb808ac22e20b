/** Multiplies decimal numbers by fractions without the rounding error of `1.1 * 1e12`. */

/** Matches a number as it is written in our files: `500`, `1.5`, `2e9`, `1_000`. */
export const numberPattern = /[+-]?(?:\d[\d_]*(?:\.\d+)?|\.\d+)(?:[eE][+-]?\d+)?/;

/** Returns the double nearest to `decimal × numerator / denominator`. `decimal` must match `numberPattern`. */
export function scaleExactly(decimal: string, numerator: bigint, denominator: bigint): number {
  const [mantissa = '', exponent = '0'] = decimal.replace(/_/g, '').toLowerCase().split('e');
  const [integerPart = '', fraction = ''] = mantissa.split('.');
  const powerOfTen = Number(exponent) - fraction.length;
  // Exponents beyond ±400 are outside the range of a double, so the costly BigInt arithmetic is skipped.
  if (powerOfTen > 400) return Number(`${integerPart}${fraction}`) === 0 ? 0 : Number.POSITIVE_INFINITY;
  if (powerOfTen < -400) return 0;
  const digits = BigInt(`${integerPart}${fraction}`.replace(/^[+-]/, '') || '0');
  const dividend = digits * numerator * (powerOfTen > 0 ? 10n ** BigInt(powerOfTen) : 1n);
  const divisor = denominator * (powerOfTen < 0 ? 10n ** BigInt(-powerOfTen) : 1n);
  const value = divideExactly(dividend, divisor);
  // Adding zero turns -0 into 0.
  return mantissa.startsWith('-') ? -value + 0 : value;
}

/**
 * Divides two integers. If both are below 2^53 once the fraction is reduced, the result is the nearest double.
 * Otherwise its last few bits may be wrong.
 */
function divideExactly(dividend: bigint, divisor: bigint): number {
  const commonFactor = greatestCommonDivisor(dividend, divisor);
  return Number(dividend / commonFactor) / Number(divisor / commonFactor);
}

function greatestCommonDivisor(a: bigint, b: bigint): bigint {
  let [x, y] = [a, b];
  while (y !== 0n) [x, y] = [y, x % y];
  return x === 0n ? 1n : x;
}
