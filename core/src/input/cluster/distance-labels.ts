/** Decides which location labels name the cities and the zones. The latency, the picture and its forms all ask here. */

import { remembered } from '../../base/collections/remembered';
import { type Cluster, isTiKV } from './cluster';
import { isZoneLevel, levelNamed } from './level-names';
import { instanceLocations } from './location';

/**
 * Returns the labels that `network.region` and `network.zone` are about. TiUP's template for two cities has `[zone, dc]`,
 * so a level with two values is that of the cities if it stands above a level with more zones.
 */
export const distanceLabelsOf = remembered(
  (cluster: Cluster): Readonly<Record<'region' | 'zone', string | undefined>> => {
    const levels = cluster.replication.locationLabels.value;
    const [upper = '', lower = ''] = levels;
    const region = levelNamed(levels, 'region');
    const hasTwoCities =
      region === undefined &&
      isZoneLevel(lower) &&
      storeValueCount(cluster, upper) === 2 &&
      storeValueCount(cluster, lower) > 2;
    return hasTwoCities ? { region: upper, zone: lower } : { region, zone: levels.find(isZoneLevel) };
  },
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
