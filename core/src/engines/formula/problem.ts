import { type Message, type MessageArguments, message, type Template, tr } from '../../base/messages/message';

/** Offsets into the text of an expression, from 0. */
export interface ExpressionSpan {
  readonly from: number;
  readonly to: number;
}

/** What is wrong with an expression, and where. */
export interface FormulaProblem extends ExpressionSpan {
  readonly message: Message;
}

export function formulaProblem(
  span: ExpressionSpan,
  template: Template,
  args: MessageArguments = {},
): FormulaProblem {
  return { from: span.from, to: span.to, message: message(template, args) };
}

export const messages = {
  empty: tr('Expected an expression'),
  tooLong: tr('The expression has more than {limit} characters'),
  invalidCharacter: tr(
    '“{text}” is not allowed in a formula; it may hold numbers with units, names, + - * / ^, comparisons, ? : and the functions {functions}',
  ),
  unexpected: tr('“{text}” is not expected here; a value or an operator is missing'),
  endsEarly: tr('The expression ends too early; a value, “)” or “:” is missing'),
  unknownFunction: tr('There is no function {name}; the functions are {functions}'),
  arity: tr('{name} takes {wanted}, not {got} values'),
  invalidExponent: tr('An exponent must be a literal whole number from -64 to 64'),
  ambiguousPower: tr('Put parentheses around the value: it is unclear what the exponent applies to'),
  unknownName: tr('There is no formula or input named {name}'),
  unknownNameWithSuggestion: tr('There is no formula or input named {name}; did you mean {near}?'),
  mixedDimensions: tr('{left} and {right} cannot be combined by {operator}'),
  comparisonAsValue: tr('A comparison is not a value; use it before ? :'),
  missingComparison: tr('A condition needs a comparison before ?'),
  noSquareRoot: tr('There is no square root of {unit}'),
  wrongDimension: tr('The formula {name} must be {wanted}, and this is {got}'),
  cycle: tr('The formulas {names} depend on each other'),
};
