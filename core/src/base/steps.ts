/** Long work is a generator, so that a host can run it in slices and cancel it. */

/** Work in steps of some milliseconds. A step that is a number tells the share that is done, from 0 to 1. */
export type Steps<T> = Generator<unknown, T>;

/** A step that has the answer without its extras, such as advice that is still to be tried. */
export class Preview<T> {
  constructor(readonly result: T) {}
}

/** Told of the steps of a work whose result is a `T`. */
export type OnStep<T = unknown> = (share?: number, preview?: T) => void;

/** Takes all steps at once. `onStep` is called after each, with the share that is done or a preview where it has one. */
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

/** `map` where each item is long work. */
export function* mapInSteps<Item, T>(items: readonly Item[], work: (item: Item) => Steps<T>): Steps<T[]> {
  const results: T[] = [];
  for (const item of items) results.push(yield* work(item));
  return results;
}
