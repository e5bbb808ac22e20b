/** Suggests corrections for a quantity that could not be parsed. */
import { nearestWords } from '../collections/nearest-words';
import { bitsOrBytes } from './bit-rates';
import { type Dimension, type DimensionName, dimensions } from './dimension';
import { isOfNetwork, numberAndUnit, type QuantityContext } from './spelling';

/** Returns the example and the units to show for a figure. Those of a network are in bits and in milliseconds. */
export function hintsOf(
  dimension: DimensionName,
  context?: QuantityContext,
): Pick<Dimension, 'example' | 'units'> {
  if (!isOfNetwork(context)) return dimensions[dimension];
  if (dimension === 'duration') return { example: '30 ms', units: ['ms', 'us'] };
  return context === 'link'
    ? { example: '1 Gbit/s', units: ['Mbit/s', 'Gbit/s', 'MB/s', 'GB/s'] }
    : { example: '10 Gbit/s', units: ['Gbit/s', 'Mbit/s', 'GB/s', 'MB/s'] };
}

/**
 * Returns up to three quantities that `text` may mean, likeliest first. `validSpelling` returns the standard spelling
 * of a candidate, or undefined if the candidate is invalid.
 */
export function suggest(
  text: string,
  dimension: DimensionName,
  context: QuantityContext | undefined,
  validSpelling: (text: string) => string | undefined,
): string[] {
  const [, number, unit = ''] = numberAndUnit.exec(text) ?? [];
  if (number === undefined) return [];
  const candidates = unit.startsWith(',')
    ? [`${number.replace('.', '')}.${unit.slice(1)}`, text.replaceAll(',', '').replace(/^0+/, '')]
    : [
        ...asGrowth(Number(number), unit, dimension),
        ...likelyUnits(unit, dimension, context).map((candidate) => `${number} ${candidate}`),
      ];
  return [...new Set(candidates.flatMap((candidate) => validSpelling(candidate) ?? []))].slice(0, 3);
}

/** Returns the growth that a fraction such as `0.3`, or a factor such as `2x/year`, stands for. */
function asGrowth(number: number, unit: string, dimension: DimensionName): string[] {
  const [isFactor, period = '/year'] = /^[x×](\/.+)?$/i.exec(unit) ?? [];
  const share = isFactor ? number - 1 : unit === '' && number < 1 ? number : 0;
  return dimension === 'growth' && share > 0 ? [`${Number((100 * share).toPrecision(12))} %${period}`] : [];
}

/** The currencies whose signs are no units here. */
const currencyBySign: Readonly<Record<string, string>> = {
  zł: 'PLN',
  kč: 'CZK',
  ft: 'HUF',
  '₽': 'RUB',
  '₺': 'TRY',
  '₴': 'UAH',
};

/** Returns the units that a wrong or missing unit may stand for. */
function likelyUnits(
  unit: string,
  dimension: DimensionName,
  context: QuantityContext | undefined,
): readonly string[] {
  const knownUnits = hintsOf(dimension, context).units;
  if (isOfNetwork(context)) {
    if (dimension === 'duration') return /^(?:m\p{L}*)?$/iu.test(unit) ? ['ms'] : [];
    return unit === '' ? knownUnits.slice(0, 2) : bitsOrBytes(unit);
  }
  if (unit === '') {
    if (dimension === 'bytes') return context === 'memory' ? ['GiB'] : ['GB', 'GiB'];
    return dimension === 'duration' && context === 'calendar' ? ['months', 'years'] : knownUnits.slice(0, 2);
  }
  // A unit such as `Gb`, `gig` or `mbps` may mean bytes or bits.
  const [, letter, period = ''] = /^([kmgt])(?:b|bit|ig)?(\/.*|ps)?$/i.exec(unit) ?? [];
  const [sign = '', ...per] = unit.split('/');
  const currency = currencyBySign[sign.toLowerCase()];
  if (currency !== undefined) return [[currency, ...(per.length > 0 ? per : ['month'])].join('/')];
  const sizes = (/bit/i.test(unit) ? ['bit', 'B', 'iB'] : ['B', 'bit', 'iB']).map(
    (end) => `${letter?.toUpperCase()}${end}${period.replace(/^ps$/i, '/s')}`,
  );
  // The unit may lack only its period, as in `900 EUR` for `900 EUR/month`.
  const periods = context === 'calendar' ? ['month', 'day', 'year'] : ['s', 'day', 'h'];
  return [
    ...(letter === undefined ? [] : sizes),
    ...(unit === 'm' ? ['M'] : []),
    ...periods.map((one) => `${unit}/${one}`),
    ...nearestWords(unit, knownUnits),
  ];
}
