/** Parses the quantities in plans, scenarios and formulas. */
import { type Dimension, type DimensionName, dimensions, multipliers, sameExponents } from './dimension';
import { numberPattern, scaleExactly } from './exact';
import { exactly, type Quantity } from './quantity';
import { suggest } from './suggest';
import { parseUnit, type Unit } from './unit';

export type QuantityProblemKind =
  /** The text does not start with a number. */
  | 'no-number'
  /** The number needs a unit and has none. */
  | 'no-unit'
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
}

export type ParsedQuantity<D extends DimensionName> =
  | { readonly ok: true; readonly value: Quantity<D> }
  | { readonly ok: false; readonly problem: QuantityProblem };

const numberAndUnit = new RegExp(`^(${numberPattern.source})\\s*(.*)$`, 's');
// The patterns of a compound duration such as `1h30m`. Its numbers cannot have exponents, because `1e1e1…` would
// cause exponential backtracking.
const partNumber = '[+-]?\\d[\\d_]*(?:\\.\\d+)?';
const durationPart = new RegExp(`(${partNumber})\\s*([a-zµμ]+)\\s*`, 'gi');
const compoundDuration = new RegExp(`^(?:${partNumber}\\s*[a-zµμ]+\\s*){2,}$`, 'i');

/**
 * Parses a quantity such as `500 GB`, `20 %/year`, `1h30m`, `40k` or `0`, and converts it to the canonical unit of
 * `dimension`, such as bytes. It never guesses: `500 G` gives a problem with the suggestions `500 GB` and `500 GiB`.
 */
export function parseQuantity<D extends DimensionName>(text: string, dimension: D): ParsedQuantity<D> {
  const trimmed = text.trim();
  const quantityOrFailure = tryParse(trimmed, dimension);
  if (!('kind' in quantityOrFailure)) return { ok: true, value: quantityOrFailure };
  const isValid = (candidate: string) => !('kind' in tryParse(candidate, dimension));
  const suggestions = suggest(trimmed, dimension, isValid);
  return { ok: false, problem: { ...quantityOrFailure, text: trimmed, suggestions } };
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
  const { times, unitText } = multiplierOf(rest, dimensions[dimension]);
  if (unitText === '' && !dimensions[dimension].isUnitOptional && Number(number.replaceAll('_', '')) !== 0) {
    return { kind: 'no-unit', unit: '' };
  }
  const parsed = parseUnit(unitText || dimensions[dimension].canonical);
  if ('unknown' in parsed) return { kind: 'unknown-unit', unit: parsed.unknown };
  if (!suitsDimension(parsed.unit, dimension)) return { kind: 'wrong-dimension', unit: unitText };
  return {
    dimension,
    ...exactly(
      toCanonicalUnit(number, { ...parsed.unit, numerator: parsed.unit.numerator * times }, dimension),
    ),
    ...(parsed.unit.family === undefined ? {} : { family: parsed.unit.family }),
  };
}

/** Splits a multiplier off a unit: `k/s` gives 1000 and `/s`. Without a multiplier, `times` is 1. */
function multiplierOf(text: string, { allowsMultiplier }: Dimension): { times: bigint; unitText: string } {
  const times = allowsMultiplier && /^.\s*(?:\/|$)/.test(text) ? multipliers[text.charAt(0)] : undefined;
  return times === undefined ? { times: 1n, unitText: text } : { times, unitText: text.slice(1).trim() };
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
