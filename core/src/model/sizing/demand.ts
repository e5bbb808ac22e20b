/**
 * Computes the demand: what a workload needs from each component in total, by the formulas of a profile.
 * `model/capacity` divides it among the nodes.
 */

import { cached } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import type { CompanionRole, DiskSpeed, SizedRole } from '../../base/facts/hardware';
import { exactly } from '../../base/units/quantity';
import type { Profile } from '../../engines/formula/catalogue';
import { calibration } from '../../engines/formula/generated/calibration';
import { drawn, type Sampling, usualSampling } from '../../engines/formula/sampling';
import type { Sheet, Values } from '../../engines/formula/sheet';
import type { Planned } from '../../input/formats/plan/plan';
import { busyShare } from '../results/overload';
import type { Resource } from '../results/resource';
import type { Component } from '../results/size-result';
import { isLoaded } from './companions';
import type { Growth } from './growing';
import { type Growing, growingOf } from './growing';
import { lazily } from './intervals';
import { memoryLoadsByComponent } from './memory/loads';
import { type FilledSheet, fillSheet } from './sheet';
import { storageInputs } from './storage-inputs';
import type { Subject } from './subject';
import { tiflashWorks } from './tiflash/works';
import { diskSpace, type Source, type Work, work, workOfParts } from './work';

export interface Demand extends FilledSheet {
  readonly subject: Subject;
  readonly growing: Growing;
  /** The works whose load is known. A work is the demand of one component for one resource. */
  readonly works: readonly Work[];
}

/** Returns the demand by the formulas of `profile`. Ranges are sampled only when they are read. */
export function demandOf(
  subject: Subject,
  profile = subject.profile,
  sampling: Sampling = usualSampling,
): Demand {
  const { plan } = subject;
  const { sheet, assumptions } = fillSheet(subject, profile, sampling);
  const growing = growingOf(plan?.workload ?? {}, sheet);
  const cpuSheet = measuredSheet(subject, profile, sampling) ?? sheet;
  const works = worksOf({ subject, sheet, whole: sheet, growing }, cpuSheet);
  return { subject, sheet, assumptions, growing, works };
}

/** Returns the demand in each of `count` seeded samples of all ranges, including the growth. Only the works differ. */
export function futuresOf(demand: Demand, count: number): Demand[] {
  const { subject, sheet: whole } = demand;
  const { plan } = subject;
  const ofCpu = measuredSheet(subject, subject.profile, usualSampling)?.samples(count);
  const [growth, qpsGrowth] = (['growth', 'qpsGrowth'] as const).map((name) => {
    const rate = plan?.workload[name];
    if (rate === undefined) return [];
    const samples = drawn({ ...rate.value, name, unit: undefined }, { ...usualSampling, samples: count - 1 });
    return [...samples].map((own) => ({ ...rate, value: { ...rate.value, ...exactly(own) } }) as Growth);
  });
  return whole.samples(count).map((sheet, at) => {
    const growing = growingOf({ growth: growth?.[at], qpsGrowth: qpsGrowth?.[at] }, sheet);
    return { ...demand, works: worksOf({ subject, sheet, whole, growing }, ofCpu?.[at] ?? sheet) };
  });
}

/**
 * Returns the physical sheet for a textbook plan with measured CPUs. The textbook has no formulas for measurements,
 * which take priority.
 */
function measuredSheet(subject: Subject, profile: Profile, sampling: Sampling): Sheet | undefined {
  const { plan } = subject;
  const isMeasured = (plan?.observed.tidbCpu ?? plan?.observed.tikvCpu) !== undefined;
  return isMeasured && profile === 'textbook' && subject.profile === profile
    ? fillSheet(subject, 'physical', sampling).sheet
    : undefined;
}

function worksOf(source: Source, cpuSheet: Values): Work[] {
  const { subject } = source;
  return [
    ...(subject.workload.knowsData ? dataWorks(source) : []),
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

function dataWorks(source: Source): Work[] {
  const {
    sheet,
    subject: { stores, replicas, copies, measured },
  } = source;
  // Measurements cover the copies that exist, but the formulas count all copies that the rules ask for.
  const peers = {
    grows: 'data',
    copied: 1,
    limit: 1,
    factor: stores,
    copies: measured.peers === undefined ? replicas : copies,
  } as const;
  return [
    ...work(source, 'tikv', 'disk-space', sheet.value('stored_copies'), {
      perNode: sheet.value('raft_log') ?? exactly(0),
      copies: measured.usedBytes === undefined ? replicas : copies,
      ...diskSpace(source, 'store_disk'),
    }),
    ...work(source, 'tikv', 'regions', sheet.value('peers_per_store'), {
      usual: sheet.value('peers_most')?.mid,
      ...peers,
    }),
  ];
}

/** Returns how fast the stores must write to meet `objectives.restore`. A restore writes every copy. */
function restoreWorks(source: Source): Work[] {
  const { sheet, subject } = source;
  const goalMs = subject.plan?.objectives.restore?.value.mid;
  if (goalMs === undefined) return [];
  const snapshot = sheet.value('snapshot_today');
  const seconds = goalMs / 1000 - (sheet.value('restore_start')?.mid ?? 0);
  const most = sheet.value('restore_speed_most')?.mid ?? 0;
  // No number of stores restores faster than `most`. If even that speed misses the goal today, no store is worth
  // ordering.
  if (snapshot === undefined || snapshot.mid >= most * seconds) return [];
  const rate = lazily((end) => snapshot[end] / seconds);
  const usual = sheet.value('restore_speed')?.mid;
  return work(source, 'tikv', 'restore', rate, { grows: 'data', copied: 1, limit: 1, usual }).map((one) => ({
    ...one,
    amount: (outlook, stores) => Math.min(most, one.amount(outlook, stores)),
  }));
}

function cpuWorks(source: Source): Work[] {
  const {
    sheet,
    subject: { plan, copies, observedOn },
  } = source;
  const mid = (name: string) => sheet.value(name)?.mid ?? 0;
  // The physical formulas include the CPU reserve. The textbook's QPS for a server uses the whole CPU.
  const busy = sheet.value('cpu_limit')?.mid;
  const cpu = (role: SizedRole, measured?: Planned<'share'>) => ({
    factor: busy ?? 1,
    limit: busy ?? busyShare,
    usual: mid(`${role}_node_cores`),
    isUsualAssumed: measured === undefined,
    costOn:
      busy === undefined || measured !== undefined
        ? undefined
        : costByCores(plan, role, mid(`${role}_node_cores`)),
  });
  const tidb = cpu('tidb', plan?.observed.tidbCpu);
  const writes = mid('write_share') * mid('tikv_write_cost');
  const reads = (mid('point_share') + mid('range_share') + mid('read_share')) * mid('tikv_read_cost');
  return [
    ...work(source, 'tidb', 'cpu', sheet.value('tidb_servers_for_load'), {
      ...tidb,
      factor: tidb.factor * tidb.usual,
    }),
    ...work(source, 'tikv', 'cpu', sheet.value('tikv_cores_needed'), {
      copied: writes / (writes + reads || 1),
      copies: (plan?.observed.tikvCpu && observedOn?.copies) ?? copies,
      ...cpu('tikv', plan?.observed.tikvCpu),
    }),
    ...work(source, 'pd', 'cpu', sheet.value('pd_cores_needed'), { ...cpu('pd'), usual: undefined }),
    ...work(source, 'pd', 'timestamps', sheet.value('pd_tso_use'), { limit: 1, usual: 1 }),
  ];
}

/**
 * Returns the factor on a query's cost by a node's cores. The formulas use the median node, and small nodes do less
 * with each core. Each node has its own factor, so new machines do not change the cost on the others. Returns
 * undefined if the plan overrides a cost formula.
 */
function costByCores(plan: Subject['plan'], role: SizedRole, usual: number): Work['costOn'] {
  const replaced = ['cost', 'cores_modelled', 'cores_needed', 'servers_for_load'].map(
    (name) => `${role}_${name}`,
  );
  if (role === 'pd' || plan?.formulas.some(({ name }) => replaced.includes(name))) return undefined;
  const { idleCores } = calibration.coefficients;
  return (cores) => (1 + idleCores / cores) / (1 + idleCores / usual);
}

function trafficWorks(source: Source): Work[] {
  const { sheet } = source;
  const limited = (component: Component, resource: Resource, total: string, ofNode: string) => {
    const usual = sheet.value(ofNode)?.mid;
    return usual === undefined ? [] : work(source, component, resource, sheet.value(total), { usual });
  };
  return [
    ...limited('tidb', 'network', 'tidb_traffic', 'machine_bandwidth'),
    ...limited('tidb', 'connections', 'connections', 'tidb_connection_limit'),
    ...limited('tikv', 'network', 'tikv_traffic', 'machine_bandwidth'),
    ...speedWorks(source, sheet.value('tikv_disk_iops')?.mid, sheet.value('tikv_disk_bandwidth')?.mid),
  ];
}

/** Returns the works that the load would put on disks with this speed. */
export function diskSpeedWorks(demand: Demand, { iops, bandwidth }: DiskSpeed): Work[] {
  return speedWorks({ ...demand, whole: demand.sheet }, iops, bandwidth).reverse();
}

function speedWorks(source: Source, iops: number | undefined, bandwidth: number | undefined): Work[] {
  const onDisks = (resource: Resource, total: string, usual: number | undefined, perRead: number) =>
    usual === undefined
      ? []
      : work(source, 'tikv', resource, source.sheet.value(total), { usual }).map((one) =>
          diskWork(source, one, total, perRead),
        );
  return [
    ...onDisks('iops', 'disk_operations', iops, 1),
    ...onDisks('disk-bandwidth', 'disk_traffic', bandwidth, blockBytes),
  ];
}

const blockBytes = 32 * 1024;

/** A cache of factors by formula and number of stores. All samples of a sheet share the factors of its middle estimate. */
const diskFactorsOf = remembered((_: Sheet) => new Map<string, Map<number, number>>());

/** Makes a disk work depend on the number of stores, because more stores have more block cache and fewer LSM levels each. */
function diskWork({ subject, sheet, whole }: Source, today: Work, formula: string, perRead: number): Work {
  const total = sheet.value(formula)?.mid ?? 1;
  const factors = cached(diskFactorsOf(whole), formula, () => new Map([[subject.stores, 1]]));
  const factorFor = (stores: number) => {
    const middle = whole.value(formula)?.mid ?? 1;
    const blockCacheBytes = (subject.blockCacheBytes * stores) / subject.stores;
    const { given } = storageInputs({ ...subject, stores, blockCacheBytes });
    return (whole.with(given).value(formula)?.mid ?? middle) / middle;
  };
  return {
    ...today,
    amount: (outlook, stores) =>
      today.amount(outlook, stores) * cached(factors, Math.max(1, stores), factorFor),
    copied: Math.max(0, 1 - ((sheet.value('disk_reads')?.mid ?? 0) * perRead) / total),
    copies: subject.replicas,
  };
}

function companionWorks(source: Source): Work[] {
  const { sheet, subject } = source;
  const cpu = (role: CompanionRole, cores: string, factor: number) => {
    const usual = sheet.value(`${role}_node_cores`)?.mid;
    return work(source, role, 'cpu', sheet.value(cores), { factor, usual, isUsualAssumed: true });
  };
  const line = sheet.value('machine_bandwidth')?.mid;
  const network = (role: CompanionRole, traffic: string) =>
    line === undefined ? [] : work(source, role, 'network', sheet.value(traffic), { usual: line });
  return [
    ...(isLoaded(subject, 'tiproxy')
      ? [...cpu('tiproxy', 'tiproxy_cores_busy', 1), ...network('tiproxy', 'tidb_traffic')]
      : []),
    ...(isLoaded(subject, 'ticdc')
      ? [...cpu('ticdc', 'ticdc_cores_needed', busyShare), ...network('ticdc', 'changefeed_traffic')]
      : []),
  ];
}

/**
 * Returns a memory work for every component, because caches use memory under any load. The machine's pool accounts
 * for the caches.
 */
function memoryWorks(source: Source): Work[] {
  const { sheet, subject } = source;
  return [...memoryLoadsByComponent(subject)].map(([component, loads]): Work => {
    const parts = loads.flatMap(({ memory, factor, grows, copies }) => {
      const today = memory === undefined ? undefined : sheet.value(memory);
      const copied = copies === undefined ? 0 : 1;
      return work(source, component, 'memory', today, {
        limit: 1,
        copied,
        copies: copies ?? 1,
        factor,
        grows,
      });
    });
    const idle = { component, amount: () => 0, limit: 1, copied: 0, copies: 1, usual: undefined };
    return workOfParts(parts, subject)[0] ?? { resource: 'memory', ...idle };
  });
}

/** Returns true if the plan or a dump gives any load for the component. */
export function knowsLoad({ works }: Demand, component: Component): boolean {
  return works.some((one) => one.component === component && one.resource !== 'memory');
}

/** Returns the work for a component's disk space, or undefined if the amount of its data is unknown. */
export function diskWorkOf({ works }: Demand, component: Component): Work | undefined {
  return works.find((one) => one.component === component && one.resource === 'disk-space');
}
