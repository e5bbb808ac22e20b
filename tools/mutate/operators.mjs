// The bugs that can be planted: each operator, and the one that replaces it.

const pairs = [
  ['+', '-'],
  ['*', '/'],
  ['<', '>='],
  ['>', '<='],
  ['===', '!=='],
  ['&&', '||'],
];

export const opposites = new Map(pairs.flatMap((pair) => [pair, pair.toReversed()]));

/** Returns true if an operator may skip its right side, which is therefore passed as a function. */
export const isLazy = (operator) => operator === '&&' || operator === '||';

export const operations = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '<': (a, b) => a < b,
  '>=': (a, b) => a >= b,
  '>': (a, b) => a > b,
  '<=': (a, b) => a <= b,
  '===': (a, b) => a === b,
  '!==': (a, b) => a !== b,
  '&&': (a, b) => a && b(),
  '||': (a, b) => a || b(),
};
