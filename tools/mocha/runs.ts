/**
 * How often a property is tried. `npm test` and `.ci/run` draw a fifth of the cases, `npm run test:all` all of them;
 * `PROPERTY_FACTOR=50 npx mocha FILE` fifty times as many, for a night or after a change to the parser.
 */
export function runs(count: number): { readonly numRuns: number } {
  const factor = Number(process.env.PROPERTY_FACTOR ?? quickly);
  return { numRuns: Math.max(1, Math.round(count * (factor > 0 ? factor : quickly))) };
}

const quickly = 0.2;
