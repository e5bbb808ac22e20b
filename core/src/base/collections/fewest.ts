/**
 * Returns the smallest count from 0 to `maxCount` that is enough, or undefined if there is none. Every count above a
 * sufficient count must be enough too. The search starts at `guess`.
 */
export function fewest(
  isEnough: (count: number) => boolean,
  guess: number,
  maxCount: number,
): number | undefined {
  const search = searchCounts(guess, maxCount);
  let step = search.next();
  while (step.done !== true) step = search.next(isEnough(step.value));
  return step.value;
}

/** Works like `fewest`, for an `isEnough` that is slow and therefore a generator. */
export function* fewestInSteps(
  isEnough: (count: number) => Generator<unknown, boolean>,
  guess: number,
  maxCount: number,
): Generator<unknown, number | undefined> {
  const search = searchCounts(guess, maxCount);
  let step = search.next();
  while (step.done !== true) step = search.next(yield* isEnough(step.value));
  return step.value;
}

/**
 * Yields each count to try. The caller passes back whether that count was enough. The search moves away from `guess` in
 * doubling strides until it has passed the answer, and then bisects.
 */
function* searchCounts(guess: number, maxCount: number): Generator<number, number | undefined, boolean> {
  // The answer lies above `low`, which is too few, and at or below `high`. Both start outside the allowed counts.
  let low = -1;
  let high = maxCount + 1;
  let candidate = Math.max(0, Math.min(maxCount, guess));
  for (let stride = 1; high - low > 1; stride *= 2) {
    if (yield candidate) high = candidate;
    else low = candidate;
    if (high > maxCount) candidate = Math.min(maxCount, low + stride);
    else candidate = low < 0 ? Math.max(0, high - stride) : (low + high) >> 1;
  }
  return high > maxCount ? undefined : high;
}
