/** Builds the subject: the facts that sizing reads from a cluster and its plan. */

import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import type { SizedRole } from '../../base/facts/hardware';
import type { Role } from '../../base/facts/roles';
import type { Profile } from '../../engines/formula/catalogue';
import type { Cluster } from '../../input/cluster/cluster';
import { mergeBytes } from '../../input/config/merge-size';
import { regionSplitBytes, statedSplitBytes } from '../../input/config/region-size';
import type { Plan } from '../../input/formats/plan/plan';
import type { Network } from '../network/network';
import { type Domains, domainsOf, type WantedDomains, wantedDomains } from './domains';
import { type StatedShape, statedShapes } from './hardware';
import { type Measured, measuredOf, measuredTiflash } from './measured/measured';
import type { MeasuredOn } from './measured/measured-on';
import { idleNeeds } from './memory/process-needs';
import { typicalStoreSettings } from './typical-settings';
import { type RegionSizes, type WorkloadInputs, workloadInputs } from './workload';

export interface Subject {
  readonly cluster: Cluster;
  readonly plan: Plan | undefined;
  /** The set of formulas that the plan chooses. */
  readonly profile: Profile;
  /** The number of nodes and the median hardware of each role. */
  readonly shapes: Readonly<Record<SizedRole, StatedShape>>;
  /** The failure domains of the widest level above the machine. */
  readonly domains: Domains;
  /** The failure domains of the level on which the cluster must survive a loss. */
  readonly survivalDomains: WantedDomains;
  /** The number of TiKV stores. If the topology has none, one store is assumed for each replica. */
  readonly stores: number;
  /** The mean number of copies per Region, as the placement rules require. */
  readonly replicas: number;
  /** The mean number of existing copies per Region. Less than `replicas` if there are too few stores. */
  readonly copies: number;
  /**
   * The mean number of TiFlash copies per Region, as counted in the formula `tiflash_storage`. If TiFlash's disk usage
   * is measured, these are the existing copies. Otherwise they are the copies that the rules require.
   */
  readonly tiflashCopies: number;
  readonly measured: Measured;
  /** The cluster at the time of the plan's measurements. */
  readonly measuredOn: MeasuredOn;
  /** The size at which a Region splits. */
  readonly regionBytes: number;
  /** The total block cache of all TiKV stores. */
  readonly blockCacheBytes: number;
  /** True if the topology sets the Region size, instead of using the version's default. */
  readonly statesRegionSize: boolean;
  readonly workload: WorkloadInputs;
  readonly network: Network;
  /** True if the clients use TiKV's own API, as JuiceFS does, so the cluster needs no TiDB. */
  readonly isTikvAlone: boolean;
}

/** The mean numbers of copies of a Region over all data, by the placement rules. */
export interface MeanCopies {
  /** On TiKV: the copies that the rules ask for, and the copies that the stores can hold. */
  readonly wanted: number;
  readonly held: number;
  /** On TiFlash: the copies that the rules ask for, and the copies that the stores can hold. */
  readonly tiflash: number;
  readonly tiflashHeld: number;
}

/** Returns the subject of a cluster. */
export function subjectOf(
  cluster: Cluster,
  plan: Plan | undefined,
  copies: MeanCopies,
  measuredOn: MeasuredOn,
  network: Network,
): Subject {
  const shapes = statedShapes(cluster, plan);
  const replicas = Math.max(1, copies.wanted);
  const stores = shapes.tikv.count || Math.ceil(replicas);
  const regionBytes = regionSplitBytes(cluster);
  const heldCopies = copies.held || replicas;
  // TiFlash's measured bytes are used only if its number of replicas is known. Without that number, the bytes do not
  // show how much data the loss of a node moves.
  const knowsReplicas = copies.tiflash > 0 || hasTiFlashTables(plan);
  const measured = {
    ...measuredOf(cluster, plan, measuredOn, heldCopies),
    ...(knowsReplicas && measuredTiflash(cluster, plan, copies.tiflash, copies.tiflashHeld)),
  };
  const domains = domainsOf(cluster);
  return {
    cluster,
    plan,
    profile: plan?.profile?.value ?? 'physical',
    network,
    isTikvAlone: isTikvAlone(cluster, plan),
    shapes,
    domains,
    survivalDomains: wantedDomains(cluster, plan, domains),
    stores,
    replicas,
    copies: heldCopies,
    tiflashCopies: measured.tiflashBytes === undefined ? copies.tiflash : copies.tiflashHeld,
    measured,
    measuredOn,
    regionBytes,
    blockCacheBytes: blockCachesOf(cluster, plan),
    statesRegionSize: statedSplitBytes(cluster) !== undefined,
    workload: workloadInputs(plan, measured, regionSizes(cluster, regionBytes, heldCopies)),
  };
}

/**
 * Returns the subject with the workload of another plan and other measurements. The hardware in `plan` must be
 * unchanged.
 */
export function withWorkload(subject: Subject, plan: Plan | undefined, measured: Measured): Subject {
  const { cluster, regionBytes, copies } = subject;
  return {
    ...subject,
    plan,
    measured,
    workload: workloadInputs(plan, measured, regionSizes(cluster, regionBytes, copies)),
  };
}

/**
 * Returns the subject of a cluster that differs only in memory. If the caches of the measurements were unknown, those
 * of this cluster take their place.
 */
export function withCaches(subject: Subject, cluster: Cluster): Subject {
  const { plan, measuredOn } = subject;
  const blockCacheBytes = blockCachesOf(cluster, plan);
  const cacheBytes = measuredOn.cacheBytes ?? blockCacheBytes;
  return { ...subject, cluster, blockCacheBytes, measuredOn: { ...measuredOn, cacheBytes } };
}

function blockCachesOf(cluster: Cluster, plan: Plan | undefined): number {
  return sum([...idleNeeds(cluster, plan).values()].map(({ cacheBytes }) => cacheBytes ?? 0));
}

/** Returns the sizes at which Regions split and merge. */
export function regionSizes(cluster: Cluster, regionBytes: number, copies: number): RegionSizes {
  return {
    regionBytes,
    regionKeys: regionKeys(cluster, regionBytes),
    mergeBytes: mergeBytes(cluster),
    copies,
  };
}

/**
 * Returns true if the files list PD and TiKV, and show no sign of SQL. Returns false if the files were imported from
 * a source that could not see TiDB servers.
 */
function isTikvAlone({ instances, shown: importCoverage }: Cluster, plan: Plan | undefined): boolean {
  const has = (wantedRole: Role) => instances.some(({ role }) => role === wantedRole);
  const { proxy, workload, observed, hardware } = plan ?? {};
  const hasSql =
    (['tidb', 'tiflash', 'tiproxy'] as const).some(has) ||
    (proxy ?? workload?.tables[0] ?? workload?.connections ?? observed?.tidbCpu ?? hardware?.get('tidb')) !==
      undefined;
  return has('pd') && has('tikv') && !hasSql && importCoverage?.unseen.has('tidb') !== true;
}

/** Returns the number of keys at which a Region splits. TiKV's default is 10,000 keys for each MiB of the Region size. */
function regionKeys(cluster: Cluster, regionBytes: number): number {
  const { stated } = typicalStoreSettings(cluster);
  const keys = Number(stated('coprocessor.region-split-keys'));
  return keys >= 1 ? keys : (regionBytes / 2 ** 20) * 10_000;
}

/**
 * Returns true if a plan or a dump says what the cluster must carry. Only then does sizing count the nodes that the
 * cluster needs, with room for a failure.
 */
export function hasWorkload({ plan, workload }: Subject): boolean {
  return plan !== undefined || workload.knowsData;
}

/** Returns true if TiFlash keeps its data in S3. */
export const isDisaggregated = remembered(({ instances }: Cluster) =>
  instances.some(({ tiflashMode }) => tiflashMode === 'write' || tiflashMode === 'compute'),
);

export function hasTiFlashTables(plan: Plan | undefined): boolean {
  return (plan?.workload.tables ?? []).some(({ tiflash }) => (tiflash?.value ?? 0) > 0);
}

/** Returns true if neither the amount of data nor the queries are known. */
export function lacksDataAndQueries({ workload }: Subject): boolean {
  return !workload.knowsData && !workload.knowsQueries;
}

/**
 * Returns true for a TiUP file that has stores, but neither PD nor TiDB. TiDB's documentation prints such files to show
 * labels, so the two are left out and not missing.
 */
export function listsOnlyStores({ cluster, shapes }: Subject): boolean {
  return (
    cluster.kubernetes === undefined && shapes.tikv.count > 0 && shapes.pd.count + shapes.tidb.count === 0
  );
}
