/**
 * Lists the arrangements of a new cluster. An arrangement fixes the places (racks, zones or regions), the number of
 * replicas and the components, but not the machines.
 */

import { groupBy } from '../../base/collections/maps';
import { spareMembers } from '../../base/facts/majority';
import { atLeast, newestLts } from '../../base/facts/versions';
import type { Site } from '../../input/formats/plan/plan';
import { askedCompanions } from '../../model/sizing/companions';
import { hasTiFlashTables } from '../../model/sizing/subject';
import { replicas } from '../new/wishes';
import { exampleZones, sitesInOrder } from './application-zone';
import type { Role } from './catalogue';
import { mayShare } from './sharing';
import { hasPrices, levelOf, survivalOf, type Wish } from './wish';

export type Domain = Pick<Site, 'zone' | 'region'> & { readonly rack?: string };

export interface Arrangement {
  /** The level over which the copies are spread. For `host`, there is only one place. */
  readonly level: 'host' | 'rack' | 'zone' | 'region';
  readonly places: readonly Domain[];
  readonly replicas: number;
  /** True if PD runs on TiDB's machines. */
  readonly isPdShared?: boolean;
  /** True if PD may put two copies into one place when no other place is left. */
  readonly isIsolatedByHost?: boolean;
  readonly tiflash?: TiFlashNodes;
  /** The companions (TiProxy, TiCDC) that the plan asks for. */
  readonly companions?: readonly Role[];
}

/** The minimum numbers of TiFlash nodes. With Compute Nodes, the data is in S3 and `stores` counts Write Nodes. */
export interface TiFlashNodes {
  readonly stores: number;
  readonly computeNodes: number;
}

/** The most places that are tried. More places save almost nothing. */
const placesMost = 9;

/** TiDB's documentation asks for two TiFlash nodes in production. A single Compute Node would not survive a failure. */
const tiflashLeast = 2;

/**
 * Returns the level to spread the copies over. Returns undefined if the plan asks to survive an unsupported level.
 * That includes racks on Kubernetes, which has no standard label for them.
 */
export function spreadLevel(wish: Wish): Arrangement['level'] | undefined {
  const level = levelOf(wish);
  if (level === 'zone' || level === 'region') return level;
  if (level === 'rack' && wish.options.platform !== 'kubernetes') return level;
  if (survivalOf(wish).unit === 'domain') return undefined;
  // `survive` can locate Pods only if they are spread over named zones.
  return wish.options.platform === 'kubernetes' ? 'zone' : 'host';
}

/**
 * Returns one place for each usable domain of `level`. Prefers zones in one region, because writes wait for a second
 * zone.
 */
export function domainsOf(wish: Wish, level: Arrangement['level']): readonly Domain[] {
  const sites = sitesInOrder(wish);
  if (sites.length === 0)
    return exampleZones(wish, level === 'host' ? 1 : replicas).map((zone, at) => ({
      zone,
      ...(level === 'region' && { region: `r${at + 1}` }),
    }));
  if (level === 'host') return sites.slice(0, 1);
  const regions = [...groupBy(sites, ({ region }) => region)].flatMap(([name, own]) =>
    name === undefined ? [] : [own],
  );
  if (level === 'region') return regions.map(([first]) => first);
  const usable = wish.plan.workload.zone ? regions.filter(([first]) => first === sites[0]) : regions;
  return usable.toSorted((a, b) => b.length - a.length).find((own) => own.length >= replicas) ?? sites;
}

/**
 * Returns the arrangements to try, simplest first. Returns none if too few places exist to keep a majority after
 * losing one.
 */
export function arrangementsOf(wish: Wish, copies: readonly number[]): Arrangement[] {
  const level = spreadLevel(wish) ?? 'host';
  const places = level === 'rack' ? racksOf(wish) : domainsOf(wish, level).slice(0, placesMost);
  const counts = places.map((_, at) => at + 1).filter((count) => level === 'host' || count >= replicas);
  const analytics = tiflashOf(wish).map((tiflash) => ({ tiflash }));
  const kinds = [{}, ...(mayShare(wish, 'pd') ? [{ isPdShared: true }] : [])].flatMap((kind) =>
    analytics.length === 0 ? [kind] : analytics.map((one) => ({ ...kind, ...one })),
  );
  const companions = askedCompanions(wish.plan);
  return copies.flatMap((own) =>
    counts.flatMap((count) =>
      kinds.map((kind) => ({ level, places: places.slice(0, count), replicas: own, companions, ...kind })),
    ),
  );
}

/** Returns three racks in the first site. */
function racksOf(wish: Wish): Domain[] {
  return domainsOf(wish, 'host').flatMap((site) =>
    Array.from({ length: replicas }, (_, at) => ({ ...site, rack: `rack${at + 1}` })),
  );
}

/**
 * Returns the TiFlash setups to try: local disks, and also S3 if S3 has a price and the version supports it in
 * production. Returns an empty list if no table has TiFlash replicas.
 */
function tiflashOf(wish: Wish): TiFlashNodes[] {
  const { plan } = wish;
  if (!hasTiFlashTables(plan)) return [];
  const stores = Math.max(tiflashLeast, ...plan.workload.tables.map(({ tiflash }) => tiflash?.value ?? 0));
  const computeNodes = Math.max(tiflashLeast, ...plan.computeNodes.map((hours) => hours.replicas));
  const mayUseS3 = plan.prices.s3 !== undefined && hasPrices(wish) && atLeast(versionOf(wish), 'v7.4.0');
  return [{ stores, computeNodes: 0 }, ...(mayUseS3 ? [{ stores, computeNodes }] : [])];
}

export function versionOf({ plan }: Wish): string {
  return plan.version?.value.replace(/^(?=\d)/, 'v') ?? newestLts;
}

/** Returns the roles whose machines are searched for. The monitoring machine is derived from the result. */
export function rolesOf({ isPdShared, tiflash, companions = [] }: Arrangement): Role[] {
  return [
    'tikv',
    'tidb',
    ...(isPdShared ? [] : ['pd' as const]),
    ...(tiflash ? ['tiflash' as const] : []),
    ...companions,
  ];
}

/**
 * Returns the minimum number of machines for a role. TiDB's documentation asks for 3 PD, 3 TiKV and 2 of the others
 * in production. Five replicas raise the minimum, so that two failures are tolerated.
 */
export function leastCount(
  { places, replicas: copies, isPdShared, tiflash }: Arrangement,
  role: Role,
): number {
  if (role === 'tiflash') return tiflash === undefined ? 0 : tiflash.stores + tiflash.computeNodes;
  if (role === 'tikv') return places.length * Math.ceil(copies / places.length);
  return role === 'pd' || (role === 'tidb' && isPdShared) ? copies : spareMembers(copies) + 1;
}
