/** Long work is a generator, so that a host can run it in slices and cancel it. */

/** Work in steps of some milliseconds. A step that is a number tells the share that is done, from 0 to 1. */
export type Steps<T> = Generator<unknown, T>;

/**
 * Takes all steps of an engine at once. `onStep` is called behind each: what takes long can say so. It gets the share that is
 * done, from 0 to 1, behind a step that tells it.
 */
export function toEnd<T>(steps: Generator<unknown, T>, onStep?: (share?: number) => void): T {
  for (;;) {
    const { done, value } = steps.next();
    if (done === true) return value;
    onStep?.(typeof value === 'number' ? value : undefined);
  }
}

/** An engine whose steps tell something else: how far a longer work is with them. */
export function* retelling<Told, Other, T>(
  steps: Generator<Told, T>,
  tell: (told: Told) => Other,
): Generator<Other, T> {
  for (;;) {
    const { done, value } = steps.next();
    if (done === true) return value;
    yield tell(value);
  }
}

/** `map` where each item is long work. */
export function* mapInSteps<Item, T>(items: readonly Item[], work: (item: Item) => Steps<T>): Steps<T[]> {
  const results: T[] = [];
  for (const item of items) results.push(yield* work(item));
  return results;
}
