/** Validates a user's override of a formula before it is evaluated. */
import { nearestWords } from '../../base/collections/nearest-words';
import { type Exponents, sameExponents } from '../../base/units/dimension';
import { dimensionOf, unitText } from './dimensions';
import { type Expression, namesIn, type ReadExpression, readExpression } from './expression';
import { type Formula, type Input, unitOf } from './formula';
import { type FormulaProblem, messages, problem } from './problem';

/** Returns the dimension of each formula and input, by name. */
export function scopeOf(
  formulas: readonly Formula[],
  inputs: Iterable<Input>,
): ReadonlyMap<string, Exponents> {
  const scope = new Map<string, Exponents>();
  for (const { name, unit } of inputs) scope.set(name, unitOf(unit).exponents);
  for (const { name, unit } of formulas) scope.set(name, unitOf(unit).exponents);
  return scope;
}

/**
 * Checks that `text` can replace the formula `name`. It must parse, use only known names, add only equal dimensions,
 * and have the dimension of that formula. A number without a unit is valid only for a dimensionless formula.
 */
export function checkExpression(
  text: string,
  name: string,
  scope: ReadonlyMap<string, Exponents>,
): ReadExpression {
  const parsed = readExpression(text);
  if (!parsed.ok) return parsed;
  const { expression } = parsed;
  const unknown = firstUnknown(expression, scope);
  if (unknown !== undefined) return { ok: false, problem: unknown };
  const measured = dimensionOf(expression, (wanted) => scope.get(wanted));
  if (!measured.ok) return measured;
  const wanted = scope.get(name);
  if (wanted !== undefined && !sameExponents(wanted, measured.exponents)) {
    const args = { name, wanted: unitText(wanted), got: unitText(measured.exponents) };
    return { ok: false, problem: problem({ from: 0, to: text.length }, messages.result, args) };
  }
  return { ok: true, expression };
}

function firstUnknown(
  expression: Expression,
  scope: ReadonlyMap<string, Exponents>,
): FormulaProblem | undefined {
  const at = [...expression.operands.values()]
    .filter((operand) => 'name' in operand)
    .find(({ name }) => !scope.has(name));
  if (at === undefined) return undefined;
  const { name } = at;
  const [near] = nearestWords(name, [...scope.keys()]);
  return near === undefined
    ? problem(at, messages.unknownName, { name })
    : problem(at, messages.unknownNameNear, { name, near });
}

/** Returns the names in a dependency cycle through `name`, in order, or undefined if there is no cycle. */
export function findCycle(
  name: string,
  expressions: ReadonlyMap<string, readonly string[]>,
): readonly string[] | undefined {
  const path: string[] = [];
  const finished = new Set<string>();
  const visit = (at: string): readonly string[] | undefined => {
    if (at === name && path.length > 0) return [...path, at];
    if (finished.has(at) || path.includes(at)) return undefined;
    path.push(at);
    for (const next of (expressions.get(at) ?? []).flatMap(namesIn)) {
      const found = visit(next);
      if (found !== undefined) return found;
    }
    path.pop();
    finished.add(at);
    return undefined;
  };
  return visit(name);
}
