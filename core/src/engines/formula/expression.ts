/** Parses and compiles the text of a formula with mathjs. */

import type { MathNode } from 'mathjs/number';
import { cached } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import type { Column } from './columns';
import { mathjs } from './mathjs';
import { type Operand, type Symbolic, withSymbols } from './operands';
import { type FormulaProblem, messages, problem } from './problem';

/** The length limit of a formula. It also bounds depth and evaluation time, because formulas have no loops. */
export const charactersMax = 500;

export interface Expression {
  /** The operands, keyed by their symbols in the tree. */
  readonly operands: ReadonlyMap<string, Operand>;
  /** Undefined if the expression is a single operand, so that most constants do not need mathjs. */
  readonly tree: MathNode | undefined;
  /** Returns the value in bytes, seconds, cores and US dollars. Returns NaN after a division by zero or a NaN operand. */
  readonly evaluate: (columnOf: (name: string) => Column) => Column;
}

export type ReadExpression =
  | { readonly ok: true; readonly expression: Expression }
  | { readonly ok: false; readonly problem: FormulaProblem };

const known = new Map<string, ReadExpression>();
const knownMax = 2000;

/** Parses a formula, or returns its syntax error. `checkExpression` validates the names and dimensions. */
export function readExpression(text: string): ReadExpression {
  if (known.size > knownMax) known.clear();
  return cached(known, text, read);
}

/** Returns the names that a formula uses, each once. A formula that cannot be read has none. */
export function namesIn(text: string): readonly string[] {
  const found = readExpression(text);
  return found.ok ? namesOf(found.expression) : [];
}

const namesOf = remembered(({ operands }: Expression) => [
  ...new Set([...operands.values()].flatMap((operand) => ('name' in operand ? operand.name : []))),
]);

function read(text: string): ReadExpression {
  const whole = { from: 0, to: text.length };
  if (text.length > charactersMax)
    return { ok: false, problem: problem(whole, messages.tooLong, { limit: charactersMax }) };
  if (text.trim() === '') return { ok: false, problem: problem(whole, messages.empty) };
  const symbolic = withSymbols(text);
  if ('message' in symbolic) return { ok: false, problem: symbolic };
  const { operands } = symbolic;
  const only = operands.get(symbolic.text);
  if (only !== undefined) {
    return {
      ok: true,
      expression: { operands, tree: undefined, evaluate: (columnOf) => resolved(only, columnOf) },
    };
  }
  const unfit = unfitSyntax.exec(symbolic.text);
  if (unfit !== null) return { ok: false, problem: syntaxProblem(text, symbolic, unfit.index) };
  try {
    return { ok: true, expression: compiled(mathjs().parse(symbolic.text), operands) };
  } catch (error) {
    const char = error instanceof Error && 'char' in error ? Number(error.char) : 1;
    return { ok: false, problem: syntaxProblem(text, symbolic, char - 1) };
  }
}

/** Matches `2 data` and `(a)(b)`. mathjs would read them as a product and a call, but in a plan they are typos. */
const unfitSyntax = /(?<=[\d)] )[a-z(]/;

function compiled(tree: MathNode, operands: Expression['operands']): Expression {
  const code = bySample(tree).compile();
  // Cache the last result. Consecutive sheets differ in few inputs, so most formulas receive the same columns again.
  let last: { readonly scope: ReadonlyMap<string, Column>; readonly result: Column } | undefined;
  const evaluate: Expression['evaluate'] = (columnOf) => {
    const scope = new Map<string, Column>();
    for (const [symbol, operand] of operands) scope.set(symbol, resolved(operand, columnOf));
    if (last !== undefined && isSameScope(scope, last.scope)) return last.result;
    const result: Column = code.evaluate(scope);
    if (typeof result !== 'number') last = { scope, result };
    return result;
  };
  return { operands, tree, evaluate };
}

function isSameScope(one: ReadonlyMap<string, Column>, other: ReadonlyMap<string, Column>): boolean {
  for (const [symbol, column] of one) if (!Object.is(column, other.get(symbol))) return false;
  return true;
}

function resolved(operand: Operand, columnOf: (name: string) => Column): Column {
  return 'name' in operand ? columnOf(operand.name) : operand.value;
}

/** Replaces each `? :` with a call of `choose`, because the `? :` of mathjs takes one branch for all samples. */
function bySample(node: MathNode): MathNode {
  const math = mathjs();
  return math.isConditionalNode(node)
    ? new math.FunctionNode('choose', [node.condition, node.trueExpr, node.falseExpr].map(bySample))
    : node.map(bySample);
}

function syntaxProblem(written: string, { text, origins }: Symbolic, index: number): FormulaProblem {
  const at = index < text.length ? origins[index] : undefined;
  return at === undefined
    ? problem(origins.at(-1) ?? { from: 0, to: written.length }, messages.endsEarly)
    : problem(at, messages.unexpected, { text: written.slice(at.from, at.to) });
}
