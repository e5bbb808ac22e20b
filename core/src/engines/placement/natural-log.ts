/**
 * The coefficients of the series artanh(z) / z = 1 + z²/3 + z⁴/5 + …, in the order that Horner's method needs: from
 * 1/25 to 1.
 */
const seriesCoefficients = Array.from({ length: 13 }, (_, index) => 1 / (25 - 2 * index));

/**
 * Returns the natural logarithm, using only basic arithmetic. `Math.log` may differ in the last bit between
 * JavaScript engines, and such a difference in a store's score can change which store PD chooses. Accurate to about 2
 * units in the last place.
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
  // ln(mantissa) = 2 artanh(z), and |z| < 0.1716, so the series converges quickly.
  const z = (mantissa - 1) / (mantissa + 1);
  const square = z * z;
  let sum = 0;
  for (let index = 0; index < seriesCoefficients.length; index++)
    sum = sum * square + (seriesCoefficients[index] ?? 0);
  return exponent * Math.LN2 + 2 * z * sum;
}
