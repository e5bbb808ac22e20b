/** Defines the types of the sizing formulas, their inputs and their units. */

import { cached } from '../../base/collections/maps';
import { type Template, tr } from '../../base/messages/message';
import { dimensionless, type Exponents } from '../../base/units/dimension';
import type { Interval } from '../../base/units/quantity';
import { parseUnit } from '../../base/units/unit';

/** The definition of a computed value or a constant. Names are in `snake_case` and never collide with a unit. */
export interface Formula {
  readonly name: string;
  /** `B`, `B/s`, `cores`, `USD/month`, or one of the plain numbers `count`, `share`, `factor`. */
  readonly unit: string;
  /** The expression to evaluate. Constants are strings too, so that `0.1` stays exact. */
  readonly expression: string | UncertainConstant;
  readonly title: Template;
  /** The reasoning behind the formula. */
  readonly explanation: Template;
  /** A citation for the rule or the constant. */
  readonly source: string | Template;
}

/** The `source` of a formula that only combines other figures. */
export const derivedSource = tr('follows from its parts');
/** The `source` of a formula for which nothing is published. */
export const assumedSource = tr('assumption of Regionwise');

/** An uncertain value, as one expression each for its low end, its middle and its high end. */
export interface UncertainConstant {
  readonly low: string;
  readonly mid: string;
  readonly high: string;
}

/** Returns a number or a range as the expression of a formula. */
export function constantExpression({ low, mid, high }: Interval, unit = ''): Formula['expression'] {
  const text = (number: number) => `${number} ${unit}`.trim();
  return low === high ? text(mid) : { low: text(low), mid: text(mid), high: text(high) };
}

/** A value that comes from the plan or the topology instead of a formula. */
export interface Input {
  readonly name: string;
  readonly unit: string;
  readonly title: Template;
}

const dimensionlessUnits = new Set(['count', 'share', 'factor']);

export interface FormulaUnit {
  /** The dimension, as the exponents of the base units. */
  readonly exponents: Exponents;
  /** The size of one unit in bytes, seconds, cores or dollars. */
  readonly factor: number;
}

const unitCache = new Map<string, FormulaUnit>();

/** Parses the unit of a formula. Throws on an unknown unit, which is a bug in the formula's definition. */
export function unitOf(unit: string): FormulaUnit {
  return cached(unitCache, unit, () => {
    if (dimensionlessUnits.has(unit)) return { exponents: dimensionless, factor: 1 };
    const parsed = parseUnit(unit);
    if ('unknown' in parsed) throw new Error(`no such unit: ${unit}`);
    const { exponents, numerator, denominator } = parsed.unit;
    return { exponents, factor: Number(numerator) / Number(denominator) };
  });
}
