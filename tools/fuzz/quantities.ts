/**
 * Sizes, durations and shares as the servers and we read them, against definitions that are nothing but a pattern for the
 * number and a table of units, calculated in whole numbers.
 */
import {
  parseCpuQuota,
  parseKubernetesQuantity,
  parseReadableSize,
  parseSystemdSize,
} from '#core/base/units/bytes';
import { parseGoDuration } from '#core/base/units/duration';
import { parseQuantity } from '#core/base/units/parse-quantity';
import { change } from './change';
import { expand, type Grammar } from './grammar';
import type { Reader } from './reader';

const grammar: Grammar = {
  file: [
    '<number><unit>',
    '<number> <unit>',
    '<number><time>',
    '<number><time><number><time>',
    '<number>',
    '<number><time> <number><time>',
  ],
  number: [
    '0',
    '1',
    '500',
    '1.5',
    '0.1',
    '.5',
    '1.',
    '1e3',
    '1.5E2',
    '1_000',
    '+1',
    '-2',
    '1099511627776',
    '007',
    '100000000000000000000',
  ],
  unit: [
    ...[
      'B',
      'K',
      'M',
      'G',
      'T',
      'P',
      'E',
      'k',
      'm',
      'n',
      'u',
      'Ki',
      'Mi',
      'Gi',
      'Ti',
      'KB',
      'kB',
      'MB',
      'GB',
      'TB',
      'PB',
      'EB',
    ],
    ...['KiB', 'MiB', 'GiB', 'TiB', 'gb', 'gib', 'Gib', '%', 'bytes', 'byte', 'Gbit', 'GB/s', '%/year'],
  ],
  time: [
    'ns',
    'us',
    'µs',
    'μs',
    'ms',
    's',
    'm',
    'h',
    'd',
    'min',
    'days',
    'hours',
    'sec',
    'y',
    'week',
    'months',
  ],
};

const signs = [
  '0',
  '1',
  '.',
  'e',
  'E',
  '+',
  '-',
  '_',
  ',',
  ' ',
  'K',
  'i',
  'B',
  'm',
  's',
  'h',
  '%',
  '/',
  '１',
  'Ｇ',
];

/** An exact fraction. */
type Fraction = readonly [top: bigint, bottom: bigint];

interface Definition {
  readonly ours: (text: string) => number | undefined;
  readonly reference: (text: string) => Fraction | undefined;
}

const thousand = (power: bigint): Fraction => [1000n ** power, 1n];
const kibi = (power: bigint): Fraction => [1024n ** power, 1n];
const letters = ['K', 'M', 'G', 'T', 'P', 'E'];
const each = (write: (letter: string) => string, size: (power: bigint) => Fraction) =>
  letters.map((letter, index) => [write(letter), size(BigInt(index + 1))] as const);

/** k8s.io/apimachinery, pkg/api/resource: a number and a suffix, or an exponent of ten; white space around it is dropped. */
const kubernetesUnits = new Map<string, Fraction>([
  ...each((letter) => `${letter}i`, kibi),
  ...each((letter) => (letter === 'K' ? 'k' : letter), thousand),
  ['n', [1n, 1_000_000_000n]],
  ['u', [1n, 1_000_000n]],
  ['m', [1n, 1000n]],
  ['', [1n, 1n]],
]);

/** All powers of 1024, in any case: PD reads them so, TiKV some of them. */
const sizeUnits = new Map<string, Fraction>([
  ...each((letter) => letter, kibi),
  ...each((letter) => `${letter}B`, kibi),
  ...each((letter) => `${letter}IB`, kibi),
  ['B', [1n, 1n]],
  ['', [1n, 1n]],
]);

/** Go's time.ParseDuration, in milliseconds. */
const timeUnits = new Map<string, Fraction>([
  ['ns', [1n, 1_000_000n]],
  ...['us', 'µs', 'μs'].map((name) => [name, [1n, 1000n]] as const),
  ['ms', [1n, 1n]],
  ['s', [1000n, 1n]],
  ['m', [60_000n, 1n]],
  ['h', [3_600_000n, 1n]],
]);

/** What a plan may say of a size: the unit decides between 1000 and 1024. */
const planUnits = new Map<string, Fraction>([
  ...each((letter) => `${letter}B`, thousand),
  ...each((letter) => `${letter}iB`, kibi),
  ['kB', thousand(1n)],
  ...['B', 'byte', 'bytes'].map((name) => [name, [1n, 1n]] as const),
]);

/** A plan also takes a unit in any case and without its `B`. Only `Gb` and the like are refused, as they may be bits. */
function planUnit(unit: string): Fraction | undefined {
  const [, letter, binary] = /^([kmgtp])(i?)b?$/i.exec(unit) ?? [];
  if (letter === undefined) return planUnits.get(unit) ?? planUnits.get(unit.toLowerCase());
  return /^[A-Z]b$/.test(unit) ? undefined : planUnits.get(`${letter.toUpperCase()}${binary ? 'iB' : 'B'}`);
}

/** A plan also takes full-width characters, and separators between the thousands. */
function plainDigits(text: string): string {
  return text
    .normalize('NFKC')
    .trim()
    .replace(/[^\S\r\n]+/g, ' ')
    .replace(/^[+-]?[1-9]\d{0,2}(?:(?:,\d{3})+|(?: \d{3})+|(?:\.\d{3}){2,})(?![\d,])/, (integer) =>
      integer.replace(/[,. ]/g, ''),
    );
}

const definitions: Readonly<Record<string, Definition>> = {
  kubernetes: {
    ours: parseKubernetesQuantity,
    reference: (text) =>
      withUnit(/^([+-]?(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?)([a-zA-Z]*)$/, text.trim(), (unit, number) =>
        /e/i.test(number) && unit !== '' ? undefined : kubernetesUnits.get(unit),
      ),
  },
  size: {
    ours: parseReadableSize,
    reference: (text) =>
      withUnit(/^\s*((?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?)\s*([a-zA-Z]*)\s*$/, text, (unit) =>
        sizeUnits.get(unit.toUpperCase()),
      ),
  },
  duration: { ours: parseGoDuration, reference: goDuration },
  plan: {
    ours: (text) => {
      const read = parseQuantity(text, 'bytes');
      return read.ok ? read.value.mid : undefined;
    },
    reference: (text) =>
      withUnit(
        /^\s*([+-]?(?:\d[\d_]*(?:\.\d+)?|\.\d+)(?:[eE][+-]?\d+)?)\s*([a-zA-Z]*)\s*$/,
        // `Kbyte` is another spelling of `KB`.
        plainDigits(text).replace(/(?<=\d ?[kmgt])bytes?$/i, 'B'),
        (unit, number) =>
          unit === '' && Number(number.replaceAll('_', '')) === 0 ? [1n, 1n] : planUnit(unit),
      ),
  },
  systemd: {
    ours: parseSystemdSize,
    reference: (text) =>
      // One capital letter, as `parse_size` of systemd takes it.
      withUnit(/^\s*(\d+(?:\.\d+)?)\s*([KMGTPE]?|B)\s*$/, text, (unit) => sizeUnits.get(unit)),
  },
  quota: {
    ours: parseCpuQuota,
    reference: (text) => withUnit(/^\s*(\d+(?:\.\d+)?)\s*(%)\s*$/, text, () => [1n, 100n]),
  },
};

export const quantities: Reader = {
  name: 'quantities',
  share: 4,
  draw: (random) => change(expand(grammar, 'file', random), signs, random),
  compare: (text) => {
    for (const [name, { ours, reference }] of Object.entries(definitions)) {
      const [found, wanted] = [ours(text), reference(text)];
      if (!isSame(found, wanted)) {
        return { ours: `${name}: ${found}`, reference: `${name}: ${wanted?.join(' / ')}` };
      }
    }
    return undefined;
  },
};

function withUnit(
  shape: RegExp,
  text: string,
  unitOf: (unit: string, number: string) => Fraction | undefined,
): Fraction | undefined {
  const [, number, unit] = shape.exec(text) ?? [];
  const size = number === undefined ? undefined : unitOf(unit ?? '', number);
  return number === undefined || size === undefined ? undefined : times(fraction(number), size);
}

function fraction(number: string): Fraction {
  const [mantissa = '', exponent = '0'] = number.replaceAll('_', '').toLowerCase().split('e');
  const [whole = '', decimals = ''] = mantissa.split('.');
  const digits =
    BigInt(`${whole.replace(/^[-+]/, '')}${decimals}` || '0') * (whole.startsWith('-') ? -1n : 1n);
  // Beyond what a double holds, one power is as good as another.
  const power = BigInt(Math.max(-400, Math.min(400, Number(exponent)))) - BigInt(decimals.length);
  return power >= 0n ? [digits * 10n ** power, 1n] : [digits, 10n ** -power];
}

function times([a, b]: Fraction, [c, d]: Fraction): Fraction {
  return [a * c, b * d];
}

function goDuration(text: string): Fraction | undefined {
  const [, sign, rest = ''] = /^([-+]?)(.*)$/s.exec(text) ?? [];
  if (rest === '0') return [0n, 1n];
  if (!/^(?:(?:\d+\.?\d*|\.\d+)[^.\d]+)+$/.test(rest)) return undefined;
  let sum: Fraction = [0n, 1n];
  for (const [, number = '', name = ''] of rest.matchAll(/([.\d]+)([^.\d]+)/g)) {
    const unit = timeUnits.get(name);
    if (unit === undefined) return undefined;
    const [a, b] = times(fraction(number), unit);
    sum = [sum[0] * b + a * sum[1], sum[1] * b];
  }
  return sign === '-' ? [-sum[0], sum[1]] : sum;
}

/** A double holds some fifteen digits; sizes in bytes are whole. */
function isSame(found: number | undefined, wanted: Fraction | undefined): boolean {
  if (found === undefined || wanted === undefined) return found === undefined && wanted === undefined;
  const [top, bottom] = wanted;
  const scaled = Number((top * 10n ** 9n) / bottom) / 1e9;
  if (!Number.isFinite(found)) return Math.abs(scaled) > 1e300;
  return Math.abs(found - scaled) <= Math.max(0.5, Math.abs(scaled) * 1e-14);
}
