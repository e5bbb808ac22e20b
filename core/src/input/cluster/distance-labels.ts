/** Decides which location labels name the cities and the zones. The latency, the picture, the layouts and the headlines all ask here. */

import { remembered } from '../../base/collections/remembered';
import { type Cluster, isTiKV } from './cluster';
import { isZoneLevel, levelNamed } from './level-names';
import { instanceLocations } from './location';

/** A cluster's own names of the level of its cities and of the level of its zones. */
export type SiteLevels = Readonly<Record<'region' | 'zone', string | undefined>>;

/**
 * Returns the levels of the cities and of the zones. TiUP's template for two cities has `[zone, dc]`, so a level with at
 * most two values is that of the cities if it stands above a level with more zones. A layout that is about to make
 * several cities (`plannedCities`) also takes such an upper level for them, unless it has too many values.
 */
export function siteLevelsAmong(
  levels: readonly string[],
  valueCountOf: (level: string) => number,
  plannedCities = 1,
): SiteLevels {
  const [upper = '', lower = ''] = levels;
  const byName = { region: levelNamed(levels, 'region'), zone: levels.find(isZoneLevel) };
  if (byName.region !== undefined || !isZoneLevel(lower)) return byName;
  const upperCount = valueCountOf(upper);
  const hasCities = upperCount <= 2 && valueCountOf(lower) > Math.max(1, upperCount);
  const getsCities = plannedCities > 1 && upperCount <= plannedCities;
  return hasCities || getsCities ? { region: upper, zone: lower } : byName;
}

/** Returns the labels that `network.region` and `network.zone` are about. */
export const distanceLabelsOf = remembered((cluster: Cluster) =>
  siteLevelsAmong(cluster.replication.locationLabels.value, (level) => storeValueCount(cluster, level)),
);

/** Returns how many different values TiKV's stores have for a location label. */
export function storeValueCount(cluster: Cluster, level: string): number {
  const [locations, index] = [
    instanceLocations(cluster),
    cluster.replication.locationLabels.value.indexOf(level),
  ];
  const values = cluster.instances
    .filter(isTiKV)
    .flatMap((store) => locations.get(store)?.location[index] ?? []);
  return new Set(values.map((value) => value.toLowerCase())).size;
}
