/**
 * Parses and compiles the text of a formula with mathjs. Each operand, a quantity or a name, is first replaced with a
 * symbol such as `v0`. A formula computes on columns: a column is one number, or the random samples of an uncertain
 * value.
 */

import type { MathNode } from 'mathjs/number';
import { cached } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import type { SampleColumn } from './columns';
import { mathjs } from './mathjs';
import { type Operand, type SymbolicFormula, withSymbols } from './operands';
import { type FormulaProblem, formulaProblem, messages } from './problem';

/** The length limit of a formula. It also bounds depth and evaluation time, because formulas have no loops. */
export const maxFormulaLength = 500;

export interface Expression {
  /** The operands, keyed by their symbols in the tree. */
  readonly operands: ReadonlyMap<string, Operand>;
  /** The syntax tree. Undefined if the expression is a single operand, so that most constants do not need mathjs. */
  readonly tree: MathNode | undefined;
  /** Returns the value in bytes, seconds, cores and US dollars. Returns NaN after a division by zero or a NaN operand. */
  readonly evaluate: (columnOf: (name: string) => SampleColumn) => SampleColumn;
}

export type ExpressionResult =
  | { readonly ok: true; readonly expression: Expression }
  | { readonly ok: false; readonly problem: FormulaProblem };

const parseCache = new Map<string, ExpressionResult>();
const maxCacheSize = 2000;

/** Parses a formula, or returns its syntax error. `checkExpression` validates the names and dimensions. */
export function readExpression(text: string): ExpressionResult {
  if (parseCache.size > maxCacheSize) parseCache.clear();
  return cached(parseCache, text, parseAndCompile);
}

/** Returns the names that a formula uses, each once. A formula that cannot be read has none. */
export function namesIn(text: string): readonly string[] {
  const parsed = readExpression(text);
  return parsed.ok ? namesOf(parsed.expression) : [];
}

const namesOf = remembered(({ operands }: Expression) => [
  ...new Set([...operands.values()].flatMap((operand) => ('name' in operand ? operand.name : []))),
]);

function parseAndCompile(text: string): ExpressionResult {
  const wholeSpan = { from: 0, to: text.length };
  if (text.length > maxFormulaLength)
    return { ok: false, problem: formulaProblem(wholeSpan, messages.tooLong, { limit: maxFormulaLength }) };
  if (text.trim() === '') return { ok: false, problem: formulaProblem(wholeSpan, messages.empty) };
  const symbolic = withSymbols(text);
  if ('message' in symbolic) return { ok: false, problem: symbolic };
  const { operands } = symbolic;
  const soleOperand = operands.get(symbolic.text);
  if (soleOperand !== undefined) {
    return {
      ok: true,
      expression: { operands, tree: undefined, evaluate: (columnOf) => operandColumn(soleOperand, columnOf) },
    };
  }
  const missingOperator = missingOperatorPattern.exec(symbolic.text);
  if (missingOperator !== null)
    return { ok: false, problem: syntaxProblem(text, symbolic, missingOperator.index) };
  try {
    return { ok: true, expression: compile(mathjs().parse(symbolic.text), operands) };
  } catch (error) {
    // mathjs gives the position of a syntax error in `error.char`, counted from 1.
    const position = error instanceof Error && 'char' in error ? Number(error.char) : 1;
    return { ok: false, problem: syntaxProblem(text, symbolic, position - 1) };
  }
}

/**
 * Matches a missing operator after the operands have become symbols: `v0 v1` for `2 data`, and likewise `(a)(b)`.
 * mathjs would read these as a product and a call, but in a plan they are typos.
 */
const missingOperatorPattern = /(?<=[\d)] )[a-z(]/;

function compile(tree: MathNode, operands: Expression['operands']): Expression {
  const code = withChooseCalls(tree).compile();
  // Cache the last result. Consecutive sheets differ in few inputs, so most formulas receive the same columns again.
  // Each number of samples has its own entry, because sizing alternates between ranges and a few sampled futures.
  const lastCalls = new Map<
    number,
    { readonly scope: ReadonlyMap<string, SampleColumn>; readonly result: SampleColumn }
  >();
  const evaluate: Expression['evaluate'] = (columnOf) => {
    const scope = new Map<string, SampleColumn>();
    let samples = 1;
    for (const [symbol, operand] of operands) {
      const column = operandColumn(operand, columnOf);
      scope.set(symbol, column);
      if (typeof column !== 'number') samples = column.length;
    }
    const lastCall = lastCalls.get(samples);
    if (lastCall !== undefined && isSameScope(scope, lastCall.scope)) return lastCall.result;
    const result: SampleColumn = code.evaluate(scope);
    lastCalls.set(samples, { scope, result });
    return result;
  };
  return { operands, tree, evaluate };
}

function isSameScope(
  one: ReadonlyMap<string, SampleColumn>,
  other: ReadonlyMap<string, SampleColumn>,
): boolean {
  for (const [symbol, column] of one) if (!Object.is(column, other.get(symbol))) return false;
  return true;
}

function operandColumn(operand: Operand, columnOf: (name: string) => SampleColumn): SampleColumn {
  return 'name' in operand ? columnOf(operand.name) : operand.value;
}

/** Replaces each `? :` with a call of `choose`, because the `? :` of mathjs takes one branch for all samples. */
function withChooseCalls(node: MathNode): MathNode {
  const math = mathjs();
  return math.isConditionalNode(node)
    ? new math.FunctionNode('choose', [node.condition, node.trueExpr, node.falseExpr].map(withChooseCalls))
    : node.map(withChooseCalls);
}

/**
 * Returns the problem for a syntax error. `index` is a position in the symbolic text, and is mapped back to the text
 * that the user wrote.
 */
function syntaxProblem(written: string, { text, origins }: SymbolicFormula, index: number): FormulaProblem {
  const span = index < text.length ? origins[index] : undefined;
  return span === undefined
    ? formulaProblem(origins.at(-1) ?? { from: 0, to: written.length }, messages.endsEarly)
    : formulaProblem(span, messages.unexpected, { text: written.slice(span.from, span.to) });
}
