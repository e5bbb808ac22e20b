/** Where the machines of a new cluster may stand, with how many replicas, and what runs on them. */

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
  /** What the copies are spread over. For hosts there is one place. */
  readonly level: 'host' | 'rack' | 'zone' | 'region';
  readonly places: readonly Domain[];
  readonly replicas: number;
  /** PD runs on machines of TiDB. */
  readonly isPdShared?: boolean;
  /** PD may put two copies into one place, where there are no others. */
  readonly isIsolatedByHost?: boolean;
  readonly tiflash?: TiFlashNodes;
  /** Those of TiProxy and TiCDC that the plan asks for. */
  readonly companions?: readonly Role[];
}

/** The fewest nodes of TiFlash. With Compute Nodes its data is in S3, and the others are Write Nodes. */
export interface TiFlashNodes {
  readonly stores: number;
  readonly computeNodes: number;
}

/** More places than these save next to nothing. */
const placesMost = 9;

/** TiDB's documentation asks for two in production. One Compute Node alone would not survive a failure either. */
const tiflashLeast = 2;

/** Undefined for any other level, and for racks on Kubernetes, which has no standard label for them. */
export function spreadLevel(wish: Wish): Arrangement['level'] | undefined {
  const level = levelOf(wish);
  if (level === 'zone' || level === 'region') return level;
  if (level === 'rack' && wish.options.platform !== 'kubernetes') return level;
  if (survivalOf(wish).unit === 'domain') return undefined;
  // `survive` can tell where Pods are only if they are spread over named zones.
  return wish.options.platform === 'kubernetes' ? 'zone' : 'host';
}

/** One place for each domain of the level that may be used. Zones of one region are preferred: writes wait for another zone. */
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

/** The simplest first. Empty where there are too few places for a majority to outlive one of them. */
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

/** Three racks in the first site. */
function racksOf(wish: Wish): Domain[] {
  return domainsOf(wish, 'host').flatMap((site) =>
    Array.from({ length: replicas }, (_, at) => ({ ...site, rack: `rack${at + 1}` })),
  );
}

/** Coupled, and on S3 where that has a price and is ready for production. Empty without TiFlash tables. */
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

/** The roles whose machines are searched for. That of monitoring follows from theirs. */
export function rolesOf({ isPdShared, tiflash, companions = [] }: Arrangement): Role[] {
  return [
    'tikv',
    'tidb',
    ...(isPdShared ? [] : ['pd' as const]),
    ...(tiflash ? ['tiflash' as const] : []),
    ...companions,
  ];
}

/** The fewest machines: TiDB's documentation asks for 3 PD, 3 TiKV and 2 of the others in production. Five replicas take two more failures. */
export function leastCount(
  { places, replicas: copies, isPdShared, tiflash }: Arrangement,
  role: Role,
): number {
  if (role === 'tiflash') return tiflash === undefined ? 0 : tiflash.stores + tiflash.computeNodes;
  if (role === 'tikv') return places.length * Math.ceil(copies / places.length);
  return role === 'pd' || (role === 'tidb' && isPdShared) ? copies : spareMembers(copies) + 1;
}
