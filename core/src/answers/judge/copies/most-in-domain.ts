/** Counts how many copies of a Region PD puts into one domain of a level. */

import type { Shape } from './shape';
import type { Spreads } from './spread';

/**
 * Returns the most of `copies` that one domain of a level can get. `pairScore` is PD's isolation score for two copies that
 * are apart on that level. A split with a lower score lies inside one such domain.
 */
export function mostInOneDomain(spreads: Spreads, shape: Shape, copies: number, pairScore: number): number {
  if (copies <= 1 || shape.kind === 'pool' || shape.pairScore < pairScore) return copies;
  const { fixed, free } = spreads.of(shape, copies);
  return Math.max(
    ...shape.groups.map((group, index) => {
      const extra = free.some((one) => one.group === index) ? 1 : 0;
      return mostInOneDomain(spreads, group.shape, (fixed[index] ?? 0) + extra, pairScore);
    }),
  );
}
