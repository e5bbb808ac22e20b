import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';

/** A stream of random numbers: the same seed and name give the same numbers on every machine. */
export interface RandomStream {
  /** Returns an integer in `[0, bound)`. `bound` must be from 1 to 2³¹. */
  below(bound: number): number;
  /** Returns a number in `[0, 1)` with 32 random bits. */
  unit(): number;
}

const twoToThe32 = 0x100000000;

/**
 * Returns the random stream of one actor, which is any named part of a simulation that draws numbers. Streams with
 * different names are independent.
 */
export function randomStream(seed: number, actor: string): RandomStream {
  const generator = xoroshiro128plus(seedOfActor(seed, actor));
  // `>>> 0` makes the 32 bits unsigned. Scaling them to `bound` is uniform to one part in 2³², and several times
  // faster than rejection sampling.
  return {
    below: (bound) => Math.floor(((generator.next() >>> 0) * bound) / twoToThe32),
    unit: () => (generator.next() >>> 0) / twoToThe32,
  };
}

/** Returns the seed of one actor's stream. It hashes the name with FNV-1a, so that adjacent seeds give unrelated streams. */
function seedOfActor(seed: number, actor: string): number {
  let hash = (2166136261 ^ seed) | 0;
  for (let i = 0; i < actor.length; i++) hash = Math.imul(hash ^ actor.charCodeAt(i), 16777619);
  return hash | 0;
}
