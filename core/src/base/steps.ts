/** Represents long work as a generator, so that a host can run the work in slices and cancel it. */

/** Work in steps of a few milliseconds. A yielded number is the fraction of the work that is done, from 0 to 1. */
export type Steps<T> = Generator<unknown, T>;

/** A yielded early result that lacks the slow extras, such as advice that has not been tried yet. */
export class Preview<T> {
  constructor(readonly result: T) {}
}

/** A callback that receives the progress or the preview of each step. `T` is the type of the preview. */
export type OnStep<T = unknown> = (share?: number, preview?: T) => void;

/** Runs all steps and returns the result. Calls `onStep` after each step, with its progress or its preview. */
export function toEnd<T, Early = unknown>(steps: Generator<unknown, T>, onStep?: OnStep<Early>): T {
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

/** Maps a list with a function that is long work. */
export function* mapInSteps<Item, T>(items: readonly Item[], work: (item: Item) => Steps<T>): Steps<T[]> {
  const results: T[] = [];
  for (const item of items) results.push(yield* work(item));
  return results;
}
