/** Decides how many random inputs a property draws, and makes sure that it draws them. */
import * as fc from 'fast-check';
import { isLanding } from './tiers.cjs';

/** `PROPERTY_FACTOR=1` lets each property draw its whole count of inputs, as `.ci/run --deep` does, and 5 five times as many. */
const factor = Number(process.env.PROPERTY_FACTOR);

/** fast-check makes its first input a small or extreme one, so one input is too few. */
const fewestInputs = 2;

/** Returns how many random inputs a property draws: `count` in a deep run, and otherwise `usualCount`, by default a tenth. */
export function runs(count: number, usualCount = count / 10): { readonly numRuns: number } {
  return { numRuns: Math.max(fewestInputs, Math.round(factor > 0 ? count * factor : usualCount)) };
}

/** Returns `usualCount` evenly spaced rows of a generated sweep. A deep run gets all of them. */
export function someOf<Row>(rows: readonly Row[], usualCount: number): Row[] {
  const { numRuns } = runs(rows.length, usualCount);
  return rows.filter((_, at) => (at * numRuns) % rows.length < numRuns);
}

/**
 * Works like `runs`, for a property whose inputs are too costly for a landing. There it checks only its `examples`, or
 * one drawn input if it has none.
 */
export function costlyRuns(
  count: number,
  usualCount?: number,
): { readonly numRuns: number; readonly plugins?: fc.Plugin<unknown>[] } {
  return isLanding ? { numRuns: 1, plugins: [examplesSuffice] } : runs(count, usualCount);
}

/** Lets the drawn inputs pass unchecked if the property has examples. fast-check runs no example if it may draw nothing. */
export const examplesSuffice: fc.Plugin<unknown> = () => {
  let [hasDrawn, hasExample] = [false, false];
  return {
    decorateGenerate: (generate) => (random, runId) => {
      hasDrawn = true;
      return generate(random, runId);
    },
    decorateRun: (run) => (value) => {
      hasExample ||= !hasDrawn;
      return hasDrawn && hasExample ? null : run(value);
    },
  };
};

type Outcome = fc.PreconditionFailure | fc.PropertyFailure | null;

/** Returns a `decorateRun` for a plugin, which replaces the outcome of each run, also of an asynchronous one. */
export function changingOutcomes(
  change: (outcome: Outcome, value: unknown) => Outcome,
): NonNullable<fc.PluginInstance<unknown>['decorateRun']> {
  return (run) => (value) => {
    const outcome = run(value);
    return outcome instanceof Promise
      ? outcome.then((ended) => change(ended, value))
      : change(outcome, value);
  };
}

/**
 * fast-check counts `examples` among `numRuns`. This plugin reports an example that holds as skipped, so that only drawn
 * inputs count. It fails a property that has checked too few of them, or whose precondition rejects an example.
 * `seed.ts` installs it for every property.
 */
export const drawsAfterExamples: fc.Plugin<unknown> = () => {
  let hasDrawn = false;
  const rejected: string[] = [];
  return {
    decorateGenerate: (generate) => (random, runId) => {
      hasDrawn = true;
      return generate(random, runId);
    },
    decorateRun: changingOutcomes((outcome, value) => {
      if (hasDrawn) return outcome;
      if (fc.PreconditionFailure.isFailure(outcome)) rejected.push(fc.stringify(value));
      return outcome ?? new fc.PreconditionFailure();
    }),
    onAllRunsComplete: ({ failed, numRuns, runConfiguration }) => {
      // A `path` replays one input of an earlier failure.
      if (failed || runConfiguration.path) return;
      if (rejected.length > 0)
        throw new Error(`A precondition rejects the example ${rejected.join(' and ')}.`);
      if (numRuns < fewestInputs && !runConfiguration.plugins?.includes(examplesSuffice))
        throw new Error(`A property must draw at least ${fewestInputs} inputs. Take its count from runs().`);
    },
  };
};
