/** `PROPERTY_FACTOR=1` lets each property try its whole count of inputs, as `.ci/run --deep` does, and 5 five times as many. */
const factor = Number(process.env.PROPERTY_FACTOR);

/** Returns how many random inputs a property tries: `count` in a deep run, and otherwise `usualCount`, by default a tenth. */
export function runs(count: number, usualCount = count / 10): { readonly numRuns: number } {
  return { numRuns: Math.max(1, Math.round(factor > 0 ? count * factor : usualCount)) };
}
