/**
 * Finds the dimension of an expression, and checks that it adds and compares only equal dimensions. A dimension is
 * the kind of a quantity, such as bytes per second, and is held as the exponents of the base units.
 *
 * In this file, a node is a part of the syntax tree from mathjs. Each leaf of the tree is a symbol that stands for an
 * operand: a quantity or a name.
 */
import type { FunctionNode, MathNode } from 'mathjs/number';
import type { MessageArguments, Template } from '../../base/messages/message';
import {
  combineExponents,
  dimensionless,
  type Exponents,
  raiseExponents,
  sameExponents,
} from '../../base/units/dimension';
import type { Expression } from './expression';
import { mathjs } from './mathjs';
import type { Operand } from './operands';
import { type FormulaProblem, formulaProblem, messages } from './problem';

/** Returns the dimension of a name, or undefined if the name is unknown. */
export type Scope = (name: string) => Exponents | undefined;

export type DimensionResult =
  | { readonly ok: true; readonly exponents: Exponents }
  | { readonly ok: false; readonly problem: FormulaProblem };

interface Context {
  readonly operands: Expression['operands'];
  readonly scope: Scope;
}

const comparisons = ['<', '<=', '>', '>=', '==', '!='];
const maxExponent = 64;

/**
 * Returns the dimension of an expression without evaluating it, or a problem if it uses syntax that formulas do not
 * allow. An expression without a tree is a single operand.
 */
export function dimensionOf({ tree, operands }: Expression, scope: Scope): DimensionResult {
  return tree === undefined
    ? operandDimension([...operands.values()][0], scope)
    : nodeDimension(tree, { operands, scope });
}

function operandDimension(operand: Operand | undefined, scope: Scope): DimensionResult {
  if (operand === undefined)
    return { ok: false, problem: formulaProblem({ from: 0, to: 0 }, messages.empty) };
  if ('value' in operand) return { ok: true, exponents: operand.exponents };
  const exponents = scope(operand.name);
  return exponents === undefined
    ? { ok: false, problem: formulaProblem(operand, messages.unknownName, { name: operand.name }) }
    : { ok: true, exponents };
}

function nodeDimension(node: MathNode, context: Context): DimensionResult {
  const math = mathjs();
  if (math.isSymbolNode(node)) return operandDimension(context.operands.get(node.name), context.scope);
  if (math.isParenthesisNode(node)) return nodeDimension(node.content, context);
  if (math.isFunctionNode(node)) return callDimension(node, context);
  if (math.isConditionalNode(node)) {
    const test = conditionDimension(node.condition, context);
    return test.ok ? commonDimension(node, [node.trueExpr, node.falseExpr], '? :', context) : test;
  }
  if (!math.isOperatorNode(node) || comparisons.includes(node.op))
    return failureAt(node, context, messages.comparisonAsValue);
  const [first, second] = node.args;
  if (first === undefined || second === undefined || node.op === '+' || node.op === '-') {
    return commonDimension(node, node.args, node.op, context);
  }
  if (node.op === '^') return powerDimension(first, second, context);
  const [left, right] = [nodeDimension(first, context), nodeDimension(second, context)];
  if (!left.ok) return left;
  if (!right.ok) return right;
  return { ok: true, exponents: combineExponents(left.exponents, right.exponents, node.op === '*' ? 1 : -1) };
}

/** Checks the condition of `? :`, which must compare equal dimensions. */
function conditionDimension(node: MathNode, context: Context): DimensionResult {
  const math = mathjs();
  if (math.isParenthesisNode(node)) return conditionDimension(node.content, context);
  return math.isOperatorNode(node) && comparisons.includes(node.op)
    ? commonDimension(node, node.args, node.op, context)
    : failureAt(node, context, messages.missingComparison);
}

/** Returns the dimension of a power. The exponent must be an integer literal without a unit, and may be negated. */
function powerDimension(base: MathNode, exponent: MathNode, context: Context): DimensionResult {
  const exponentText = exponent.toString();
  const exponentOperand = context.operands.get(exponentText.replace(/^-/, ''));
  const isPlainNumber =
    exponentOperand !== undefined &&
    'value' in exponentOperand &&
    sameExponents(exponentOperand.exponents, dimensionless);
  if (!isPlainNumber || !Number.isInteger(exponentOperand.value) || exponentOperand.value > maxExponent)
    return failureAt(exponent, context, messages.invalidExponent);
  // Reject `2 GB ^ 2`, where the power could apply to the unit or to the whole quantity.
  const baseOperand = context.operands.get(base.toString());
  if (
    baseOperand !== undefined &&
    'value' in baseOperand &&
    !sameExponents(baseOperand.exponents, dimensionless)
  ) {
    return failureAt(base, context, messages.ambiguousPower);
  }
  const result = nodeDimension(base, context);
  if (!result.ok) return result;
  return {
    ok: true,
    exponents: raiseExponents(
      result.exponents,
      exponentText.startsWith('-') ? -exponentOperand.value : exponentOperand.value,
    ),
  };
}

function callDimension(node: FunctionNode, context: Context): DimensionResult {
  const { name } = node.fn;
  const got = node.args.length;
  const takesMany = name === 'min' || name === 'max';
  if (takesMany ? got < 2 : got !== 1)
    return failureAt(node, context, messages.arity, { name, wanted: takesMany ? '2+' : 1, got });
  const result = commonDimension(node, node.args, name, context);
  if (!result.ok || name !== 'sqrt') return result;
  const root = raiseExponents(result.exponents, 0.5);
  if (Object.values(root).every((power) => Number.isInteger(power))) return { ok: true, exponents: root };
  return failureAt(node, context, messages.noSquareRoot, { unit: unitText(result.exponents) });
}

/** Returns the dimension that all `parts` share, or a problem at their parent if they differ. */
function commonDimension(
  parent: MathNode,
  parts: readonly MathNode[],
  operator: string,
  context: Context,
): DimensionResult {
  let first: Exponents | undefined;
  for (const part of parts) {
    const result = nodeDimension(part, context);
    if (!result.ok) return result;
    if (first !== undefined && !sameExponents(first, result.exponents)) {
      return failureAt(parent, context, messages.mixedDimensions, {
        left: unitText(first),
        right: unitText(result.exponents),
        operator,
      });
    }
    first ??= result.exponents;
  }
  return { ok: true, exponents: first ?? dimensionless };
}

/** Returns a failure located at `node`: its text range runs from the node's first operand to its last. */
function failureAt(
  node: MathNode,
  { operands }: Context,
  template: Template,
  args: MessageArguments = {},
): DimensionResult {
  const spannedOperands = node
    .filter(mathjs().isSymbolNode)
    .flatMap((symbol) => operands.get(symbol.toString()) ?? []);
  return {
    ok: false,
    problem: formulaProblem(
      { from: spannedOperands[0]?.from ?? 0, to: spannedOperands.at(-1)?.to ?? 0 },
      template,
      args,
    ),
  };
}

const baseUnits: readonly (readonly [keyof Exponents, string])[] = [
  ['usd', 'USD'],
  ['bytes', 'B'],
  ['cores', 'cores'],
  ['seconds', 's'],
];

/** Formats a dimension: `B/s`, `cores`, or `1` for a plain number. */
export function unitText(exponents: Exponents): string {
  const withExponent = (symbol: string, exponent: number) =>
    exponent === 1 ? symbol : `${symbol}^${exponent}`;
  const numerator = baseUnits.flatMap(([key, symbol]) =>
    exponents[key] > 0 ? [withExponent(symbol, exponents[key])] : [],
  );
  const denominator = baseUnits.flatMap(([key, symbol]) =>
    exponents[key] < 0 ? [withExponent(symbol, -exponents[key])] : [],
  );
  const numeratorText = numerator.length === 0 ? '1' : numerator.join('·');
  return denominator.length === 0 ? numeratorText : `${numeratorText}/${denominator.join('/')}`;
}
