/**
 * Lists the arrangements of a new cluster. An arrangement fixes the failure domains (racks, zones or regions) over
 * which the copies are spread, the number of replicas and the components, but not the machines.
 */

import { groupBy } from '../../base/collections/maps';
import { spareMembers } from '../../base/facts/majority';
import { atLeast, newestLts } from '../../base/facts/versions';
import type { PlannedZone } from '../../input/formats/plan/plan';
import { requestedCompanions } from '../../model/sizing/companions';
import { hasTiFlashTables } from '../../model/sizing/subject';
import { exampleRegions, type NamedLayout, namedLayouts } from '../new/named-layouts';
import { defaultCopies } from '../new/wishes';
import { exampleZones, sitesInOrder } from './application-zone';
import type { DesignRole } from './catalogue';
import { mayShare } from './sharing';
import { hasPrices, survivalOf, survivedLevelOf, type Wish } from './wish';

export type DesignDomain = Pick<PlannedZone, 'zone' | 'region'> & { readonly rack?: string };

export interface Arrangement {
  /** The level over which the copies are spread. For `host`, the whole cluster is in one zone. */
  readonly level: 'host' | 'rack' | 'zone' | 'region';
  /** The racks, zones or regions of the cluster. For the level `host`, this is its only zone. */
  readonly domains: readonly DesignDomain[];
  readonly replicas: number;
  /** True if PD runs on TiDB's machines. */
  readonly isPdShared?: boolean;
  /** True if each of TiKV's machines also runs TiDB, and PD runs on those. */
  readonly isAllShared?: boolean;
  /** The memory that TiKV and TiDB divide on a shared machine. By default, they get the limits that `new` writes. */
  readonly sharedMemoryBytes?: number;
  /** True if PD may put two copies into one failure domain when no other is left. */
  readonly isIsolatedByHost?: boolean;
  readonly tiflash?: TiFlashNodes;
  /** The companions (TiProxy, TiCDC) that the plan asks for. */
  readonly companions?: readonly DesignRole[];
}

/** The minimum numbers of TiFlash nodes. With Compute Nodes, the data is in S3 and `stores` counts Write Nodes. */
export interface TiFlashNodes {
  readonly stores: number;
  readonly computeNodes: number;
}

/** The maximum number of failure domains to try. Using more saves almost nothing. */
const maxDomains = 9;

/** TiDB's documentation asks for two TiFlash nodes in production. A single Compute Node would not survive a failure. */
const minTiFlashNodes = 2;

/**
 * Returns the level to spread the copies over. Returns undefined if the plan asks to survive an unsupported level.
 * Racks are unsupported on Kubernetes, which has no standard label for them.
 */
export function spreadLevel(wish: Wish): Arrangement['level'] | undefined {
  const level = survivedLevelOf(wish);
  if (level === 'zone' || level === 'region') return level;
  if (level === 'rack' && wish.options.platform !== 'kubernetes') return level;
  if (survivalOf(wish).unit === 'domain') return undefined;
  // On Kubernetes, the `survive` command can locate Pods only if they are spread over named zones.
  return wish.options.platform === 'kubernetes' ? 'zone' : 'host';
}

/**
 * Returns the usable failure domains of `level`, from the plan's `sites` or with example names. Prefers zones in one
 * region, because each write waits for a second zone.
 */
export function domainsOf(wish: Wish, level: Arrangement['level']): readonly DesignDomain[] {
  const sites = sitesInOrder(wish);
  if (sites.length === 0)
    return exampleZones(wish, level === 'host' ? 1 : defaultCopies).map((zone, index) => ({
      zone,
      ...(level === 'region' && { region: `r${index + 1}` }),
    }));
  if (level === 'host') return sites.slice(0, 1);
  const sitesByRegion = [...groupBy(sites, ({ region }) => region)].flatMap(([name, regionSites]) =>
    name === undefined ? [] : [regionSites],
  );
  if (level === 'region') return sitesByRegion.map(([first]) => first);
  // If the plan names the application's zone, that zone is `sites[0]`. Consider only its region.
  const usableRegions = wish.plan.workload.zone
    ? sitesByRegion.filter(([first]) => first === sites[0])
    : sitesByRegion;
  return (
    usableRegions
      .toSorted((a, b) => b.length - a.length)
      .find((regionSites) => regionSites.length >= defaultCopies) ?? sites
  );
}

/**
 * Returns the arrangements to try, simplest first. Returns none if there are too few failure domains to keep a
 * majority after losing one.
 */
export function arrangementsOf(wish: Wish, replicaCounts: readonly number[]): Arrangement[] {
  const level = spreadLevel(wish) ?? 'host';
  const layout = wish.options.layout && namedLayouts[wish.options.layout];
  const domains = layout
    ? domainsByShare(wish, layout)
    : level === 'rack'
      ? racksOf(wish)
      : domainsOf(wish, level).slice(0, maxDomains);
  const domainCounts = domains
    .map((_, index) => index + 1)
    .filter((count) => (layout ? count === domains.length : level === 'host' || count >= defaultCopies));
  const tiflashSetups = tiflashOf(wish).map((tiflash) => ({ tiflash }));
  const variants = [{}, ...(mayShare(wish, 'pd') ? [{ isPdShared: true }] : [])].flatMap((variant) =>
    tiflashSetups.length === 0 ? [variant] : tiflashSetups.map((one) => ({ ...variant, ...one })),
  );
  const companions = requestedCompanions(wish.plan);
  return replicaCounts
    .filter((count) => !layout || count === domains.length)
    .flatMap((replicaCount) =>
      domainCounts.flatMap((count) =>
        variants.map((variant) => ({
          level,
          domains: domains.slice(0, count),
          replicas: replicaCount,
          companions,
          ...(layout && { isIsolatedByHost: true }),
          ...variant,
        })),
      ),
    );
}

/** Returns a domain for each copy of a layout. A site with two shares is listed a second time, after all sites. */
function domainsByShare(wish: Wish, { regions }: NamedLayout): DesignDomain[] {
  const sites = regions.flatMap((shares, index) =>
    shares.map((share) => ({ share, region: exampleRegions[index] ?? '' })),
  );
  const zones = exampleZones(wish, sites.length);
  const domains = sites.map(({ region }, index) => ({ zone: zones[index] ?? '', region }));
  return [
    ...domains,
    ...domains.flatMap((domain, index) => Array<DesignDomain>((sites[index]?.share ?? 1) - 1).fill(domain)),
  ];
}

/** Returns three racks in the first zone. */
function racksOf(wish: Wish): DesignDomain[] {
  return domainsOf(wish, 'host').flatMap((site) =>
    Array.from({ length: defaultCopies }, (_, index) => ({ ...site, rack: `rack${index + 1}` })),
  );
}

/**
 * Returns the TiFlash setups to try: local disks, and also S3 if S3 has a price and the version supports it in
 * production. Returns an empty list if no table has TiFlash replicas.
 */
function tiflashOf(wish: Wish): TiFlashNodes[] {
  const { plan } = wish;
  if (!hasTiFlashTables(plan)) return [];
  const stores = Math.max(minTiFlashNodes, ...plan.workload.tables.map(({ tiflash }) => tiflash?.value ?? 0));
  const computeNodes = Math.max(minTiFlashNodes, ...plan.computeNodes.map((period) => period.replicas));
  const mayUseS3 = plan.prices.s3 !== undefined && hasPrices(wish) && atLeast(versionOf(wish), 'v7.4.0');
  return [{ stores, computeNodes: 0 }, ...(mayUseS3 ? [{ stores, computeNodes }] : [])];
}

/** Returns the plan's version with a leading `v`, or else the newest long-term release. */
export function versionOf({ plan }: Wish): string {
  return plan.version?.value.replace(/^(?=\d)/, 'v') ?? newestLts;
}

/** Returns the roles for which the search chooses machines. The monitoring machine is chosen after the search. */
export function rolesOf({ isPdShared, tiflash, companions = [] }: Arrangement): DesignRole[] {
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
 * in production. With five replicas the minimum is higher, so that two failures are tolerated.
 */
export function minMachineCount(
  { domains, replicas: copies, isPdShared, tiflash }: Arrangement,
  role: DesignRole,
): number {
  if (role === 'tiflash') return tiflash === undefined ? 0 : tiflash.stores + tiflash.computeNodes;
  if (role === 'tikv') return domains.length * Math.ceil(copies / domains.length);
  return role === 'pd' || (role === 'tidb' && isPdShared) ? copies : spareMembers(copies) + 1;
}
