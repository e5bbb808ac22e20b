/** Finds the dimension of an expression, and checks that it adds and compares only equal dimensions. */
import type { FunctionNode, MathNode } from 'mathjs/number';
import type { Arguments, Template } from '../../base/messages/message';
import { combine, dimensionless, type Exponents, raise, sameExponents } from '../../base/units/dimension';
import type { Expression } from './expression';
import { mathjs } from './mathjs';
import type { Operand } from './operands';
import { type FormulaProblem, messages, problem } from './problem';

/** Returns the dimension of a name, or undefined if the name is unknown. */
export type Scope = (name: string) => Exponents | undefined;

export type Measured =
  | { readonly ok: true; readonly exponents: Exponents }
  | { readonly ok: false; readonly problem: FormulaProblem };

interface Context {
  readonly operands: Expression['operands'];
  readonly scope: Scope;
}

const comparisons = ['<', '<=', '>', '>=', '==', '!='];
const exponentMax = 64;

/** Returns the dimension of an expression without evaluating it. Rejects every mathjs node that formulas do not allow. */
export function dimensionOf({ tree, operands }: Expression, scope: Scope): Measured {
  return tree === undefined ? ofOperand([...operands.values()][0], scope) : ofNode(tree, { operands, scope });
}

function ofOperand(operand: Operand | undefined, scope: Scope): Measured {
  if (operand === undefined) return { ok: false, problem: problem({ from: 0, to: 0 }, messages.empty) };
  if ('value' in operand) return { ok: true, exponents: operand.exponents };
  const exponents = scope(operand.name);
  return exponents === undefined
    ? { ok: false, problem: problem(operand, messages.unknownName, { name: operand.name }) }
    : { ok: true, exponents };
}

function ofNode(node: MathNode, context: Context): Measured {
  const math = mathjs();
  if (math.isSymbolNode(node)) return ofOperand(context.operands.get(node.name), context.scope);
  if (math.isParenthesisNode(node)) return ofNode(node.content, context);
  if (math.isFunctionNode(node)) return ofCall(node, context);
  if (math.isConditionalNode(node)) {
    const test = ofTest(node.condition, context);
    return test.ok ? allAlike(node, [node.trueExpr, node.falseExpr], '? :', context) : test;
  }
  if (!math.isOperatorNode(node) || comparisons.includes(node.op))
    return refuse(node, context, messages.truth);
  const [first, second] = node.args;
  if (first === undefined || second === undefined || node.op === '+' || node.op === '-') {
    return allAlike(node, node.args, node.op, context);
  }
  if (node.op === '^') return ofPower(first, second, context);
  const [left, right] = [ofNode(first, context), ofNode(second, context)];
  if (!left.ok) return left;
  if (!right.ok) return right;
  return { ok: true, exponents: combine(left.exponents, right.exponents, node.op === '*' ? 1 : -1) };
}

function ofTest(node: MathNode, context: Context): Measured {
  const math = mathjs();
  if (math.isParenthesisNode(node)) return ofTest(node.content, context);
  return math.isOperatorNode(node) && comparisons.includes(node.op)
    ? allAlike(node, node.args, node.op, context)
    : refuse(node, context, messages.noTruth);
}

function ofPower(base: MathNode, exponent: MathNode, context: Context): Measured {
  const written = exponent.toString();
  const by = context.operands.get(written.replace(/^-/, ''));
  const isPlain = by !== undefined && 'value' in by && sameExponents(by.exponents, dimensionless);
  if (!isPlain || !Number.isInteger(by.value) || by.value > exponentMax)
    return refuse(exponent, context, messages.exponent);
  const bare = context.operands.get(base.toString());
  if (bare !== undefined && 'value' in bare && !sameExponents(bare.exponents, dimensionless)) {
    return refuse(base, context, messages.unitPower);
  }
  const measured = ofNode(base, context);
  if (!measured.ok) return measured;
  return { ok: true, exponents: raise(measured.exponents, written.startsWith('-') ? -by.value : by.value) };
}

function ofCall(node: FunctionNode, context: Context): Measured {
  const { name } = node.fn;
  const got = node.args.length;
  const takesMany = name === 'min' || name === 'max';
  if (takesMany ? got < 2 : got !== 1)
    return refuse(node, context, messages.arity, { name, wanted: takesMany ? '2+' : 1, got });
  const measured = allAlike(node, node.args, name, context);
  if (!measured.ok || name !== 'sqrt') return measured;
  const root = raise(measured.exponents, 0.5);
  if (Object.values(root).every((power) => Number.isInteger(power))) return { ok: true, exponents: root };
  return refuse(node, context, messages.root, { unit: unitText(measured.exponents) });
}

function allAlike(at: MathNode, parts: readonly MathNode[], operator: string, context: Context): Measured {
  let first: Exponents | undefined;
  for (const part of parts) {
    const measured = ofNode(part, context);
    if (!measured.ok) return measured;
    if (first !== undefined && !sameExponents(first, measured.exponents)) {
      return refuse(at, context, messages.mixed, {
        left: unitText(first),
        right: unitText(measured.exponents),
        operator,
      });
    }
    first ??= measured.exponents;
  }
  return { ok: true, exponents: first ?? dimensionless };
}

/** Returns a problem that spans a node from its first operand to its last. */
function refuse(node: MathNode, { operands }: Context, template: Template, args: Arguments = {}): Measured {
  const within = node
    .filter(mathjs().isSymbolNode)
    .flatMap((symbol) => operands.get(symbol.toString()) ?? []);
  return {
    ok: false,
    problem: problem({ from: within[0]?.from ?? 0, to: within.at(-1)?.to ?? 0 }, template, args),
  };
}

const symbols: readonly (readonly [keyof Exponents, string])[] = [
  ['usd', 'USD'],
  ['bytes', 'B'],
  ['cores', 'cores'],
  ['seconds', 's'],
];

/** Formats a dimension: `B/s`, `cores`, or `1` for a plain number. */
export function unitText(exponents: Exponents): string {
  const power = (symbol: string, by: number) => (by === 1 ? symbol : `${symbol}^${by}`);
  const over = symbols.flatMap(([key, symbol]) =>
    exponents[key] > 0 ? [power(symbol, exponents[key])] : [],
  );
  const under = symbols.flatMap(([key, symbol]) =>
    exponents[key] < 0 ? [power(symbol, -exponents[key])] : [],
  );
  const top = over.length === 0 ? '1' : over.join('·');
  return under.length === 0 ? top : `${top}/${under.join('/')}`;
}
