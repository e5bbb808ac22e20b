/**
 * Replaces the operands of a formula with symbols before mathjs parses it: `data / 2 GB` becomes `v0 / v1`. The value,
 * unit and position of each operand are kept separately. This is needed because our build of mathjs has no units, keeps
 * no positions, and reads `x + 20 %` as `x * 1.2`.
 */
import { dimensionless, type Exponents } from '../../base/units/dimension';
import { numberPattern, scaleExactly } from '../../base/units/exact';
import { type Unit, units } from '../../base/units/unit';
import { functionNames } from './columns';
import { type ExpressionSpan, type FormulaProblem, formulaProblem, messages } from './problem';

/** Either a quantity or the name of a formula or input. Quantities use the base units bytes, seconds, cores and USD. */
export type Operand = ExpressionSpan &
  ({ readonly value: number; readonly exponents: Exponents } | { readonly name: string });

/** A formula whose operands are replaced with symbols. */
export interface SymbolicFormula {
  /** The text that mathjs parses. */
  readonly text: string;
  readonly operands: ReadonlyMap<string, Operand>;
  /** For each character of `text`, the matching span in the original formula. */
  readonly origins: readonly ExpressionSpan[];
}

const letter = 'A-Za-zµμ_';
/** Matches a number without its sign, which a formula treats as an operator. */
const unsignedNumber = numberPattern.source.replace('[+-]?', '');
/** Matches `%`, or a unit that is not just the start of a longer word. */
const unitName = `%|(?:${[...units.keys()].join('|')})(?![${letter}0-9])`;
/** Matches a number with an optional unit, a word with an optional `(`, an operator, or any other character. */
const tokenPattern = new RegExp(
  `(?<digits>${unsignedNumber})(?:\\s*(?<unit>${unitName}))?|(?<word>[${letter}][${letter}0-9]*)(?<call>\\s*\\()?|(?<sign>[<>=!]=|[-+*/^()<>?:,])|\\S`,
  'gu',
);

const noUnit: Unit = { exponents: dimensionless, numerator: 1n, denominator: 1n };

/** Returns the formula with symbols, or a problem at the first character or function that is not allowed. */
export function withSymbols(formulaText: string): SymbolicFormula | FormulaProblem {
  const operands = new Map<string, Operand>();
  const origins: ExpressionSpan[] = [];
  const functions = functionNames.join(', ');
  let text = '';
  for (const { 0: token, index: from, groups = {} } of formulaText.matchAll(tokenPattern)) {
    const { digits, unit, word, call, sign } = groups;
    const span = { from, to: from + (word ?? token).length };
    if ((digits ?? word ?? sign) === undefined)
      return formulaProblem(span, messages.invalidCharacter, { text: token, functions });
    if (word !== undefined && call !== undefined) {
      if (!functionNames.includes(word))
        return formulaProblem(span, messages.unknownFunction, { name: word, functions });
      text += `${word}(`;
    } else if (sign === undefined) {
      const symbol = `v${operands.size}`;
      operands.set(symbol, operandOf(span, digits, unit ?? word));
      text += `${symbol} `;
    } else text += `${sign} `;
    while (origins.length < text.length) origins.push(span);
  }
  return { text: text.trimEnd(), operands, origins };
}

/** Returns a quantity, or a name if `word` is not a unit. A bare unit such as `GB` means `1 GB`. */
function operandOf(span: ExpressionSpan, digits: string | undefined, word = ''): Operand {
  const unit = word === '' ? noUnit : units.get(word);
  if (unit === undefined) return { ...span, name: word };
  return {
    ...span,
    value: scaleExactly(digits ?? '1', unit.numerator, unit.denominator),
    exponents: unit.exponents,
  };
}
