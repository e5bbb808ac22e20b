/** Nonlinear least squares by the method of Levenberg and Marquardt. */

/** Residuals that depend on a few of the unknowns. */
export interface Term {
  readonly unknowns: readonly number[];
  readonly residuals: (x: Float64Array) => readonly number[];
}

const nudge = 1e-4;

/** The unknowns with the least sum of their own squares and those of all residuals: each has a standard normal prior. */
export function leastSquares(count: number, terms: readonly Term[]): Float64Array {
  const squares = (values: readonly number[]) => values.reduce((sum, value) => sum + value * value, 0);
  const cost = (at: Float64Array) => squares([...at, ...terms.flatMap(({ residuals }) => residuals(at))]);
  let x = new Float64Array(count);
  let damping = 100;
  for (let round = 0; round < 40; round++) {
    const step = solve(normalEquations(x, terms, damping));
    const next = x.map((value, i) => value - (step[i] ?? 0));
    const gain = cost(x) - cost(next);
    damping *= gain > 0 ? 0.3 : 10;
    if (gain > 0) x = next;
    if (Math.abs(gain) < 0.2) break;
  }
  return x;
}

/** Rows of the matrix, each with its right side at the end. */
function normalEquations(x: Float64Array, terms: readonly Term[], damping: number): Float64Array[] {
  const rows = Array.from(x, (value, i) =>
    new Float64Array(x.length + 1).fill(1 + damping, i, i + 1).fill(value, -1),
  );
  for (const { unknowns, residuals } of terms) {
    const here = residuals(x);
    const columns = unknowns.map((index) => {
      const was = x[index] ?? 0;
      x[index] = was + nudge;
      const values = residuals(x).map((value, i) => (value - (here[i] ?? 0)) / nudge);
      x[index] = was;
      return { index, values };
    });
    for (const a of columns) {
      const row = rows[a.index] ?? new Float64Array();
      for (const b of columns) row[b.index] = (row[b.index] ?? 0) + dot(a.values, b.values);
      row[x.length] = (row[x.length] ?? 0) + dot(a.values, here);
    }
  }
  return rows;
}

function dot(a: readonly number[], b: readonly number[]): number {
  let sum = 0;
  for (let i = 0; i < a.length; i++) sum += (a[i] ?? 0) * (b[i] ?? 0);
  return sum;
}

/**
 * Gaussian elimination; the matrix is positive definite and needs no pivoting. It goes from the last unknown to the
 * first, which keeps the zeros if the unknowns that all terms share come first.
 */
function solve(rows: readonly Float64Array[]): number[] {
  const side = rows.length;
  for (const [i, pivot] of [...rows.entries()].reverse()) {
    for (const row of rows.slice(0, i)) {
      const factor = (row[i] ?? 0) / (pivot[i] ?? 1);
      if (factor === 0) continue;
      for (let j = 0; j <= side; j++) row[j] = (row[j] ?? 0) - factor * (pivot[j] ?? 0);
    }
  }
  const x: number[] = [];
  for (const row of rows) {
    x.push(x.reduce((rest, known, j) => rest - known * (row[j] ?? 0), row[side] ?? 0) / (row[x.length] ?? 1));
  }
  return x;
}
