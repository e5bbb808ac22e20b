/**
 * Replaces the quantities and names of a formula with symbols before mathjs parses it. `mathjs/number` has no units,
 * reads `1 + 20 %` as a pocket calculator does, and keeps no positions, so each symbol records its value, unit and
 * position.
 */
import { dimensionless, type Exponents } from '../../base/units/dimension';
import { numberPattern, scaleExactly } from '../../base/units/exact';
import { type Unit, units } from '../../base/units/unit';
import { functionNames } from './columns';
import { type FormulaProblem, messages, problem, type Span } from './problem';

/** A quantity in bytes, seconds, cores and US dollars, or the name of a formula or an input. */
export type Operand = Span &
  ({ readonly value: number; readonly exponents: Exponents } | { readonly name: string });

export interface Symbolic {
  /** The text that mathjs parses: `data / 2 GB` becomes `v0 / v1`. */
  readonly text: string;
  readonly operands: ReadonlyMap<string, Operand>;
  /** For each character of `text`, the matching span in the original formula. */
  readonly origins: readonly Span[];
}

const letter = 'A-Za-zµμ_';
const number = numberPattern.source.replace('[+-]?', '');
const unitName = `%|(?:${[...units.keys()].join('|')})(?![${letter}0-9])`;
const piece = new RegExp(
  `(?<digits>${number})(?:\\s*(?<unit>${unitName}))?|(?<word>[${letter}][${letter}0-9]*)(?<call>\\s*\\()?|(?<sign>[<>=!]=|[-+*/^()<>?:,])|\\S`,
  'gu',
);

const one: Unit = { exponents: dimensionless, numerator: 1n, denominator: 1n };

/** Returns the formula with symbols, or a problem at the first character or function that is not allowed. */
export function withSymbols(written: string): Symbolic | FormulaProblem {
  const operands = new Map<string, Operand>();
  const origins: Span[] = [];
  const functions = functionNames.join(', ');
  let text = '';
  for (const { 0: whole, index: from, groups = {} } of written.matchAll(piece)) {
    const { digits, unit, word, call, sign } = groups;
    const at = { from, to: from + (word ?? whole).length };
    if ((digits ?? word ?? sign) === undefined)
      return problem(at, messages.character, { text: whole, functions });
    if (word !== undefined && call !== undefined) {
      if (!functionNames.includes(word))
        return problem(at, messages.unknownFunction, { name: word, functions });
      text += `${word}(`;
    } else if (sign === undefined) {
      const symbol = `v${operands.size}`;
      operands.set(symbol, operandOf(at, digits, unit ?? word));
      text += `${symbol} `;
    } else text += `${sign} `;
    while (origins.length < text.length) origins.push(at);
  }
  return { text: text.trimEnd(), operands, origins };
}

function operandOf(at: Span, digits: string | undefined, word = ''): Operand {
  const unit = word === '' ? one : units.get(word);
  if (unit === undefined) return { ...at, name: word };
  return {
    ...at,
    value: scaleExactly(digits ?? '1', unit.numerator, unit.denominator),
    exponents: unit.exponents,
  };
}
