/**
 * Turns mean numbers of replicas into the sets of places that single Regions use. PD spreads the replicas of a Region
 * evenly, so each region and each zone holds its mean, rounded down or up. For example, four zones with a mean of 0.75
 * give four sets of three zones.
 */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';

/** A place with the mean number of a Region's replicas. `path` names its domains, coarse to fine. */
export interface Holder<Place> {
  readonly place: Place;
  readonly path: readonly string[];
  readonly mean: number;
}

/** The places of one Region's replicas, and the share of the Regions that use them. A place may occur several times. */
export interface ReplicaSet<Place> {
  readonly places: readonly Place[];
  readonly share: number;
}

/** With more combinations than this, an even selection of them stands for all. It takes more than ten sites. */
const setsMost = 256;

const roundingError = 1e-6;

/** Returns the sets of `count` replicas, in which each holder has its mean. */
export function replicaSetsOf<Place>(
  holders: readonly Holder<Place>[],
  count: number,
  depth = 0,
): ReplicaSet<Place>[] {
  const [first, second] = holders;
  if (first === undefined || count === 0) return [{ places: [], share: 1 }];
  if (second === undefined || holders.every(({ path }) => path.length <= depth))
    return [{ places: new Array<Place>(count).fill(first.place), share: 1 }];
  const domains = [...groupBy(holders, ({ path }) => path[depth]).values()].map((inside) => {
    const mean = sum(inside.map((holder) => holder.mean));
    const certain = Math.floor(mean + roundingError);
    return { inside, certain, chance: mean - certain };
  });
  const open = domains.filter(({ chance }) => chance > roundingError);
  const extraCount = Math.min(open.length, count - sum(domains.map(({ certain }) => certain)));
  // These weights give each domain its chance exactly (Sampford, 1967, Biometrika 54).
  const choices = subsetsOf(open, extraCount).map((chosen) => ({
    chosen,
    weight: chosen.reduce(
      (product, { chance }) => (product * chance) / (1 - chance),
      sum(chosen.map(({ chance }) => 1 - chance)) || 1,
    ),
  }));
  const total = sum(choices.map(({ weight }) => weight));
  return choices.flatMap(({ chosen, weight }) =>
    domains.reduce<ReplicaSet<Place>[]>(
      (sets, domain) => {
        const held = domain.certain + Number(chosen.includes(domain));
        return held === 0 ? sets : combined(sets, replicaSetsOf(domain.inside, held, depth + 1));
      },
      [{ places: [], share: weight / total }],
    ),
  );
}

/** Returns the sets that have one of `these` and one of `those`, which are chosen independently. */
export function combined<Place>(
  these: readonly ReplicaSet<Place>[],
  those: readonly ReplicaSet<Place>[],
): ReplicaSet<Place>[] {
  const isTooMany = these.length * those.length > setsMost && these.length >= those.length;
  return these.flatMap((one, index) =>
    isTooMany
      ? { places: [...one.places, ...(those[index % those.length]?.places ?? [])], share: one.share }
      : those.map((other) => ({ places: [...one.places, ...other.places], share: one.share * other.share })),
  );
}

/** Returns all subsets of a size. If there are too many, it returns the runs of neighbours, one from each item. */
function subsetsOf<Item>(items: readonly Item[], size: number): Item[][] {
  if (size <= 0) return [[]];
  let count = 1;
  for (let taken = 0; taken < size; taken++) count = (count * (items.length - taken)) / (taken + 1);
  if (count > setsMost) return items.map((_, start) => [...items, ...items].slice(start, start + size));
  return items
    .slice(0, items.length - size + 1)
    .flatMap((item, index) => subsetsOf(items.slice(index + 1), size - 1).map((rest) => [item, ...rest]));
}
