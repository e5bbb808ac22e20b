/**
 * Defines the arithmetic of formulas. An uncertain value is a "column" of random samples, and each operation computes
 * on all samples at once. mathjs, which evaluates the formulas, can call only these functions and operators.
 */

/** One number if the value is certain, otherwise one number for each sample. NaN means unknown. */
export type SampleColumn = number | Float64Array;

/** Returns the value of a column in one sample. */
export function sampleOf(column: SampleColumn, index: number): number {
  return typeof column === 'number' ? column : (column[index] ?? Number.NaN);
}

/** Turns a function of one number into a function of a column. */
function unary(apply: (value: number) => number): (a: SampleColumn) => SampleColumn {
  return (a) => (typeof a === 'number' ? apply(a) : a.map(apply));
}

/** Turns a function of two numbers into a function of two columns. */
function binary(apply: (a: number, b: number) => number): (a: SampleColumn, b: SampleColumn) => SampleColumn {
  return (a, b) => {
    const samples = typeof a === 'number' ? b : a;
    // `samples` is a number only if both operands are certain.
    if (typeof samples === 'number') return apply(sampleOf(a, 0), samples);
    const result = new Float64Array(samples.length);
    for (let i = 0; i < result.length; i++) result[i] = apply(sampleOf(a, i), sampleOf(b, i));
    return result;
  };
}

type ArithmeticOperator = '+' | '-' | '*' | '/';

function calculate(operator: ArithmeticOperator, a: number, b: number): number {
  if (operator === '*') return a * b;
  if (operator === '/') return b === 0 ? Number.NaN : a / b;
  return operator === '+' ? a + b : a - b;
}

/**
 * Returns an arithmetic operator on columns. It has its own loops instead of using `binary`, because a callback for
 * each sample costs several times the arithmetic.
 */
function arithmetic(operator: ArithmeticOperator): (a: SampleColumn, b: SampleColumn) => SampleColumn {
  return (a, b) => {
    const samples = typeof a === 'number' ? b : a;
    if (typeof samples === 'number') return calculate(operator, sampleOf(a, 0), samples);
    const result = samples.slice();
    if (typeof a === 'number') result.fill(a);
    if (typeof b !== 'number') calculateInPlace(operator, result, b, 1);
    else calculateInPlace(operator, result, Float64Array.of(b), 0);
    return result;
  };
}

/** Does `calculate` for each sample of `a`. With a `stride` of 0, the first number of `b` is the operand for all. */
function calculateInPlace(
  operator: ArithmeticOperator,
  a: Float64Array,
  b: Float64Array,
  stride: 0 | 1,
): void {
  const { length } = a;
  if (operator === '*') for (let i = 0; i < length; i++) a[i] = (a[i] ?? 0) * (b[i * stride] ?? 0);
  else if (operator === '+') for (let i = 0; i < length; i++) a[i] = (a[i] ?? 0) + (b[i * stride] ?? 0);
  else for (let i = 0; i < length; i++) a[i] = calculate(operator, a[i] ?? 0, b[i * stride] ?? 0);
}

/** Returns an operator that gives 1 if the comparison holds, 0 if not, and NaN if an operand is unknown. */
function comparison(
  holds: (a: number, b: number) => boolean,
): (a: SampleColumn, b: SampleColumn) => SampleColumn {
  return binary((a, b) => (Number.isNaN(a + b) ? Number.NaN : Number(holds(a, b))));
}

/** Returns `yes` or `no` for the result of a comparison (1 or 0), or NaN if that result is unknown. */
function pickBranch<T>(test: number, yes: T, no: T): T | number {
  if (Number.isNaN(test)) return test;
  return test === 1 ? yes : no;
}

/** The relative tolerance of `ceil` and `floor`, so that 3 plus a rounding error does not become 4 stores. */
const tolerance = 1e-12;

/** The functions that a formula may call. */
export const columnFunctions = {
  min: (...columns: SampleColumn[]) => columns.reduce(binary(Math.min)),
  max: (...columns: SampleColumn[]) => columns.reduce(binary(Math.max)),
  // Adding 0 turns a negative zero into 0.
  ceil: unary((value) => Math.ceil(value - Math.abs(value) * tolerance) + 0),
  floor: unary((value) => Math.floor(value + Math.abs(value) * tolerance) + 0),
  round: unary(Math.round),
  abs: unary(Math.abs),
  sqrt: unary(Math.sqrt),
};

export const functionNames: readonly string[] = Object.keys(columnFunctions);

/** The operators, by their names in mathjs. `choose` is `test ? yes : no`, decided sample by sample. */
export const columnOperators = {
  add: arithmetic('+'),
  subtract: arithmetic('-'),
  multiply: arithmetic('*'),
  divide: arithmetic('/'),
  pow: binary((a, b) => a ** b),
  unaryMinus: unary((value) => -value),
  unaryPlus: (a: SampleColumn) => a,
  smaller: comparison((a, b) => a < b),
  smallerEq: comparison((a, b) => a <= b),
  larger: comparison((a, b) => a > b),
  largerEq: comparison((a, b) => a >= b),
  equal: comparison((a, b) => a === b),
  unequal: comparison((a, b) => a !== b),
  choose: (test: SampleColumn, yes: SampleColumn, no: SampleColumn): SampleColumn =>
    typeof test === 'number'
      ? pickBranch(test, yes, no)
      : test.map((holds, i) => pickBranch(holds, sampleOf(yes, i), sampleOf(no, i))),
};
