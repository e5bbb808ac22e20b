/** Suggests corrections for a quantity that could not be parsed. */
import { nearestWords } from '../collections/nearest-words';
import { type DimensionName, dimensions } from './dimension';
import { type FigureContext, numberAndUnit } from './spelling';

/**
 * Returns up to three quantities that `text` may mean, likeliest first. `validSpelling` returns the standard spelling
 * of a candidate, or undefined if the candidate is invalid.
 */
export function suggest(
  text: string,
  dimension: DimensionName,
  context: FigureContext | undefined,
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

const prefixOf = (unit: string) => unit.charAt(0).toUpperCase().replace('K', 'k');

/** Returns the units that a wrong or missing unit may stand for. */
function likelyUnits(
  unit: string,
  dimension: DimensionName,
  context: FigureContext | undefined,
): readonly string[] {
  const knownUnits: readonly string[] = dimensions[dimension].units;
  if (context === 'link' && dimension === 'duration' && unit === '') return ['ms'];
  if (context === 'link' && dimension === 'byteRate' && /^(?:m|k|kb|kbps|t)?$/i.test(unit))
    return unit === '' ? ['Mbit/s', 'Gbit/s'] : ['bit/s', 'B/s'].map((end) => prefixOf(unit) + end);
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
    (end) => `${letter?.toUpperCase()}${end}${period.replace('ps', '/s')}`,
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
