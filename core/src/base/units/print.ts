/** Formats all numbers for display: sizes, times, shares and counts. Trailing zeros after the point are dropped. */

import { type Message, type Template, tr, verbatim } from '../messages/message';
import { type DimensionName, dimensions } from './dimension';
import { type Interval, isExact, type Quantity } from './quantity';
import type { ByteFamily } from './unit';

/** A formatted number, as a message, because the name of its unit depends on the language. */
export interface Printed extends Message {
  /** The English text. If it was printed with the precision `exact`, it is a valid value for a plan file. */
  readonly text: string;
}

/**
 * How much a number is rounded.
 * - `rough`: the fewest digits, for tight spaces such as a lens.
 * - `usual`: one decimal.
 * - `exact`: three significant digits, for a value from a file or a formula.
 */
type Precision = 'rough' | 'usual' | 'exact';

const dayMs = 86_400_000;

/** A twelfth of a year of 365 days, as in a plan. */
export const monthMs = (365 * dayMs) / 12;

const byteUnits: Readonly<Record<ByteFamily, { base: number; symbols: readonly string[] }>> = {
  decimal: { base: 1000, symbols: ['B', 'kB', 'MB', 'GB', 'TB', 'PB', 'EB'] },
  binary: { base: 1024, symbols: ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB', 'EiB'] },
};

const percent = tr('{value} %');
const shareOfTotal = tr('{share} of {total}');
const oneMonth = tr('{value} month');
const months = tr('{value} months');
const days = { unit: tr('{value} days'), ms: dayMs, below: Number.POSITIVE_INFINITY, wholeFrom: 10 };

/**
 * A duration uses the first unit that gives a number under `below`, or else days. Numbers of `wholeFrom` or more are
 * printed without decimals.
 */
const timeUnits = [
  { unit: verbatim('{value} us'), ms: 1e-3, below: 999.5, wholeFrom: 10 },
  { unit: verbatim('{value} ms'), ms: 1, below: 999.5, wholeFrom: 10 },
  { unit: tr('{value} s'), ms: 1000, below: 90, wholeFrom: 10 },
  { unit: tr('{value} min'), ms: 60_000, below: 120, wholeFrom: 10 },
  { unit: tr('{value} h'), ms: 3_600_000, below: 72, wholeFrom: 72 },
];

/** Prints three significant digits, or all digits before the point: `2.7`, `1,080`, `0.023`. */
export function printNumber(value: number): string {
  if (!Number.isFinite(value)) return value > 0 ? '∞' : String(value);
  if (Math.abs(value) < 100) return String(Number(value.toPrecision(3)));
  return String(Math.round(value)).replace(/\B(?=(\d{3})+(?!\d))/g, ',');
}

/**
 * Prints `2.7 TB`, or `2.46 TiB` in binary units. A rough size has one decimal below 10 and none above: `1.6 TB`,
 * `473 GB`.
 */
export function printBytes(bytes: number, family: ByteFamily = 'decimal', precision?: 'rough'): string {
  const { symbol, size } = byteUnitOf(bytes, family);
  if (precision === 'rough') return printBytes(size * rounded(bytes / size, 10), family);
  return `${printNumber(bytes / size)} ${symbol}`;
}

/** Prints bytes per second as lines are sold: `40 Mbit/s`, `2.5 Gbit/s`. */
export function printBandwidth(bytesPerSecond: number): string {
  const megabits = bytesPerSecond / 125_000;
  return megabits < 999.5 ? `${printNumber(megabits)} Mbit/s` : `${printNumber(megabits / 1000)} Gbit/s`;
}

/**
 * Prints how much of a disk or of a machine's memory is used: `53 % of 3 TB`. The total is printed in decimal or
 * binary units, whichever gives a round number.
 */
export function printUse(bytes: number, totalBytes: number): Message {
  const total = printHardwareBytes(totalBytes);
  return { template: shareOfTotal, args: { share: printShare(bytes / totalBytes, 'rough'), total } };
}

/** Returns the largest unit in which the size, once rounded, is at least 1. */
export function byteUnitOf(bytes: number, family: ByteFamily): { symbol: string; size: number } {
  const { base, symbols } = byteUnits[family];
  let power = 0;
  while (power < symbols.length - 1 && Math.abs(bytes) / base ** (power + 1) >= 0.9995) power++;
  return { symbol: symbols[power] ?? '', size: base ** power };
}

/** Prints a maximum, rounded down so that the printed size still fits: `7.1 TB`, `10.6 TB`, `237 GB`. */
export function printMostBytes(bytes: number, family: ByteFamily): string {
  const { size } = byteUnitOf(bytes, family);
  const steps = bytes / size < 100 ? 10 : 1;
  return printBytes((size * Math.floor((steps * bytes) / size + 1e-3)) / steps, family);
}

/** Prints an estimate with two digits: `3.8 TB`, `890 GB`. */
export function printEstimatedBytes(bytes: number, family: ByteFamily): string {
  const { size } = byteUnitOf(bytes, family);
  return printBytes(size * Number((bytes / size).toPrecision(2)), family);
}

const bytesRange = tr('{low} to {high}');

/** Prints the ends of an estimate with two digits each: `3.8 to 12 TB`, or `630 GB to 1.9 TB`. Equal ends give one size. */
export function printBytesRange(range: Pick<Interval, 'low' | 'high'>, family: ByteFamily): Message | string {
  const [low = '', high = ''] = [range.low, range.high].map((bytes) => printEstimatedBytes(bytes, family));
  const unit = high.slice(high.indexOf(' '));
  return low === high
    ? high
    : { template: bytesRange, args: { low: low.replace(new RegExp(`${unit}$`), ''), high } };
}

/** Rounds up to the three digits that `printBytes` shows in decimal units, so that a printed minimum is sufficient. */
export function roundUpToPrintedBytes(bytes: number): number {
  let lastDigitValue = 1;
  while (bytes > 1000 * lastDigitValue) lastDigitValue *= 10;
  return Math.ceil(bytes / lastDigitValue) * lastDigitValue;
}

/**
 * Returns `decimal` if a hardware size is round in decimal units, like 4 TB. Otherwise returns `binary`, as for 64 GiB.
 */
export function naturalByteFamily(bytes: number): ByteFamily {
  return bytes % 1e8 === 0 ? 'decimal' : 'binary';
}

/** Prints the size of a disk or of memory in the units of `naturalByteFamily`. */
export function printHardwareBytes(bytes: number): string {
  return printBytes(bytes, naturalByteFamily(bytes));
}

/** Prints milliseconds in the unit that suits them: `2.5 s`, `42 min`, `11.3 h`, `41 days`, `14.5 months`. */
export function printDuration(ms: number, precision?: 'exact'): Printed {
  if (!Number.isFinite(ms)) return printed(verbatim('{value}'), printNumber(ms));
  const inMonths = ms / monthMs;
  if (precision !== 'exact' && (ms >= 91 * dayMs || inMonths === 1 || inMonths === 2)) {
    return printed(inMonths === 1 ? oneMonth : months, printNumber(rounded(inMonths, 100)));
  }
  // A duration of exactly one unit uses that unit, so one minute is not printed as `60 s`. Zero is treated like one
  // second, so it is printed as `0 s`.
  const {
    unit,
    wholeFrom,
    ms: unitMs,
  } = timeUnits.find((one) => one.ms === (ms || 1000)) ??
  timeUnits.find((one) => Math.abs(ms) < one.below * one.ms) ??
  days;
  const value = ms / unitMs;
  return printed(unit, printNumber(precision === 'exact' ? value : rounded(value, wholeFrom)));
}

const milliseconds = verbatim('{value} ms');

/** Prints a wait or a round trip on the network, always in ms so that rows can be compared: `0.4 ms`, `27 ms`. */
export function printWait(ms: number): Printed {
  const value = rounded(ms, 10);
  return printed(milliseconds, value === 0 && ms > 0 ? '<0.1' : printNumber(value));
}

/** Prints a fraction as `70 %` or `33.3 %`. Unless `exact`, a value near 0 is `<0.1 %` and a value near 1 is `>99.9 %`. */
export function printShare(share: number, precision: Precision = 'usual'): Printed {
  if (precision === 'exact') return printed(percent, printNumber(100 * share));
  // A sum of many small shares can fall just short of 6.25 %, and must print like that exact share.
  const value = rounded(100 * share * (1 + 1e-12), precision === 'rough' ? 0 : 100);
  const resolution = precision === 'rough' ? 1 : 0.1;
  if (value === 0 && share > 0) return printed(percent, `<${resolution}`);
  if (value === 100 && share < 1) return printed(percent, `>${100 - resolution}`);
  // A share slightly above 1 is printed as `>100 %`, unless the excess is only a floating-point error.
  return printed(percent, value === 100 && share > 1 + 1e-9 ? '>100' : printNumber(value));
}

/** Prints a limit in whole per cent. It is rounded down, so that the printed share is within the limit. */
export function printMostShare(share: number): Printed {
  return printShare(share < 0.01 ? share : Math.floor(100 * share + 0.05) / 100);
}

/** Rounds to one decimal, or to a whole number if the value is at least `wholeFrom`. */
function rounded(value: number, wholeFrom: number): number {
  return Math.abs(value) < wholeFrom ? Math.round(10 * value) / 10 : Math.round(value);
}

function printed(template: Template, value: string): Printed {
  return { template, args: { value }, text: template.en.replace('{value}', value) };
}

/** Prints a value of a dimension as a plan spells it. The value is in the dimension's canonical unit. */
export function printValue(value: number, dimension: DimensionName, family?: ByteFamily): string {
  switch (dimension) {
    case 'bytes':
      return printBytes(value, family);
    case 'byteRate':
      return `${printBytes(value, family)}/s`;
    case 'duration':
      return printDuration(value, 'exact').text;
    case 'share':
      return printShare(value, 'exact').text;
    case 'growth':
      return `${printShare(value, 'exact').text}/year`;
    case 'cores':
      return `${printNumber(value)} cores`;
    case 'factor':
    case 'count':
      return printNumber(value);
    case 'rate':
    case 'frequency':
      return `${printNumber(value)}${dimensions[dimension].canonical}`;
    case 'nodePrice':
    case 'oneTimePrice':
    case 'storagePrice':
    case 'trafficPrice':
      return `${printNumber(value)} ${dimensions[dimension].canonical}`;
  }
}

/** Prints `2.7 TB`, or `2.4 TB (2.1 TB–3.3 TB)` for an uncertain value. */
export function printInterval(interval: Interval, dimension: DimensionName, family?: ByteFamily): string {
  const mid = printValue(interval.mid, dimension, family);
  if (isExact(interval)) return mid;
  const low = printValue(interval.low, dimension, family);
  const high = printValue(interval.high, dimension, family);
  return low === high ? mid : `${mid} (${low}–${high})`;
}

export function printQuantity(quantity: Quantity): string {
  return printInterval(quantity, quantity.dimension, quantity.family);
}

/** Prints a count such as `800` or `20k`. */
export function printThousands(value: number): string {
  return value < 1000 ? printNumber(value) : `${printNumber(value / 1000)}k`;
}
