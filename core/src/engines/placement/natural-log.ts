/** The reciprocals of the odd numbers from 25 down to 1. */
const reciprocals = Array.from({ length: 13 }, (_, at) => 1 / (25 - 2 * at));

/**
 * Returns the natural logarithm, using only basic arithmetic. `Math.log` may differ in the last bit between
 * JavaScript engines, and that difference in a score can change a decision. Accurate to about 2 units in the last
 * place.
 */
export function naturalLog(x: number): number {
  if (!(x > 0)) return x === 0 ? Number.NEGATIVE_INFINITY : Number.NaN;
  if (x === Number.POSITIVE_INFINITY) return x;
  let mantissa = x;
  let exponent = 0;
  while (mantissa >= Math.SQRT2) {
    mantissa *= 0.5;
    exponent++;
  }
  while (mantissa < Math.SQRT1_2) {
    mantissa *= 2;
    exponent--;
  }
  // ln m = 2 artanh z with z = (m - 1) / (m + 1), |z| < 0.1716.
  const z = (mantissa - 1) / (mantissa + 1);
  const square = z * z;
  let sum = 0;
  for (let at = 0; at < reciprocals.length; at++) sum = sum * square + (reciprocals[at] ?? 0);
  return exponent * Math.LN2 + 2 * z * sum;
}
