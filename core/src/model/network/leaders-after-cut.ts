/** Finds who can lead PD and the Regions while links are cut. A leader must reach a majority of the voters. */

import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { majority } from '../../base/facts/majority';
import { type CutPlaces, dividesStores } from './cuts';
import type { Network } from './network';
import { type PlacedClass, type PlacedData, regionsOfClass } from './placed-data';
import { type RegionPlace, regionPlacesOf } from './region-places';
import type { Site } from './sites';

/** A PD member at one of its possible places. */
export interface PdSeat {
  /** The member's id. It is undefined if the files have no PD. */
  readonly id: string | undefined;
  readonly place: Site;
  /** True if the member reaches a majority from there. */
  readonly canLead: boolean;
}

/** Returns the PD members that are up, once for each place at which they may be. */
export function pdSeatsOf({ facts }: Network, places: CutPlaces): PdSeat[] {
  const members = facts.nodes.filter(({ role }) => role === 'pd');
  if (members.length === 0) return places.all.map((place) => ({ id: undefined, place, canLead: true }));
  const up = members.flatMap((node) => (node.isDown ? [] : { id: node.id, own: places.of(node) }));
  return up.flatMap(({ id, own }) =>
    own.map((place) => {
      const reached = up.filter((other) => other.own.some((its) => places.reaches(place, its)));
      return { id, place, canLead: reached.length >= majority(members.length) };
    }),
  );
}

/** The Regions that have a leader after the elections, and the share of those that the cuts leave without one. */
export interface Elected {
  readonly regions: readonly RegionPlace[];
  readonly offline: number;
}

/** The Regions of all classes of data after the elections. */
export interface ElectedData extends Elected {
  /** What the Region that holds the schema may be like. */
  readonly schema: Elected;
  /** The places of the leaders that TiFlash asks. */
  readonly tiflashLeaders: readonly Site[];
}

/** Returns the Regions of each class after the elections. Without `data`, the mean shares stand for all of them. */
export function dataAfterCuts(
  network: Network,
  places: CutPlaces,
  data: PlacedData | undefined,
): ElectedData {
  const leadersOf = (some: readonly RegionPlace[]) => [...new Set(some.map(({ leader }) => leader))];
  if (data === undefined) {
    const mean = meanRegionsAfterCuts(network, places);
    return { ...mean, schema: mean, tiflashLeaders: leadersOf(mean.regions) };
  }
  const regionsOf = remembered((placed: PlacedClass) => regionsOfClass(network, places, placed));
  const weighted = data.classes.flatMap((placed) =>
    placed.share > 0 ? regionsOf(placed).map((one) => ({ ...one, share: one.share * placed.share })) : [],
  );
  const ofTiflash = data.classes.flatMap((placed) => (placed.hasTiflash ? regionsOf(placed) : []));
  return {
    ...elected(weighted, places),
    schema: elected(regionsOf(data.schema), places),
    tiflashLeaders: leadersOf(elected(ofTiflash, places).regions),
  };
}

/** Returns the Regions from which the mean waits and the traffic come, after the elections. */
export function meanRegionsAfterCuts(network: Network, places: CutPlaces): Elected {
  const before = dividesStores(network, places) ? regionPlacesOf(network.facts, places) : network.regions;
  return elected(before, places);
}

/** A leader that still reaches a majority stays, because pre-vote keeps the follower behind the cut from disturbing it. */
function elected(before: readonly RegionPlace[], places: CutPlaces): Elected {
  const canLead = ({ leader, followers, confirmations }: RegionPlace) =>
    followers.filter(({ site, isVoter }) => isVoter && places.reaches(leader, site)).length >= confirmations;
  let offline = 0;
  const led = before.flatMap((region) => {
    if (canLead(region)) return region;
    const successors = successorsOf(region).filter(canLead);
    if (successors.length === 0) offline += region.share;
    return successors.map((one) => ({ ...one, share: region.share / successors.length }));
  });
  const total = sum(led.map(({ share }) => share));
  return {
    regions: led.map((region) => ({ ...region, share: region.share / total })),
    offline: led.length === 0 ? 1 : offline / (offline + total),
  };
}

/** Returns the Region once with each of its voting followers as the leader. */
function successorsOf(region: RegionPlace): RegionPlace[] {
  return region.followers.flatMap(({ site, isVoter }, index) =>
    isVoter
      ? { ...region, leader: site, followers: region.followers.with(index, { site: region.leader, isVoter }) }
      : [],
  );
}
