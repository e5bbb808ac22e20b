/** Defines the units of our own files and formulas, and parses compound units such as `USD/GB/month`. */
import { combineExponents, dimensionless, type Exponents, sameExponents } from './dimension';

/** The base of a size's unit: powers of 1000 or of 1024. A size is printed in the family that it was written in. */
export type ByteFamily = 'decimal' | 'binary';

export interface Unit {
  readonly exponents: Exponents;
  /** The size of the unit is exactly `numerator / denominator`, in the base units: bytes, seconds, cores and dollars. */
  readonly numerator: bigint;
  readonly denominator: bigint;
  readonly family?: ByteFamily;
  /** True for a unit of bits. Bits are accepted only in rates, so that `Gb` is never mistaken for `GB`. */
  readonly bits?: boolean;
}

const bytes: Exponents = { ...dimensionless, bytes: 1 };
const seconds: Exponents = { ...dimensionless, seconds: 1 };

const sizeUnit = (base: bigint, power: number, family: ByteFamily): Unit => ({
  exponents: bytes,
  numerator: base ** BigInt(power),
  denominator: 1n,
  family,
});
const decimal = (power: number) => sizeUnit(1000n, power, 'decimal');
const binary = (power: number) => sizeUnit(1024n, power, 'binary');
const bits = (power: number): Unit => ({ ...decimal(power), denominator: 8n, bits: true });
const timeUnit = (numerator: bigint, denominator = 1n): Unit => ({
  exponents: seconds,
  numerator,
  denominator,
});

/** A year of 365 days, in seconds. A month is a twelfth of it, the 730 hours that cloud providers bill. */
const year = 365n * 86_400n;

/** The units by name. Names are case-sensitive. */
export const units: ReadonlyMap<string, Unit> = new Map([
  ...withNames({ exponents: dimensionless, numerator: 1n, denominator: 100n }, '%'),
  ...withNames({ exponents: bytes, numerator: 1n, denominator: 1n }, 'B', 'byte', 'bytes'),
  ...withNames(decimal(1), 'kB', 'KB'),
  ...withNames(decimal(2), 'MB'),
  ...withNames(decimal(3), 'GB'),
  ...withNames(decimal(4), 'TB'),
  ...withNames(decimal(5), 'PB'),
  ...withNames(decimal(6), 'EB'),
  ...withNames(binary(1), 'KiB'),
  ...withNames(binary(2), 'MiB'),
  ...withNames(binary(3), 'GiB'),
  ...withNames(binary(4), 'TiB'),
  ...withNames(binary(5), 'PiB'),
  ...withNames(binary(6), 'EiB'),
  ...withNames(bits(0), 'bit', 'bits'),
  ...withNames(bits(1), 'kbit'),
  ...withNames(bits(2), 'Mbit'),
  ...withNames(bits(3), 'Gbit'),
  ...withNames(bits(4), 'Tbit'),
  ...withNames(timeUnit(1n, 1_000_000_000n), 'ns'),
  ...withNames(timeUnit(1n, 1_000_000n), 'us', 'µs', 'μs'),
  ...withNames(timeUnit(1n, 1_000n), 'ms'),
  ...withNames(timeUnit(1n), 's', 'sec', 'second', 'seconds'),
  ...withNames(timeUnit(60n), 'min', 'm', 'minute', 'minutes'),
  ...withNames(timeUnit(3_600n), 'h', 'hour', 'hours'),
  ...withNames(timeUnit(86_400n), 'd', 'day', 'days'),
  ...withNames(timeUnit(7n * 86_400n), 'week', 'weeks'),
  ...withNames(timeUnit(year / 12n), 'month', 'months'),
  ...withNames(timeUnit(year / 4n), 'quarter', 'quarters'),
  ...withNames(timeUnit(year), 'year', 'years', 'y'),
  ...withNames(
    { exponents: { ...dimensionless, cores: 1 }, numerator: 1n, denominator: 1n },
    'cores',
    'core',
    'vCPU',
  ),
  ...withNames({ exponents: { ...dimensionless, usd: 1 }, numerator: 1n, denominator: 1n }, 'USD'),
]);

function withNames(unit: Unit, ...names: readonly string[]): [string, Unit][] {
  return names.map((name) => [name, unit]);
}

/**
 * Parses a unit such as `GB`, `GB/day`, `/year` or `USD/GB/month`. An empty text is a plain number. If a part is not
 * a unit, returns the first such part as `unknown`.
 */
export function parseUnit(text: string): { readonly unit: Unit } | { readonly unknown: string } {
  const parts = text.split('/').map((part) => part.trim());
  let compound: Unit = { exponents: dimensionless, numerator: 1n, denominator: 1n };
  for (const [index, part] of parts.entries()) {
    if (part === '' && index === 0) continue;
    const unit = units.get(part);
    // A dimensionless unit such as `%` cannot be a divisor.
    const isAllowedHere =
      index === 0 || (unit !== undefined && !sameExponents(unit.exponents, dimensionless));
    if (unit === undefined || !isAllowedHere) return { unknown: part === '' ? text : part };
    compound = index === 0 ? unit : divide(compound, unit);
  }
  return { unit: compound };
}

function divide(a: Unit, b: Unit): Unit {
  return {
    exponents: combineExponents(a.exponents, b.exponents, -1),
    numerator: a.numerator * b.denominator,
    denominator: a.denominator * b.numerator,
    ...(a.family === undefined ? {} : { family: a.family }),
    ...(a.bits === undefined ? {} : { bits: a.bits }),
  };
}
