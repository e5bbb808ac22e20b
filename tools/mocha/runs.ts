/**
 * The share of their cases that tests try. `npm test` and `.ci/run` take a tenth, `npm run test:all` all of them, and
 * `PROPERTY_FACTOR=50 npx mocha FILE` fifty times as many.
 */
const factor = Number(process.env.PROPERTY_FACTOR) > 0 ? Number(process.env.PROPERTY_FACTOR) : 0.1;

/** Tests that go through all of something try only a part of it otherwise. */
export const isExhaustive = factor >= 1;

/** How often a property with `count` cases is tried. A costly property names fewer cases for the usual run. */
export function runs(count: number, usualCount = count * factor): { readonly numRuns: number } {
  return { numRuns: Math.max(1, Math.round(isExhaustive ? count * factor : usualCount)) };
}
