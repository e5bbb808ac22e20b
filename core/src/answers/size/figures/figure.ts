/**
 * Turns derivations into figures, in the user's language. A derivation is a value with the tree of values that it is
 * computed from. A figure is a derivation with a name and a scope, as the `size` command prints it.
 */

import { remembered } from '../../../base/collections/remembered';
import { type Language, type Template, translate } from '../../../base/messages/message';
import type { Interval } from '../../../base/units/quantity';
import { exactly } from '../../../base/units/quantity';
import type { ByteFamily } from '../../../base/units/unit';
import { type Derivation, printFigureInterval } from '../../../engines/formula/derivation';
import { currencyOf } from '../../../input/formats/plan/plan';
import type { Description } from '../../../model/description/describe';
import type { Figure } from '../../../model/results/size-result';
import type { Families } from '../../../model/sizing/families';
import { familiesOf } from '../../../model/sizing/families';
import type { Subject } from '../../../model/sizing/subject';

/** The cluster and the language of the figures. */
export interface FigureContext {
  readonly subject: Subject;
  readonly language: Language;
  /** The family of byte units for each kind of size: binary (GiB) or decimal (GB). */
  readonly families: Families;
  readonly described: Description;
}

export function figureContextOf(described: Description, language: Language): FigureContext {
  const { subject } = described.demand;
  return { described, subject, language, families: familiesOf(subject.cluster, subject.plan) };
}

/** Returns a derivation as a figure. */
export function figure(context: FigureContext, name: string, scope: string, derivation: Derivation): Figure {
  const converted = inCurrency(derivation, currencyOf(context.subject.plan));
  return { name, scope, ...printedFields(converted, familyOf(context, name)) };
}

/** Relabels a derivation with the plan's currency. The formulas write `USD` for any currency, so no amount changes. */
function inCurrency(derivation: Derivation, currency: string): Derivation {
  if (currency === 'USD' || !derivation.unit.startsWith('USD')) return derivation;
  const children = derivation.children.map((child) => inCurrency(child, currency));
  const withCurrency = (text: string) => text.replaceAll('USD', currency);
  return {
    ...derivation,
    unit: withCurrency(derivation.unit),
    expression: withCurrency(derivation.expression),
    children,
  };
}

/**
 * Returns a figure's value and text. Counts and bytes are rounded to integers, and all else to twelve digits. The
 * result is cached, since many stores share a derivation.
 */
const printedFields = remembered(
  (derivation: Derivation, familyName: string): Omit<Figure, 'name' | 'scope'> => {
    const { title, unit } = derivation;
    const family = familyName === 'binary' ? 'binary' : 'decimal';
    const round = (value: number) =>
      unit === 'B' || unit === 'count' ? Math.round(value) : Number(value.toPrecision(12));
    const [low, mid, high] = [round(derivation.low), round(derivation.mid), round(derivation.high)];
    const text = printFigureInterval({ low, mid, high }, unit, family);
    return { title, value: mid, unit, low, high, text, ...(family === 'binary' && { family }), derivation };
  },
);

/** Returns a derivation for a value that is computed in code, and not by a sizing formula. */
export function computedDerivation(
  context: FigureContext,
  name: string,
  title: Template,
  value: Interval,
  unit: string,
  expression: string,
  source: Template,
  children: readonly (Derivation | undefined)[] = [],
): Derivation {
  const { language } = context;
  return {
    name,
    ...value,
    unit,
    title: translate(title, language),
    expression,
    source: translate(source, language),
    explanation: '',
    children: children.filter((child) => child !== undefined),
  };
}

/** Returns the derivation of a number that the files state. It is in bytes unless `unit` says otherwise. */
export function statedDerivation(
  context: FigureContext,
  name: string,
  title: Template,
  value: number,
  source: Template,
  unit = 'B',
): Derivation {
  return computedDerivation(context, name, title, exactly(value), unit, '', source);
}

/** Returns binary or decimal units for a figure. Region sizes are always binary, and memory has its own setting. */
function familyOf({ families }: FigureContext, name: string): ByteFamily {
  if (name.startsWith('regions.')) return 'binary';
  return /memory/i.test(name) ? families.memory : families.data;
}
