import { type RandomStream, randomStream } from '../../base/random';

/** Only this many draws of each trial are stratified. Later draws have little effect on the result. */
const stratifiedDraws = 48;

/**
 * Returns one random stream for each trial, stratified as a Latin hypercube. The range from 0 to 1 is cut into as many
 * slices as there are trials. Each stream takes its n-th draw from a different slice, and the slices are shuffled anew
 * for each n. Independent streams would need several times more trials for the same accuracy.
 */
export function stratifiedStreams(seed: number, streamName: string, trials: number): readonly RandomStream[] {
  const random = randomStream(seed, streamName);
  const slicesByDraw = Array.from({ length: stratifiedDraws }, () => shuffledIndexes(trials, random));
  return Array.from({ length: trials }, (_, trial) => {
    let draws = 0;
    const unit = () => {
      const slice = slicesByDraw[draws++]?.[trial];
      return slice === undefined ? random.unit() : (slice + random.unit()) / trials;
    };
    return { unit, below: (bound) => Math.floor(unit() * bound) };
  });
}

/** Returns the numbers from 0 to `count - 1` in random order. */
function shuffledIndexes(count: number, random: RandomStream): readonly number[] {
  const permutation: number[] = [];
  for (let index = 0; index < count; index++) {
    const swapIndex = random.below(index + 1);
    permutation.push(permutation[swapIndex] ?? index);
    permutation[swapIndex] = index;
  }
  return permutation;
}
