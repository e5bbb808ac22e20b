/** Decides how many copies each of the leaders' rules gets, for `design` and for the edits. */

import { majority } from '../../base/facts/majority';
import type { StoreLabel } from '../../engines/placement/model/store';
import { levelNamed } from '../../input/cluster/level-names';
import { defaultCopies } from './wishes';

/** The places that the rules name. */
export interface LeaderPlaces {
  /** The failure domain of the leader. */
  readonly leader?: StoreLabel | undefined;
  /** A far city. It has one copy, which votes but does not lead. */
  readonly far?: StoreLabel | undefined;
}

/** What the rules need to know of a cluster. */
export interface RuledCluster {
  readonly copies: number;
  readonly locationLabels: readonly string[];
  readonly isolationLevel: string;
  /** The labels of each TiKV store. */
  readonly stores: readonly Readonly<Record<string, string | undefined>>[];
  /** The plan's `objectives.survive`. */
  readonly survived: string | undefined;
}

interface LeaderPlacement extends LeaderPlaces {
  /** The domain around the leader that the other voters stay out of. */
  readonly leaderArea: StoreLabel | undefined;
  /** The number of voters in the leader's domain, and in all of that area. Both count the leader. */
  readonly inDomain: number;
  readonly inArea: number;
}

type Store = RuledCluster['stores'][number];

/** The loss of one domain can be survived only among at least this many. */
const leastDomains = 3;

/** Returns where the copies of each Region go. A place with no stores, or with all of them, is dropped. */
export function leaderPlacementOf(
  { copies, locationLabels: levels, stores, survived = '' }: RuledCluster,
  places: LeaderPlaces,
): LeaderPlacement {
  const isAt = (label: StoreLabel | undefined) => (store: Store) =>
    label !== undefined && store[label.key]?.toLowerCase() === label.value.toLowerCase();
  const ifUsable = (label: StoreLabel | undefined) =>
    stores.some(isAt(label)) && !stores.every(isAt(label)) ? label : undefined;
  const far = copies >= defaultCopies ? ifUsable(places.far) : undefined;
  const leader = ifUsable(places.leader);
  const first = stores.find(isAt(leader));
  if (leader === undefined || first === undefined)
    return { far, leaderArea: undefined, inDomain: 0, inArea: 0 };
  // To survive the loss of a region, the other voters must be outside the leader's region, not only its zone.
  const key = levels
    .slice(0, Math.max(0, levels.indexOf(leader.key)))
    .find(
      (level) =>
        level === levelNamed(levels, survived) ||
        new Set(stores.flatMap((store) => store[level]?.toLowerCase() ?? [])).size >= leastDomains,
    );
  const value = key && first[key];
  const leaderArea = (key && value && !far && ifUsable({ key, value })) || leader;
  const near = stores.filter((store) => !isAt(far)(store) && store[leaderArea.key] !== undefined);
  const chosen = [first];
  while (chosen.length < copies - Number(far !== undefined)) {
    // Among equally isolated stores, the leader's area gets the copy, unless it would then hold a majority.
    const wantsMore = chosen.filter(isAt(leaderArea)).length + 1 < majority(copies);
    const costsOf = (store: Store) => [
      ...neighboursOf(store, chosen, levels),
      Number(isAt(leaderArea)(store) !== wantsMore),
    ];
    chosen.push(near.reduce((best, store) => (isLess(costsOf(store), costsOf(best)) ? store : best), first));
  }
  const countAt = (label: StoreLabel) => chosen.filter(isAt(label)).length;
  return { leader, far, leaderArea, inDomain: countAt(leader), inArea: countAt(leaderArea) };
}

/**
 * Counts the chosen copies on a store, and then those in its domain on each level. PD puts the next copy where these
 * are fewest. Source: tikv/pd, `DistinctScore`.
 */
function neighboursOf(store: Store, chosen: readonly Store[], levels: readonly string[]): number[] {
  let around = chosen;
  return [
    chosen.filter((other) => other === store).length,
    ...levels.map((level) => {
      around = around.filter((other) => other[level]?.toLowerCase() === store[level]?.toLowerCase());
      return around.length;
    }),
  ];
}

function isLess(one: readonly number[], other: readonly number[]): boolean {
  const index = one.findIndex((value, at) => value !== other[at]);
  return (one[index] ?? 0) < (other[index] ?? 0);
}
