/** Computes on all samples of a value (a "column") at once. These are the only functions that mathjs can call. */

/** One number if the value is certain, otherwise one number for each sample. NaN means unknown. */
export type Column = number | Float64Array;

/** Returns the value of a column in one sample. */
export function sampleOf(column: Column, index: number): number {
  return typeof column === 'number' ? column : (column[index] ?? Number.NaN);
}

function unary(apply: (value: number) => number): (a: Column) => Column {
  return (a) => (typeof a === 'number' ? apply(a) : a.map(apply));
}

function binary(apply: (a: number, b: number) => number): (a: Column, b: Column) => Column {
  return (a, b) => {
    const samples = typeof a === 'number' ? b : a;
    if (typeof samples === 'number') return apply(sampleOf(a, 0), samples);
    const result = new Float64Array(samples.length);
    for (let i = 0; i < result.length; i++) result[i] = apply(sampleOf(a, i), sampleOf(b, i));
    return result;
  };
}

type Sign = '+' | '-' | '*' | '/';

function calculate(sign: Sign, a: number, b: number): number {
  if (sign === '*') return a * b;
  if (sign === '/') return b === 0 ? Number.NaN : a / b;
  return sign === '+' ? a + b : a - b;
}

/** Returns an arithmetic operator. It avoids `binary`, because a callback per sample costs several times the arithmetic. */
function arithmetic(sign: Sign): (a: Column, b: Column) => Column {
  return (a, b) => {
    const samples = typeof a === 'number' ? b : a;
    if (typeof samples === 'number') return calculate(sign, sampleOf(a, 0), samples);
    const result = samples.slice();
    if (typeof a === 'number') result.fill(a);
    if (typeof b === 'number')
      for (let i = 0; i < result.length; i++) result[i] = calculate(sign, result[i] ?? 0, b);
    else for (let i = 0; i < result.length; i++) result[i] = calculate(sign, result[i] ?? 0, b[i] ?? 0);
    return result;
  };
}

function comparison(holds: (a: number, b: number) => boolean): (a: Column, b: Column) => Column {
  return binary((a, b) => (Number.isNaN(a + b) ? Number.NaN : Number(holds(a, b))));
}

function chosen<T>(test: number, yes: T, no: T): T | number {
  if (Number.isNaN(test)) return test;
  return test === 1 ? yes : no;
}

/** The relative tolerance of `ceil` and `floor`, so that 3 plus a rounding error does not become 4 stores. */
const noise = 1e-12;

/** The functions that a formula may call. */
export const functions = {
  min: (...all: Column[]) => all.reduce(binary(Math.min)),
  max: (...all: Column[]) => all.reduce(binary(Math.max)),
  ceil: unary((value) => Math.ceil(value - Math.abs(value) * noise) + 0),
  floor: unary((value) => Math.floor(value + Math.abs(value) * noise) + 0),
  round: unary(Math.round),
  abs: unary(Math.abs),
  sqrt: unary(Math.sqrt),
};

export const functionNames: readonly string[] = Object.keys(functions);

/** The operators, by their names in mathjs. `choose` is `test ? yes : no`, decided sample by sample. */
export const operators = {
  add: arithmetic('+'),
  subtract: arithmetic('-'),
  multiply: arithmetic('*'),
  divide: arithmetic('/'),
  pow: binary((a, b) => a ** b),
  unaryMinus: unary((value) => -value),
  unaryPlus: (a: Column) => a,
  smaller: comparison((a, b) => a < b),
  smallerEq: comparison((a, b) => a <= b),
  larger: comparison((a, b) => a > b),
  largerEq: comparison((a, b) => a >= b),
  equal: comparison((a, b) => a === b),
  unequal: comparison((a, b) => a !== b),
  choose: (test: Column, yes: Column, no: Column): Column =>
    typeof test === 'number'
      ? chosen(test, yes, no)
      : test.map((holds, i) => chosen(holds, sampleOf(yes, i), sampleOf(no, i))),
};
