/**
 * Validates a user's override of a formula before it is evaluated. A dimension is the kind of a quantity, such as
 * bytes per second, and is held as the exponents of the base units.
 */
import { nearestWords } from '../../base/collections/nearest-words';
import { type Exponents, sameExponents } from '../../base/units/dimension';
import { dimensionOf, unitText } from './dimensions';
import { type Expression, type ExpressionResult, namesIn, readExpression } from './expression';
import { type Formula, type Input, unitOf } from './formula';
import { type FormulaProblem, formulaProblem, messages } from './problem';

/** Returns the dimension of each formula and input, by name. */
export function dimensionsByName(
  formulas: readonly Formula[],
  inputs: Iterable<Input>,
): ReadonlyMap<string, Exponents> {
  const scope = new Map<string, Exponents>();
  for (const { name, unit } of inputs) scope.set(name, unitOf(unit).exponents);
  for (const { name, unit } of formulas) scope.set(name, unitOf(unit).exponents);
  return scope;
}

/**
 * Checks that `text` can replace the formula `name`. The text must parse, use only known names, add only quantities of
 * the same dimension, and have the dimension of that formula. A number without a unit is valid only for a dimensionless
 * formula.
 */
export function checkExpression(
  text: string,
  name: string,
  scope: ReadonlyMap<string, Exponents>,
): ExpressionResult {
  const parsed = readExpression(text);
  if (!parsed.ok) return parsed;
  const { expression } = parsed;
  const nameProblem = unknownNameProblem(expression, scope);
  if (nameProblem !== undefined) return { ok: false, problem: nameProblem };
  const dimension = dimensionOf(expression, (usedName) => scope.get(usedName));
  if (!dimension.ok) return dimension;
  const expected = scope.get(name);
  if (expected !== undefined && !sameExponents(expected, dimension.exponents)) {
    const args = { name, wanted: unitText(expected), got: unitText(dimension.exponents) };
    return {
      ok: false,
      problem: formulaProblem({ from: 0, to: text.length }, messages.wrongDimension, args),
    };
  }
  return { ok: true, expression };
}

/** Returns a problem for the first name that is not in `scope`, with a similar known name as a suggestion. */
function unknownNameProblem(
  expression: Expression,
  scope: ReadonlyMap<string, Exponents>,
): FormulaProblem | undefined {
  const unknownOperand = [...expression.operands.values()]
    .filter((operand) => 'name' in operand)
    .find(({ name }) => !scope.has(name));
  if (unknownOperand === undefined) return undefined;
  const { name } = unknownOperand;
  const [suggestion] = nearestWords(name, [...scope.keys()]);
  return suggestion === undefined
    ? formulaProblem(unknownOperand, messages.unknownName, { name })
    : formulaProblem(unknownOperand, messages.unknownNameWithSuggestion, { name, near: suggestion });
}

/**
 * Returns the names in a dependency cycle through `name`, in order, or undefined if there is no cycle. `expressions`
 * has the texts of each formula: one, or three if it is a range.
 */
export function findCycle(
  name: string,
  expressions: ReadonlyMap<string, readonly string[]>,
): readonly string[] | undefined {
  const path: string[] = [];
  const finished = new Set<string>();
  const visit = (current: string): readonly string[] | undefined => {
    if (current === name && path.length > 0) return [...path, current];
    if (finished.has(current) || path.includes(current)) return undefined;
    path.push(current);
    for (const next of (expressions.get(current) ?? []).flatMap(namesIn)) {
      const cycle = visit(next);
      if (cycle !== undefined) return cycle;
    }
    path.pop();
    finished.add(current);
    return undefined;
  };
  return visit(name);
}
