/** Lays the kinds of Region that the judge of losses knows over the places of a cut. */

import { cached } from '../../base/collections/maps';
import { rememberedPair } from '../../base/collections/remembered';
import type { PdRule } from '../../engines/placement/model/rule';
import { centreOf } from './centres';
import { type CutPlaces, dividesStores } from './cuts';
import type { Network } from './network';
import { leaderSitesOf, type RegionPlace, type Slot, withLeadersOfSets } from './region-places';
import type { ReplicaSet } from './replica-sets';
import { type Site, sharesBySite } from './sites';

/** The data under one list of placement rules. */
export interface PlacedClass {
  /** Its share of all data, from 0 to 1. */
  readonly share: number;
  /** The rules for its replicas on TiKV. */
  readonly rules: readonly PdRule[];
  /** True if TiFlash may have replicas of it. */
  readonly hasTiflash: boolean;
  /** Returns its Regions by the groups that their replicas are in. A store that has left the cluster has no id. */
  readonly kindsBy: <Group>(
    groupOf: (storeId: string | undefined, isVoter: boolean) => Group,
  ) => ReplicaSet<Group>[];
}

export interface PlacedData {
  readonly classes: readonly PlacedClass[];
  /** The class of the Region that holds TiDB's schema. It may be one of `classes`. */
  readonly schema: PlacedClass;
}

const undividedLeaders = rememberedPair(({ facts, sites }: Network, { rules }: PlacedClass) =>
  leaderSitesOf({ ...facts, rules }, sites),
);

/**
 * Returns the Regions of a class that have a majority before the cuts. One place stands for all that the cuts treat
 * alike, so many sites give no more kinds than three do.
 */
export function regionsOfClass(network: Network, places: CutPlaces, placed: PlacedClass): RegionPlace[] {
  const { facts } = network;
  const leaders = dividesStores(network, places)
    ? leaderSitesOf({ ...facts, rules: placed.rules }, places)
    : undividedLeaders(network, placed);
  const leading = new Set(leaders.map(({ site }) => site));
  const standIns = new Map<string, Site>();
  const standInFor = (place: Site) =>
    cached(
      standIns,
      [places.sidesOf(place), centreOf(network, place), leading.has(place)].join(),
      () => place,
    );
  const slots = new Map<Site, Slot[]>();
  const slotsAt = (site: Site) =>
    cached(slots, site, () =>
      [false, true].flatMap((isDown) => [false, true].map((isVoter) => ({ site, isDown, isVoter }))),
    );
  const slotsByStore = new Map(
    facts.nodes
      .filter(({ role }) => role === 'tikv')
      .map((node, index) => {
        // The stores of unknown location take their possible places in turn.
        const own = places.of(node);
        const place = own[index % own.length];
        const there = place ? slotsAt(standInFor(place)) : [];
        return [node.id, there.filter(({ isDown }) => isDown === node.isDown)];
      }),
  );
  const gone = places.all.slice(0, 1).flatMap((site) => slotsAt(site).filter(({ isDown }) => isDown));
  const sets = placed.kindsBy((id = '', isVoter) => (slotsByStore.get(id) ?? gone)[Number(isVoter)]);
  return withLeadersOfSets(
    sets.map(({ places: held, share }) => ({ places: held.filter((slot) => slot !== undefined), share })),
    sharesBySite(leaders.map(({ site, share }) => [standInFor(site), share])),
  );
}
