/** Represents a long computation as a generator, so that its caller can run it in slices and cancel it. */

/** A computation in steps of a few milliseconds. A yielded number is the fraction that is done, from 0 to 1. */
export type Steps<T> = Generator<unknown, T>;

/** An early result that a computation yields before it ends. It lacks the slow parts, such as the testing of advice. */
export class Preview<T> {
  constructor(readonly result: T) {}
}

/** A callback that receives the progress or the preview of each step. `T` is the type of the preview. */
export type OnStep<T = unknown> = (progress?: number, preview?: T) => void;

/** Runs all steps and returns the result. Calls `onStep` after each step, with its progress or its preview. */
export function toEnd<T, PreviewResult = unknown>(
  steps: Generator<unknown, T>,
  onStep?: OnStep<PreviewResult>,
): T {
  for (;;) {
    const { done, value } = steps.next();
    if (done === true) return value;
    onStep?.(
      typeof value === 'number' ? value : undefined,
      value instanceof Preview ? value.result : undefined,
    );
  }
}

/** Maps each progress value of a generator. */
export function* mapProgress<From, To, T>(
  steps: Generator<From, T>,
  map: (progress: From) => To,
): Generator<To, T> {
  for (;;) {
    const { done, value } = steps.next();
    if (done === true) return value;
    yield map(value);
  }
}

/** Works like `items.map(compute)`, for a `compute` that runs in steps. */
export function* mapInSteps<Item, T>(items: readonly Item[], compute: (item: Item) => Steps<T>): Steps<T[]> {
  const results: T[] = [];
  for (const item of items) results.push(yield* compute(item));
  return results;
}
