/** Where the machines of a new cluster may stand, and with how many replicas. */

import { groupBy } from '../../base/collections/maps';
import { isMachineLevel } from '../../input/cluster/level-names';
import type { Site } from '../../input/formats/plan/plan';
import { exampleZone } from '../starter/layout';
import { replicas } from '../starter/wishes';
import type { Role } from './catalogue';
import { levelOf, type Wish } from './wish';

export type Place = Pick<Site, 'zone' | 'region'>;

export interface Arrangement {
  /** What the copies are spread over. For hosts there is one place. */
  readonly level: 'host' | 'zone' | 'region';
  readonly places: readonly Place[];
  readonly replicas: number;
}

/** More places than these save next to nothing. */
const placesMost = 9;

/** Undefined for a level that `sites` cannot name, such as a rack. */
export function spreadLevel(wish: Wish): Arrangement['level'] | undefined {
  const level = levelOf(wish);
  if (level === 'zone' || level === 'region') return level;
  if (level !== 'none' && level !== 'store' && !isMachineLevel(level)) return undefined;
  // `survive` can tell where Pods are only if they are spread over named zones.
  return wish.options.platform === 'kubernetes' ? 'zone' : 'host';
}

/** One place for each domain of the level that may be used. Zones of one region are preferred: writes wait for another zone. */
export function placesOf({ plan: { sites }, options }: Wish, level: Arrangement['level']): readonly Place[] {
  if (sites.length === 0)
    return Array.from({ length: level === 'host' ? 1 : replicas }, (_, at) => ({
      zone: exampleZone(options.platform ?? 'tiup', at),
      ...(level === 'region' && { region: `r${at + 1}` }),
    }));
  if (level === 'host') return sites.slice(0, 1);
  const regions = [...groupBy(sites, ({ region }) => region)].flatMap(([name, own]) =>
    name === undefined ? [] : [own],
  );
  if (level === 'region') return regions.map(([first]) => first);
  return regions.toSorted((a, b) => b.length - a.length).find((own) => own.length >= replicas) ?? sites;
}

/** The simplest first. Empty where there are too few places for a majority to outlive one of them. */
export function arrangementsOf(wish: Wish, copies: readonly number[]): Arrangement[] {
  const level = spreadLevel(wish) ?? 'host';
  const places = placesOf(wish, level).slice(0, placesMost);
  const counts = places.map((_, at) => at + 1).filter((count) => level === 'host' || count >= replicas);
  return copies.flatMap((own) =>
    counts.map((count) => ({ level, places: places.slice(0, count), replicas: own })),
  );
}

/** The fewest nodes: TiDB's documentation asks for 3 PD, 2 TiDB and 3 TiKV in production. Five replicas take two more failures. */
export function leastCount({ places, replicas: copies }: Arrangement, role: Role): number {
  if (role === 'tikv') return places.length * Math.ceil(copies / places.length);
  return role === 'pd' ? copies : (copies + 1) / 2;
}
