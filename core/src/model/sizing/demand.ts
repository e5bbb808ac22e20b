/**
 * Computes the demand: what a workload needs from each component in total. `model/capacity` divides it among the nodes.
 * Strings such as 'stored_copies' are names of formulas.
 */

import { cached } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import type { CompanionRole, DiskSpeed, SizedRole } from '../../base/facts/hardware';
import { exactly } from '../../base/units/quantity';
import type { Profile } from '../../engines/formula/catalogue';
import { calibration } from '../../engines/formula/generated/calibration';
import { defaultSampling, type Sampling } from '../../engines/formula/sampling';
import type { Sheet, Values } from '../../engines/formula/sheet';
import type { Planned } from '../../input/formats/plan/plan';
import { busyShare } from '../results/overload';
import type { Resource } from '../results/resource';
import type { Component } from '../results/size-result';
import { carriesLoad } from './companions';
import { type Forecast, forecastOf } from './forecast/forecast';
import { type GrowthFactors, growthFactorsOf } from './forecast/growing';
import { type IntervalEnd, lazyInterval } from './intervals';
import { hasCpuFormula } from './measured/query-class';
import { statedFillWorks } from './measured/stated-fill';
import { memoryLoadsByComponent } from './memory/loads';
import { type FilledSheet, fillSheet } from './sheet';
import { storageInputs } from './storage-inputs';
import { copiesInStoredSize } from './stored-copies';
import type { Subject } from './subject';
import { blockBytes, diskThrottleOf } from './throttled-disks';
import { tiflashWorks } from './tiflash/works';
import { diskSpaceOptions, type Work, type WorkOptions, type WorkSource, work, workOfParts } from './work';

export interface Demand extends FilledSheet {
  readonly subject: Subject;
  /** The data and the queries on each day. */
  readonly forecast: Forecast;
  /** The highest factors of the forecast up to each month. The works follow these. */
  readonly growing: GrowthFactors;
  /** The sheet that gives the CPU. It differs from `sheet` only for a `textbook` plan with measurements. */
  readonly cpuSheet: Sheet;
  /** One `Work` for each component and resource with a known load. */
  readonly works: readonly Work[];
}

/** Returns the demand by the formulas of `profile`. The low and high ends of a value are sampled only when they are read. */
export function demandOf(
  subject: Subject,
  profile = subject.profile,
  sampling: Sampling = defaultSampling,
): Demand {
  const { sheet, assumptions } = fillSheet(subject, profile, sampling);
  const cpuSheet = measuredSheet(subject, profile, sampling) ?? sheet;
  return withForecast({ subject, sheet, assumptions, cpuSheet }, forecastOf(subject, sheet));
}

/** Returns the demand under another forecast. With `fromDay`, the peaks before that day do not count. */
export function withForecast(
  demand: Omit<Demand, 'forecast' | 'growing' | 'works'>,
  forecast: Forecast,
  fromDay = 0,
): Demand {
  const { subject, sheet, assumptions, cpuSheet } = demand;
  const growing = growthFactorsOf(forecast, sheet, fromDay);
  const works = worksOf({ subject, sheet, fullSheet: sheet, forecast, growing }, cpuSheet);
  return { subject, sheet, assumptions, cpuSheet, forecast, growing, works };
}

/**
 * Returns a sheet of the `physical` profile, for a `textbook` plan with CPU measurements. Measurements take priority,
 * and only the physical formulas can use them. Returns undefined for other plans.
 */
function measuredSheet(subject: Subject, profile: Profile, sampling: Sampling): Sheet | undefined {
  const { plan } = subject;
  const isMeasured = (plan?.observed.tidbCpu ?? plan?.observed.tikvCpu) !== undefined;
  return isMeasured && profile === 'textbook' && subject.profile === profile
    ? fillSheet(subject, 'physical', sampling).sheet
    : undefined;
}

/** Returns all works. Those for the CPU of TiDB, TiKV and PD take their values from `cpuSheet`. */
export function worksOf(source: WorkSource, cpuSheet: Values): Work[] {
  const { subject } = source;
  return [
    ...(subject.workload.knowsData ? dataWorks(source) : []),
    ...statedFillWorks(source),
    ...(subject.workload.knowsData ? restoreWorks(source) : []),
    ...memoryWorks(source),
    ...(subject.plan === undefined
      ? []
      : [
          ...cpuWorks({ ...source, sheet: cpuSheet }),
          ...trafficWorks(source),
          ...tiflashWorks(source),
          ...companionWorks(source),
        ]),
  ].filter(({ component }) => component !== 'tidb' || !subject.isTikvAlone);
}

/** Returns TiKV's works for disk space and for the number of Regions. */
function dataWorks(source: WorkSource): Work[] {
  const {
    sheet,
    subject: { stores, replicas, copies, measured },
  } = source;
  // A measured amount includes only the copies that exist (`copies`). A computed amount includes all copies that the
  // rules ask for (`replicas`).
  const peerOptions: WorkOptions = {
    grows: 'regions',
    // The whole amount is divided among the stores by the copies they hold, and may use 100 % of their capacity.
    shareByCopies: 1,
    limit: 1,
    factor: stores,
    copies: measured.peers === undefined ? replicas : copies,
  };
  return [
    ...work(source, 'tikv', 'disk-space', sheet.value('stored_copies'), {
      perNode: sheet.value('raft_log') ?? exactly(0),
      mostPerNode: (stores, end) => mostRaftLog(source, stores, end),
      copies: copiesInStoredSize(source.subject),
      ...diskSpaceOptions(source, 'store_disk'),
      grows: 'stored',
    }),
    ...work(source, 'tikv', 'regions', sheet.value('peers_per_store'), {
      typicalCapacity: sheet.value('peers_most')?.mid,
      ...peerOptions,
    }),
  ];
}

/** Returns how fast the stores must write to meet `objectives.restore`. A restore writes every copy. */
function restoreWorks(source: WorkSource): Work[] {
  const { sheet, subject } = source;
  const goalMs = subject.plan?.objectives.restore?.value.mid;
  if (goalMs === undefined) return [];
  const snapshotBytes = sheet.value('snapshot_today');
  const seconds = goalMs / 1000 - (sheet.value('restore_start')?.mid ?? 0);
  const maxSpeed = sheet.value('restore_speed_most')?.mid ?? 0;
  // No number of stores restores faster than `maxSpeed`. If even that speed misses the goal today, more stores cannot
  // help, so there is no work.
  if (snapshotBytes === undefined || snapshotBytes.mid >= maxSpeed * seconds) return [];
  const rate = lazyInterval((end) => snapshotBytes[end] / seconds);
  const storeSpeed = sheet.value('restore_speed')?.mid;
  return work(source, 'tikv', 'restore', rate, {
    grows: 'data',
    shareByCopies: 1,
    limit: 1,
    typicalCapacity: storeSpeed,
  }).map((restoreWork) => ({
    ...restoreWork,
    amount: (outlook, stores) => Math.min(maxSpeed, restoreWork.amount(outlook, stores)),
  }));
}

function cpuWorks(source: WorkSource): Work[] {
  const {
    sheet,
    subject: { plan, copies, measuredOn },
  } = source;
  const mid = (name: string) => sheet.value(name)?.mid ?? 0;
  // `cpu_limit` is the usable fraction of a CPU. The physical formulas have already divided by it, and a work applies
  // its `limit` again, so `factor` undoes the division. The textbook profile has no `cpu_limit`, because it assumes
  // that a server uses its whole CPU.
  const cpuLimit = sheet.value('cpu_limit')?.mid;
  const cpuOptions = (role: SizedRole, measured?: Planned<'share'>): WorkOptions => ({
    factor: cpuLimit ?? 1,
    limit: cpuLimit ?? busyShare,
    typicalCapacity: mid(`${role}_node_cores`),
    isCapacityAssumed: measured === undefined,
    skew: role === 'tidb' || role === 'tikv' ? plan?.observed.cpuSkew?.[role]?.value.mid : undefined,
    costFactorOn:
      cpuLimit === undefined || measured !== undefined
        ? undefined
        : costByCores(plan, role, mid(`${role}_node_cores`)),
  });
  const tidbOptions = cpuOptions('tidb', plan?.observed.tidbCpu);
  const writeCost = mid('write_share') * mid('tikv_write_cost');
  const readShare = mid('point_share') + mid('range_share') + mid('read_share');
  const readCost = readShare * mid('tikv_read_cost') * mid('tikv_query_factor');
  return [
    ...work(source, 'tidb', 'cpu', sheet.value('tidb_servers_for_load'), {
      ...tidbOptions,
      factor: (cpuLimit ?? 1) * mid('tidb_node_cores'),
    }),
    ...work(source, 'tikv', 'cpu', sheet.value('tikv_cores_needed'), {
      shareByCopies: writeCost / (writeCost + readCost || 1),
      copies: plan?.observed.tikvCpu === undefined ? copies : measuredOn.copies,
      ...cpuOptions('tikv', plan?.observed.tikvCpu),
    }),
    ...work(source, 'pd', 'cpu', sheet.value('pd_cores_needed'), {
      ...cpuOptions('pd'),
      typicalCapacity: undefined,
    }),
    ...work(source, 'pd', 'timestamps', sheet.value('pd_tso_use'), { limit: 1, typicalCapacity: 1 }),
  ];
}

/**
 * Returns a function that gives the relative cost of a query on a node with a given number of cores. The cost is 1 at
 * `medianCores`, which the formulas assume. It is higher on a smaller node, which does less with each core. Each node
 * has its own factor, so new machines do not change the cost on the existing ones. Returns undefined for PD, or if the
 * plan overrides a cost formula.
 */
function costByCores(plan: Subject['plan'], role: SizedRole, medianCores: number): Work['costFactorOn'] {
  if (role === 'pd' || hasCpuFormula(plan, role)) return undefined;
  const { idleCores } = calibration.coefficients;
  return (cores) => (1 + idleCores / cores) / (1 + idleCores / medianCores);
}

/**
 * Returns the works for the network, the connections and the speed of disks. A resource has no work if a node's
 * capacity for it is unknown.
 */
function trafficWorks(source: WorkSource): Work[] {
  const { sheet } = source;
  const workIfLimited = (
    component: Component,
    resource: Resource,
    totalFormula: string,
    capacityFormula: string,
  ) => {
    const nodeCapacity = sheet.value(capacityFormula)?.mid;
    return nodeCapacity === undefined
      ? []
      : work(source, component, resource, sheet.value(totalFormula), { typicalCapacity: nodeCapacity });
  };
  return [
    ...workIfLimited('tidb', 'network', 'tidb_traffic', 'machine_bandwidth'),
    ...workIfLimited('tidb', 'connections', 'connections', 'tidb_connection_limit'),
    ...workIfLimited('tiproxy', 'connections', 'connections', 'tiproxy_connection_limit'),
    ...workIfLimited('tikv', 'network', 'tikv_traffic', 'machine_bandwidth'),
    ...throttledSpeedWorks(source),
  ];
}

/** Returns the works for the speed of the disks. Under a throttle, the same traffic takes more of a disk. */
function throttledSpeedWorks(source: WorkSource): Work[] {
  const { sheet, subject } = source;
  const ofDisk = sheet.value('tikv_disk_bandwidth')?.mid;
  const throttled = diskThrottleOf(subject.cluster, sheet)?.bandwidth;
  const factor = ofDisk && throttled ? ofDisk / throttled : 1;
  return speedWorks(source, sheet.value('tikv_disk_iops')?.mid, ofDisk ?? throttled).map((one) =>
    one.resource === 'disk-bandwidth' && factor > 1
      ? { ...one, amount: (outlook, stores) => factor * one.amount(outlook, stores) }
      : one,
  );
}

/** Returns the works that the load would put on disks with this speed. */
export function diskSpeedWorks(demand: Demand, { iops, bandwidth }: DiskSpeed): Work[] {
  return speedWorks({ ...demand, fullSheet: demand.sheet }, iops, bandwidth).reverse();
}

/** Returns the works for the IOPS and the bandwidth of TiKV's disks. An unknown speed has no work. */
function speedWorks(source: WorkSource, iops: number | undefined, bandwidth: number | undefined): Work[] {
  const onDisks = (
    resource: Resource,
    formula: string,
    diskCapacity: number | undefined,
    costPerRead: number,
  ) =>
    diskCapacity === undefined
      ? []
      : work(source, 'tikv', resource, source.sheet.value(formula), { typicalCapacity: diskCapacity }).map(
          (diskWork) => scaledByStoreCount(source, diskWork, formula, costPerRead),
        );
  return [
    ...onDisks('iops', 'disk_operations', iops, 1),
    ...onDisks('disk-bandwidth', 'disk_traffic', bandwidth, blockBytes),
  ];
}

/**
 * Caches how the disk load changes with the number of stores: formula → number of stores → factor. All futures share
 * the factors of the middle estimate.
 */
const diskFactorCache = remembered((_: Sheet) => new Map<string, Map<number, number>>());

/**
 * Makes a disk's work depend on the number of stores. With more stores, there is more block cache in total, and each
 * store has fewer LSM levels. `costPerRead` is what one disk read adds to `formula`: one operation, or the bytes of a
 * block.
 */
function scaledByStoreCount(
  { subject, sheet, fullSheet }: WorkSource,
  baseWork: Work,
  formula: string,
  costPerRead: number,
): Work {
  const total = sheet.value(formula)?.mid ?? 1;
  const factors = cached(diskFactorCache(fullSheet), formula, () => new Map([[subject.stores, 1]]));
  const factorFor = (stores: number) => {
    const middle = fullSheet.value(formula)?.mid ?? 1;
    const blockCacheBytes = (subject.blockCacheBytes * stores) / subject.stores;
    const { given } = storageInputs({ ...subject, stores, blockCacheBytes });
    return (fullSheet.with(given).value(formula)?.mid ?? middle) / middle;
  };
  return {
    ...baseWork,
    amount: (outlook, stores) =>
      baseWork.amount(outlook, stores) * cached(factors, Math.max(1, stores), factorFor),
    // The reads are divided among the stores by their queries, and all other disk load by their copies.
    shareByCopies: Math.max(0, 1 - ((sheet.value('disk_reads')?.mid ?? 0) * costPerRead) / total),
    copies: subject.replicas,
  };
}

function companionWorks(source: WorkSource): Work[] {
  const { sheet, subject } = source;
  const cpu = (role: CompanionRole, coresFormula: string, factor: number) => {
    const nodeCores = sheet.value(`${role}_node_cores`)?.mid;
    return work(source, role, 'cpu', sheet.value(coresFormula), {
      factor,
      typicalCapacity: nodeCores,
      isCapacityAssumed: true,
    });
  };
  const bandwidth = sheet.value('machine_bandwidth')?.mid;
  const network = (role: CompanionRole, trafficFormula: string) =>
    bandwidth === undefined
      ? []
      : work(source, role, 'network', sheet.value(trafficFormula), { typicalCapacity: bandwidth });
  return [
    ...(carriesLoad(subject, 'tiproxy')
      ? [...cpu('tiproxy', 'tiproxy_cores_busy', 1), ...network('tiproxy', 'tidb_traffic')]
      : []),
    ...(carriesLoad(subject, 'ticdc')
      ? [...cpu('ticdc', 'ticdc_cores_needed', busyShare), ...network('ticdc', 'changefeed_traffic')]
      : []),
  ];
}

/**
 * Returns a memory work for every component. The amount excludes the caches, which `model/capacity` adds for each
 * machine. A component without load still gets a work, with amount 0, because its caches use memory.
 */
function memoryWorks(source: WorkSource): Work[] {
  const { sheet, subject } = source;
  return [...memoryLoadsByComponent(subject)].map(([component, loads]): Work => {
    const parts = loads.flatMap(({ memoryFormula, factor, growsWith, copies }) => {
      const today = memoryFormula === undefined ? undefined : sheet.value(memoryFormula);
      const shareByCopies = copies === undefined ? 0 : 1;
      return work(source, component, 'memory', today, {
        limit: 1,
        shareByCopies,
        copies: copies ?? 1,
        factor,
        grows: growsWith,
      });
    });
    const zeroLoad: Omit<Work, 'resource'> = {
      component,
      amount: () => 0,
      limit: 1,
      shareByCopies: 0,
      copies: 1,
      typicalCapacity: undefined,
    };
    return workOfParts(parts, subject)[0] ?? { resource: 'memory', ...zeroLoad };
  });
}

/** Returns true if the plan or a dump gives any load for the component. */
export function knowsLoad({ works }: Demand, component: Component): boolean {
  return works.some((one) => one.component === component && one.resource !== 'memory');
}

/** Returns the work for a component's disk space, or undefined if the amount of its data is unknown. */
export function diskWorkOf({ works }: Demand, component: Component): Work | undefined {
  return works.find(
    (one) => one.component === component && one.resource === 'disk-space' && !one.isStatedFill,
  );
}

/**
 * Returns the most bytes of Raft log on each of more stores than today's, as the formula `raft_log` would give them.
 * The log shrinks with a store's peers, which decides the count of small volumes.
 */
function mostRaftLog({ subject, sheet }: WorkSource, stores: number, end: IntervalEnd): number {
  if (stores <= subject.stores) return Infinity;
  const figure = (name: string) => sheet.value(name)?.[end] ?? Infinity;
  const peers = (figure('peers_per_store') * subject.stores) / stores;
  return Math.max(peers * 0.75 * figure('region_size'), 2 * figure('log_file_size'));
}
