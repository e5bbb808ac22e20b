/**
 * Returns the smallest count from 0 to `most` that is enough, or undefined if there is none. Every count above a
 * sufficient count must be enough too. The search starts at `guess`.
 */
export function fewest(
  isEnough: (count: number) => boolean,
  guess: number,
  most: number,
): number | undefined {
  const guesses = guessing(guess, most);
  let step = guesses.next();
  while (step.done !== true) step = guesses.next(isEnough(step.value));
  return step.value;
}

/** Works like `fewest`, for an `isEnough` that is slow and therefore a generator. */
export function* fewestInSteps(
  isEnough: (count: number) => Generator<unknown, boolean>,
  guess: number,
  most: number,
): Generator<unknown, number | undefined> {
  const guesses = guessing(guess, most);
  let step = guesses.next();
  while (step.done !== true) step = guesses.next(yield* isEnough(step.value));
  return step.value;
}

function* guessing(guess: number, most: number): Generator<number, number | undefined, boolean> {
  let low = -1;
  let high = most + 1;
  let next = Math.max(0, Math.min(most, guess));
  for (let stride = 1; high - low > 1; stride *= 2) {
    if (yield next) high = next;
    else low = next;
    if (high > most) next = Math.min(most, low + stride);
    else next = low < 0 ? Math.max(0, high - stride) : (low + high) >> 1;
  }
  return high > most ? undefined : high;
}
