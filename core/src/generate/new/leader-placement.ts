/** Decides how many copies each of the leaders' rules gets, for `design` and for the edits. */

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
  /** The number of voters that share the leader's domain, because the other domains would hold a majority otherwise. */
  readonly besideLeader: number;
}

/** Returns where the copies of each Region go. A place with no stores, or with all of them, is dropped. */
export function leaderPlacementOf(
  { copies, locationLabels: levels, stores, survived = '' }: RuledCluster,
  places: LeaderPlaces,
): LeaderPlacement {
  const storesAt = (label: StoreLabel | undefined) =>
    stores.filter((store) => label && store[label.key]?.toLowerCase() === label.value.toLowerCase());
  const ifUsable = (label: StoreLabel | undefined) =>
    storesAt(label).length > 0 && storesAt(label).length < stores.length ? label : undefined;
  const far = copies >= defaultCopies ? ifUsable(places.far) : undefined;
  const leader = ifUsable(places.leader);
  if (leader === undefined) return { far, leaderArea: undefined, besideLeader: 0 };
  // To survive the loss of a region, the other voters must be outside the leader's region, not only its zone.
  const key = levelNamed(levels, survived);
  const value = key && levels.indexOf(key) < levels.indexOf(leader.key) && storesAt(leader)[0]?.[key];
  const leaderArea = (key && value && !far && ifUsable({ key, value })) || leader;
  // The leader's domain takes further copies until no other domain holds a majority, as far as that can be had.
  const farStores = new Set(storesAt(far));
  const areaLevels = levels.slice(0, levels.indexOf(leaderArea.key) + 1);
  const nearDomains = new Set(
    stores
      .filter((store) => !farStores.has(store) && store[leaderArea.key] !== undefined)
      .map((store) => areaLevels.map((level) => store[level]?.toLowerCase()).join()),
  );
  const nearCopies = copies - Number(far !== undefined);
  return {
    leader,
    far,
    leaderArea,
    besideLeader: Math.max(1, Math.floor(nearCopies / nearDomains.size)) - 1,
  };
}
