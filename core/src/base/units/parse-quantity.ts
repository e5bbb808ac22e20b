/** Parses every figure that a user types: in plans, scenarios, flags and forms. */
import { type Dimension, type DimensionName, dimensions, multipliers, sameExponents } from './dimension';
import { scaleExactly } from './exact';
import { exactly, type Quantity } from './quantity';
import { numberAndUnit, type QuantityContext, standardSpelling } from './spelling';
import { hintsOf, suggest } from './suggest';
import { parseUnit, type Unit } from './unit';

export type QuantityProblemKind =
  /** The text does not start with a number. */
  | 'no-number'
  /** The number needs a unit and has none. */
  | 'no-unit'
  /** A comma in the number may be a decimal point or a thousands separator. */
  | 'unclear-comma'
  | 'unknown-unit'
  /** The unit has the wrong dimension, such as `500 GB` for a duration. */
  | 'wrong-dimension';

export interface QuantityProblem {
  readonly kind: QuantityProblemKind;
  readonly text: string;
  /** The part of the text that is not understood, which is usually the unit. */
  readonly unit: string;
  /** The quantities that the user may have meant, likeliest first. Each of them is valid. */
  readonly suggestions: readonly string[];
  /** A valid quantity of the expected kind. */
  readonly example: string;
}

/** A figure that could be read. */
export interface ParsedFigure<D extends DimensionName = DimensionName> {
  readonly value: Quantity<D>;
  /** The figure in its standard spelling, such as `3 TB` for `3T`. */
  readonly spelling: string;
  /** Set if the text has two meanings, as `40.000` has. `value` is the first. Neither spelling is ambiguous. */
  readonly readings?: readonly [used: string, other: string];
}

export type ParsedQuantity<D extends DimensionName> =
  ({ readonly ok: true } & ParsedFigure<D>) | { readonly ok: false; readonly problem: QuantityProblem };

// The patterns of a compound duration such as `1h30m`. Its numbers cannot have exponents, because `1e1e1…` would
// cause exponential backtracking.
const partNumber = '[+-]?\\d[\\d_]*(?:\\.\\d+)?';
const durationPart = new RegExp(`(${partNumber})\\s*([a-zµμ]+)\\s*`, 'gi');
const compoundDuration = new RegExp(`^(?:${partNumber}\\s*[a-zµμ]+\\s*){2,}$`, 'i');

/**
 * Parses a quantity such as `500 GB`, `3T`, `10 %/month`, `1h30m`, `40k` or `€900/month`, and converts it to the
 * canonical unit of `dimension`, such as bytes. `context` decides what a short unit means. It never guesses: `0,750 TB`
 * gives a problem with the suggestions `0.750 TB` and `750 TB`.
 */
export function parseQuantity<D extends DimensionName>(
  text: string,
  dimension: D,
  context?: QuantityContext,
): ParsedQuantity<D> {
  const spelling = standardSpelling(text, dimension, context);
  const value = tryParse(spelling, dimension);
  if ('kind' in value) {
    const validSpelling = (candidate: string) => {
      const standard = standardSpelling(candidate, dimension, context);
      return 'kind' in tryParse(standard, dimension) ? undefined : standard;
    };
    const suggestions = suggest(spelling, dimension, context, validSpelling);
    const { example } = hintsOf(dimension, context);
    return { ok: false, problem: { ...value, text: text.trim(), suggestions, example } };
  }
  const readings = readingsOf(text, spelling, dimension);
  return { ok: true, value, spelling, ...(readings && { readings }) };
}

/** Returns both meanings of a price in ¥, and of a count, a size or a large price whose point may separate thousands. */
function readingsOf(text: string, spelling: string, dimension: DimensionName): ParsedFigure['readings'] {
  if (/[¥￥]/.test(text)) return [spelling, spelling.replace('CNY', 'JPY')];
  const { allowsMultiplier }: Dimension = dimensions[dimension];
  // A measured size often has three decimals, as in `1.234 GB`. But nobody ends decimals with a zero, as in `8.000 GB`.
  const match = allowsMultiplier
    ? /^([1-9]\d{0,2}\.\d{3})(|\/\w+| [A-Z]{3}(?:\/month|\/year)?)$/.exec(spelling)
    : /^([1-9]\d{0,2}\.\d\d0)( [MG]i?B(?:\/\w+)?)$/.exec(spelling);
  const [, number, unit] = match ?? [];
  if (number === undefined) return undefined;
  // A decimal is unambiguous with fewer or more than three digits after its point.
  const decimal = number.endsWith('0') ? `${Number(number)}` : `${number}0`;
  return [`${decimal}${unit}`, `${number.replace('.', '')}${unit}`];
}

interface QuantityFailure {
  readonly kind: QuantityProblemKind;
  readonly unit: string;
}

function tryParse<D extends DimensionName>(text: string, dimension: D): Quantity<D> | QuantityFailure {
  if (dimension === 'duration' && compoundDuration.test(text)) {
    const total = parseCompoundDuration(text);
    if (total !== undefined) return { dimension, ...exactly(total) };
  }
  const match = numberAndUnit.exec(text);
  if (match === null) return { kind: 'no-number', unit: text };
  const [, number = '', rest = ''] = match;
  if (/^,\d/.test(rest)) return { kind: 'unclear-comma', unit: '' };
  const { times, unitText } = multiplierOf(rest, dimensions[dimension]);
  if (unitText === '' && !dimensions[dimension].isUnitOptional && Number(number.replaceAll('_', '')) !== 0) {
    return { kind: 'no-unit', unit: '' };
  }
  // Prices are never converted, so any currency is parsed as USD and then named in the result.
  const currency = (dimensions[dimension].exponents.usd > 0 && /^[A-Z]{3}\b/.exec(unitText)?.[0]) || 'USD';
  const parsed = parseUnit(unitText.replace(currency, 'USD') || dimensions[dimension].canonical);
  if ('unknown' in parsed) return { kind: 'unknown-unit', unit: parsed.unknown };
  if (!suitsDimension(parsed.unit, dimension)) return { kind: 'wrong-dimension', unit: unitText };
  const amount = toCanonicalUnit(
    number,
    { ...parsed.unit, numerator: parsed.unit.numerator * times },
    dimension,
  );
  return {
    dimension,
    ...exactly(dimension === 'growth' ? compounded(amount, unitText) : amount),
    ...(parsed.unit.family === undefined ? {} : { family: parsed.unit.family }),
    ...(currency !== 'USD' && { currency }),
  };
}

/**
 * Returns the growth of a year for a share that compounds in the period of its unit. `sumOfYear` is the plain sum of
 * the shares: for `10 %/month` it is 1.2, and the result is 1.1^12 − 1.
 */
function compounded(sumOfYear: number, unitText: string): number {
  const period = parseUnit(unitText.slice(unitText.indexOf('/')));
  const periodsOfYear = sumOfYear > 0 && 'unit' in period ? toCanonicalUnit('1', period.unit, 'growth') : 1;
  return periodsOfYear === 1 ? sumOfYear : (1 + sumOfYear / periodsOfYear) ** periodsOfYear - 1;
}

/** Splits a multiplier off a unit: `k/s` gives 1000 and `/s`. Without a multiplier, `times` is 1. */
function multiplierOf(text: string, { allowsMultiplier }: Dimension): { times: bigint; unitText: string } {
  const [word = ''] = text.split(/[\s/]/, 1);
  const times = allowsMultiplier && Object.hasOwn(multipliers, word) ? multipliers[word] : undefined;
  return times === undefined
    ? { times: 1n, unitText: text }
    : { times, unitText: text.slice(word.length).trim() };
}

/** Returns whether a unit suits a dimension. Bits are accepted only in rates, so that `Gb` is never taken for `GB`. */
function suitsDimension(unit: Unit, dimension: DimensionName): boolean {
  if (unit.bits === true && dimension !== 'byteRate') return false;
  return sameExponents(unit.exponents, dimensions[dimension].exponents);
}

function toCanonicalUnit(number: string, unit: Unit, dimension: DimensionName): number {
  const canonical = parseUnit(dimensions[dimension].canonical);
  if ('unknown' in canonical) return Number.NaN;
  return scaleExactly(
    number,
    unit.numerator * canonical.unit.denominator,
    unit.denominator * canonical.unit.numerator,
  );
}

/** Parses a compound duration such as `1h30m` into milliseconds. Returns undefined if a part is not a duration. */
function parseCompoundDuration(text: string): number | undefined {
  let total = 0;
  for (const [, number = '', unitText = ''] of text.matchAll(durationPart)) {
    const parsed = parseUnit(unitText);
    if ('unknown' in parsed || !suitsDimension(parsed.unit, 'duration')) return undefined;
    total += toCanonicalUnit(number, parsed.unit, 'duration');
  }
  return total;
}
