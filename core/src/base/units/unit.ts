/** Defines the units of our own files and formulas, and parses compound units such as `USD/GB/month`. */
import { combine, dimensionless, type Exponents, sameExponents } from './dimension';

/** The base of a size's unit: powers of 1000 or of 1024. A size is printed in the family that it was written in. */
export type ByteFamily = 'decimal' | 'binary';

export interface Unit {
  readonly exponents: Exponents;
  /** The size of the unit in bytes, seconds, cores and dollars, as an exact fraction. */
  readonly numerator: bigint;
  readonly denominator: bigint;
  readonly family?: ByteFamily;
  /** True for a unit of bits. Bits are accepted only in rates, so that `Gb` is never mistaken for `GB`. */
  readonly bits?: boolean;
}

const bytes: Exponents = { ...dimensionless, bytes: 1 };
const seconds: Exponents = { ...dimensionless, seconds: 1 };

const size = (base: bigint, power: number, family: ByteFamily): Unit => ({
  exponents: bytes,
  numerator: base ** BigInt(power),
  denominator: 1n,
  family,
});
const decimal = (power: number) => size(1000n, power, 'decimal');
const binary = (power: number) => size(1024n, power, 'binary');
const bits = (power: number): Unit => ({ ...decimal(power), denominator: 8n, bits: true });
const time = (numerator: bigint, denominator = 1n): Unit => ({ exponents: seconds, numerator, denominator });

/** A year of 365 days, in seconds. A month is a twelfth of it, the 730 hours that cloud providers bill. */
const year = 365n * 86_400n;

/** The units by name. Names are case-sensitive. */
export const units: ReadonlyMap<string, Unit> = new Map([
  ...named({ exponents: dimensionless, numerator: 1n, denominator: 100n }, '%'),
  ...named({ exponents: bytes, numerator: 1n, denominator: 1n }, 'B', 'byte', 'bytes'),
  ...named(decimal(1), 'kB', 'KB'),
  ...named(decimal(2), 'MB'),
  ...named(decimal(3), 'GB'),
  ...named(decimal(4), 'TB'),
  ...named(decimal(5), 'PB'),
  ...named(decimal(6), 'EB'),
  ...named(binary(1), 'KiB'),
  ...named(binary(2), 'MiB'),
  ...named(binary(3), 'GiB'),
  ...named(binary(4), 'TiB'),
  ...named(binary(5), 'PiB'),
  ...named(binary(6), 'EiB'),
  ...named(bits(0), 'bit', 'bits'),
  ...named(bits(1), 'kbit'),
  ...named(bits(2), 'Mbit'),
  ...named(bits(3), 'Gbit'),
  ...named(bits(4), 'Tbit'),
  ...named(time(1n, 1_000_000_000n), 'ns'),
  ...named(time(1n, 1_000_000n), 'us', 'µs', 'μs'),
  ...named(time(1n, 1_000n), 'ms'),
  ...named(time(1n), 's', 'sec', 'second', 'seconds'),
  ...named(time(60n), 'min', 'm', 'minute', 'minutes'),
  ...named(time(3_600n), 'h', 'hour', 'hours'),
  ...named(time(86_400n), 'd', 'day', 'days'),
  ...named(time(7n * 86_400n), 'week', 'weeks'),
  ...named(time(year / 12n), 'month', 'months'),
  ...named(time(year), 'year', 'years', 'y'),
  ...named(
    { exponents: { ...dimensionless, cores: 1 }, numerator: 1n, denominator: 1n },
    'cores',
    'core',
    'vCPU',
  ),
  ...named({ exponents: { ...dimensionless, usd: 1 }, numerator: 1n, denominator: 1n }, 'USD'),
]);

function named(unit: Unit, ...names: readonly string[]): [string, Unit][] {
  return names.map((name) => [name, unit]);
}

/**
 * Parses a unit such as `GB`, `GB/day`, `/year` or `USD/GB/month`. An empty text is a plain number. If a part is not
 * a unit, returns the first such part as `unknown`.
 */
export function parseUnit(text: string): { readonly unit: Unit } | { readonly unknown: string } {
  const parts = text.split('/').map((part) => part.trim());
  let whole: Unit = { exponents: dimensionless, numerator: 1n, denominator: 1n };
  for (const [index, part] of parts.entries()) {
    if (part === '' && index === 0) continue;
    const unit = units.get(part);
    // A dimensionless unit such as `%` cannot be a divisor.
    const isMeasure = index === 0 || (unit !== undefined && !sameExponents(unit.exponents, dimensionless));
    if (unit === undefined || !isMeasure) return { unknown: part === '' ? text : part };
    whole = index === 0 ? unit : divide(whole, unit);
  }
  return { unit: whole };
}

function divide(a: Unit, b: Unit): Unit {
  return {
    exponents: combine(a.exponents, b.exponents, -1),
    numerator: a.numerator * b.denominator,
    denominator: a.denominator * b.numerator,
    ...(a.family === undefined ? {} : { family: a.family }),
    ...(a.bits === undefined ? {} : { bits: a.bits }),
  };
}
