/** Rewrites a figure as people type it, such as `3T`, `1,500 gb` or `每月10％`, in the standard spelling of a plan. */

import { bitRateUnit, speedInFigures } from './bit-rates';
import { type Dimension, type DimensionName, dimensions } from './dimension';
import { numberPattern } from './exact';
import { units } from './unit';

/**
 * What a figure describes, where that decides the meaning of a short unit.
 * - `memory`: `64G` is 64 GiB, as memory is sold. Elsewhere a letter alone is decimal, as disks are sold.
 * - `network`: `10G` is 10 Gbit/s.
 * - `link`: as `network`, but `100M` may be bits or bytes. A time without a unit probably lacks `ms`.
 * - `calendar`: `m` is a month. Elsewhere it is a minute.
 */
export type QuantityContext = 'memory' | 'network' | 'link' | 'calendar';

/** Matches a number and the text after it. */
export const numberAndUnit = new RegExp(`^(${numberPattern.source})\\s*(.*)$`, 's');

/** The other words for each unit, in lower case. */
const otherWords = {
  '%': ['percent', 'pct'],
  us: ['usec', 'usecs', 'microsecond', 'microseconds', '微秒'],
  ms: ['msec', 'msecs', 'millis', 'millisec', 'millisecs', 'millisecond', 'milliseconds', '毫秒'],
  s: ['secs', '秒'],
  min: ['mins', '分钟', '分'],
  h: ['hr', 'hrs', '小时', '时'],
  day: ['天', '日'],
  week: ['w', 'wk', 'wks', '周', '星期'],
  month: ['mo', 'mos', 'mon', 'mth', '月', '个月'],
  quarter: ['季度'],
  year: ['yr', 'yrs', 'a', 'annum', '年'],
  cores: ['c', 'cpu', 'cpus', 'vcpu', 'vcpus', '核'],
  USD: ['$', 'us$', 'dollar', 'dollars', '美元'],
  EUR: ['€', 'euro', 'euros', '欧元'],
  GBP: ['£'],
  CNY: ['¥', '元', 'rmb', 'yuan'],
  JPY: ['円', 'yen', '日元'],
  INR: ['₹'],
  KRW: ['₩'],
};

const unitByWord = new Map(
  Object.entries(otherWords).flatMap(([unit, words]) => words.map((word) => [word, unit] as const)),
);

/** Matches a currency before its amount. It applies only to prices, because `min 5` does not mean five minutes. */
const leadingCurrency = /^(US\$|[$€£¥₹₩]|[A-Za-z]{3}) ?(\d[\d.,' ]*[kKM千万]?)/;

/** The rewrites that bring a figure into the order number, unit, period. They are applied in turn. */
const rewrites: readonly (readonly [RegExp, string])[] = [
  // A Chinese keyboard types this full stop in place of the decimal point.
  [/(?<=\d)。(?=\d)/, '.'],
  [/^每([^\d\s$€£¥]+)\s*(.+)$/, '$2/$1'],
  [leadingCurrency, '$2 $1 '],
  [/(?<=\d ?[kmgt])bytes?/i, 'B'],
  [/兆字节/, 'MB'],
  [/ (?:per|an?|each|every) |每/gi, '/'],
  [/ (hour|week|month|quarter|year)ly$/i, '/$1'],
  [/ daily$/i, '/day'],
  [/ mom$/i, '/month'],
  [/ (?:annually|yoy|p\.a\.)$/i, '/year'],
];

/**
 * Matches an integer with thousands separators. It does not match `0,750` or `1,5`, whose comma may be a decimal
 * point. Points are separators only if there are several.
 */
const groupedInteger = /^[+-]?[1-9]\d{0,2}(?:([,'’ ])\d{3}(?:\1\d{3})*|(?:\.\d{3}){2,})(?![\d,])/;

/** Matches the multiplier at the start of a unit. Chinese users write `w` for 万. */
const multiplier = /^(?:[千百]万|[千万亿]|(?:[kKMwW]|[mb]illion)(?![A-Za-z]))/;

/** Matches a word that only repeats what the key counts, as in `20k QPS`. */
const countedNoun = /^(?:queries|requests|rows|次|行|个)/i;

/** Matches the number and the period of a growth in rows, such as `40M rows/day`. */
export const rowRatePattern = /^(.{1,40}?)\s*(?:rows?|records?|行|条)\s*(?:\/|per |an? |每)\s*(\S{1,10})$/i;

/** Matches the word that marks a one-time price, as in `9000 EUR once`. */
const onceWord = / (?:once|one[- ](?:time|off))$| ?一次性 ?/i;

/** Longer texts are no figures, and are not rewritten, so that no pattern can take long. */
const maxLength = 100;

/** Returns a figure in its standard spelling. A part that is unknown or has several meanings stays as it was typed. */
export function standardSpelling(typed: string, dimension: DimensionName, context?: QuantityContext): string {
  if (typed.length > maxLength) return typed.trim();
  const plain = dimension === 'oneTimePrice' ? halfWidth(typed).replace(onceWord, '') : halfWidth(typed);
  const figure = dimension === 'byteRate' && isOfNetwork(context) ? speedInFigures(plain) : plain;
  const text = rewrites
    .filter(([pattern]) => pattern !== leadingCurrency || dimensions[dimension].exponents.usd > 0)
    .reduce((soFar, [pattern, replacement]) => soFar.replace(pattern, replacement), figure)
    .replace(groupedInteger, (integer) => integer.replace(/[,.'’ ]/g, ''));
  const [, number, rest = ''] = numberAndUnit.exec(text) ?? [];
  if (number === undefined) return halfWidth(typed);
  // A duration such as `1y6m` has several units. After hours, `m` is always a minute.
  if (dimension === 'duration' && /\d/.test(rest))
    return text.replace(/\p{L}+/gu, (word) => standardWord(word, /\d ?h/.test(text) ? undefined : context));
  const { allowsMultiplier }: Dimension = dimensions[dimension];
  const times = (allowsMultiplier && multiplier.exec(rest)?.[0]) || '';
  const unit = standardUnit(rest.slice(times.length).trim(), dimension, context);
  const amount = number + times.replace(/^w$/i, '万').replace(/^.illion/, ' $&');
  // Two numbers, as in `4 2TB`, must never be joined into one.
  if (/^[\d_.,]/.test(unit)) return text;
  return /^[\p{L}%]/u.test(unit) ? `${amount} ${unit}` : amount + unit;
}

/** Replaces the full-width characters of a Chinese keyboard and all kinds of spaces. `10³` does not become `103`. */
function halfWidth(text: string): string {
  return text
    .replace(/[\uff01-\uffe6]/g, (character) => character.normalize('NFKC'))
    .replace(/[^\S\r\n]+/g, ' ')
    .trim();
}

function standardUnit(unit: string, dimension: DimensionName, context: QuantityContext | undefined): string {
  if (dimension === 'rate' && /^(?:qps|iops)$/i.test(unit)) return '';
  const bitRate =
    dimension === 'byteRate' ? bitRateUnit(unit, isOfNetwork(context) ? context : undefined) : undefined;
  if (bitRate !== undefined) return bitRate;
  const isSize = dimensions[dimension].exponents.bytes > 0;
  const isCounted = dimension === 'rate' || dimension === 'count';
  const standard = (isCounted ? unit.replace(countedNoun, '') : unit.replace(/(?<=B)ps$/, '/s'))
    .split('/')
    // The first word of a size is never a time, so `500m` is not taken for minutes or months.
    .map(
      (word, index) =>
        (isSize && index === 0 && sizeUnit(word.trim(), context)) || standardWord(word.trim(), context),
    )
    .join('/');
  // A growth without a period is that of a year.
  if (dimension === 'growth' && standard === '%') return '%/year';
  return dimensions[dimension].exponents.usd === 0
    ? standard
    : standard.replace(/^[a-z]{3}\b/i, (currency) => currency.toUpperCase());
}

export function isOfNetwork(context: QuantityContext | undefined): context is 'network' | 'link' {
  return context === 'network' || context === 'link';
}

function standardWord(word: string, context: QuantityContext | undefined): string {
  const lowerCase = word.toLowerCase();
  if (lowerCase === 'm' && context === 'calendar') return 'month';
  if (units.has(word)) return word;
  return sizeUnit(word, context) ?? unitByWord.get(lowerCase) ?? (units.has(lowerCase) ? lowerCase : word);
}

/** Completes a unit such as `T`, `Gi` or `gb`. Returns undefined if the word is no size, or may mean bits. */
function sizeUnit(word: string, context: QuantityContext | undefined): string | undefined {
  const [, letter, binary, byte] = /^([kmgtp])(i)?(b)?$/i.exec(word) ?? [];
  if (units.get(word)?.family !== undefined) return word;
  if (letter === undefined || /^[A-Z]b$/.test(word) || (isOfNetwork(context) && !binary)) return undefined;
  const isBinary = binary !== undefined || (byte === undefined && context === 'memory');
  return `${letter.toUpperCase()}${isBinary ? 'iB' : 'B'}`;
}
