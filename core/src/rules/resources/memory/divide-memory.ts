/** Builds the quick fix that divides the memory of machines and Pods among their processes. */

import { sum } from '../../../base/collections/sum';
import { atLeast } from '../../../base/facts/versions';
import type { Fix } from '../../../base/findings/finding';
import { tr } from '../../../base/messages/message';
import type { Cluster, Instance } from '../../../input/cluster/cluster';
import { configContextOf } from '../../../input/config/maps';
import { horizonOf } from '../../../input/formats/plan/period';
import type { Plan } from '../../../input/formats/plan/plan';
import { memoryBudgetsOf } from '../../../model/budgets/memory/loaded';
import { describeCluster } from '../../../model/description/describe';
import { divideToEqualFill } from '../../../model/mean-shares/level-out';
import { scopeName } from '../../../model/sizing/components';
import { defaultCacheShare, partitionedShare } from '../../../model/sizing/memory/cache-bytes';
import {
  type BudgetedProcess,
  cacheBytesOf,
  idleMemoryBudgets,
  type MemoryBudget,
} from '../../../model/sizing/memory/machines';
import type { RuleContext, Trial } from '../../context';
import { deferredFix } from '../../messages';
import { scalarSetting } from '../../settings';
import { cacheKey, defaultCacheShareOf, limitKeys, usageLimitKey } from './settings';
import type { MemoryShortage } from './shortages';
import { type NewSize, processLimitKey, textOf, writeSizes } from './write-sizes';

const titles = {
  shared: tr('Share the memory out among the processes'),
  alone: tr('Fit the settings to the memory'),
};

/**
 * How much of a machine's memory all processes may use together. The fix tries these fractions in order. The first is
 * the default limit of a single process, and the others are needed for small machines.
 */
const machineShares = [0.8, 0.9, 0.65, 0.5] as const;

/** The default memory limit of a process, as a fraction of the memory that it sees. */
export const defaultLimitShares = { tikv: 0.75, others: 0.8 };

/**
 * The setting that limits TiKV's write buffers, and their fraction of the memory. The fix lowers it only for the engine
 * `partitioned-raft-kv`, whose memory also depends on these buffers.
 */
const [buffersKey, buffersShare] = ['rocksdb.write-buffer-limit', 0.2];

/** The smallest size that the fix writes. A smaller cache or limit would fit the budget, but would not work. */
const minSizeBytes = 256 * 2 ** 20;

/**
 * Returns a fix that lowers caches and limits. Its edits are computed on demand. The fix has edits only if they
 * remove these shortages and make no other budget worse.
 */
export function divideMemoryFix(
  cluster: Cluster,
  { plan, tryEdits }: RuleContext,
  shortages: readonly [MemoryShortage, ...MemoryShortage[]],
): Fix[] {
  if (tryEdits === undefined) return [];
  const isShared = shortages.some(({ budget }) => budget.processes.length > 1);
  const makeEdits = () => writeSizes(cluster, dividedMemory(cluster, plan, tryEdits, shortages));
  return [deferredFix(isShared ? titles.shared : titles.alone, makeEdits)];
}

/** Returns the sizes of the caches and limits that end the shortages in a trial, or none if no sizes do. */
export function dividedMemory(
  cluster: Cluster,
  plan: Plan | undefined,
  tryEdits: Trial,
  shortages: readonly [MemoryShortage, ...MemoryShortage[]],
): NewSize[] {
  const [{ settingAt }] = shortages;
  // `settingAt` is the setting that causes the first shortage. Several machines may share one cache setting. The fix
  // then covers every such machine that lacks memory, even if it is not in `shortages`.
  const usesCacheSetting = (instance: Instance) =>
    settingAt !== undefined && scalarSetting(cluster, instance, cacheKey) === settingAt;
  const budgetsWithSetting = idleMemoryBudgets(cluster, plan).filter(
    ({ excesses, instances }) => excesses.length > 0 && instances.some(usesCacheSetting),
  );
  // A scope is the name of the machine or Pod that a budget is for.
  const scopesToFix = new Set(
    [...shortages.map(({ budget }) => budget), ...budgetsWithSetting].map(({ scope }) => scope),
  );
  const budgetsBefore = memoryBudgetsOf(describeCluster(cluster, plan), horizonOf(plan));
  const statusesBefore = new Map(budgetsBefore.map(({ scope, status }) => [scope, status]));
  // A budget that the fix changes must become `ok`, or at least have no excess if the machine's memory is unknown.
  // Any other budget must become `ok` or keep its status.
  const isAcceptable = ({ scope, status, totalBytes, excesses }: MemoryBudget) =>
    status === 'ok' ||
    (scopesToFix.has(scope)
      ? totalBytes === null && excesses.length === 0
      : status === statusesBefore.get(scope));
  for (const share of machineShares) {
    const sizes = budgetsBefore.flatMap((budget) =>
      scopesToFix.has(budget.scope) ? sizesForMachine(cluster, budget, share) : [],
    );
    const edits = sizes.some(({ bytes }) => bytes < minSizeBytes) ? [] : writeSizes(cluster, sizes);
    const editedCluster = edits.length === 0 ? undefined : tryEdits(edits);
    if (editedCluster !== undefined && memoryBudgetsOf(editedCluster, horizonOf(plan)).every(isAcceptable))
      return sizes;
  }
  return [];
}

/** Returns the values that the fix tries first, each with its role and key. Empty if one is too small to work. */
export function dividedSettings(cluster: Cluster, budget: MemoryBudget): string[] {
  const sizes = sizesForMachine(cluster, budget, machineShares[0]);
  if (sizes.some(({ bytes }) => bytes < minSizeBytes)) return [];
  return [
    ...new Set(sizes.map((size) => `${scopeName(size.instance.role)} \`${size.key}: ${textOf(size)}\``)),
  ];
}

/**
 * Returns the new sizes for one machine. Its processes may use the fraction `share` of its memory. Processes without a
 * limit and those of other clusters (`tenants`) keep their memory. The rest is divided equally among the processes with
 * a limit, but no limit is raised.
 */
function sizesForMachine(
  cluster: Cluster,
  { totalBytes, processes, tenants }: MemoryBudget,
  share: number,
): NewSize[] {
  const limitedProcesses = processes.filter(({ needs }) => needs.limitFormula !== undefined);
  const unlimitedBytes = sum(
    processes.map(({ needs }) => (needs.limitFormula === undefined ? needs.bytes : 0)),
  );
  const bytesToDivide =
    share * (totalBytes ?? Number.POSITIVE_INFINITY) - unlimitedBytes - (tenants?.memoryLimitBytes ?? 0);
  const claims = limitedProcesses.map(({ instance, needs, capBytes }) => {
    const visibleBytes =
      capBytes ?? instance.resources.memoryBytes?.value ?? totalBytes ?? Number.POSITIVE_INFINITY;
    const defaultLimit =
      Math.min(share, defaultLimitShares[instance.role === 'tikv' ? 'tikv' : 'others']) * visibleBytes;
    return {
      count: 1,
      weight: 1,
      held: 0,
      least: 0,
      most: Math.min(needs.limitBytes ?? defaultLimit, defaultLimit),
    };
  });
  // `divideToEqualFill` gives each claim an equal part, up to its `most`.
  const parts = divideToEqualFill(
    claims,
    Math.max(0, Math.min(bytesToDivide, sum(claims.map(({ most }) => most)))),
  );
  return limitedProcesses.flatMap((budgeted, index) => sizesForProcess(cluster, budgeted, parts[index] ?? 0));
}

/** Returns the settings that keep a process within `bytes`. A setting that is already low enough is omitted. */
function sizesForProcess(cluster: Cluster, budgeted: BudgetedProcess, bytes: number): NewSize[] {
  const { instance, needs } = budgeted;
  const loweredSize = (
    key: string,
    newBytes: number,
    currentBytes = needs.limitBytes ?? Number.POSITIVE_INFINITY,
  ) => (newBytes < currentBytes - 1 ? [{ instance, key, bytes: newBytes }] : []);
  if (instance.role === 'tikv') {
    const cacheShare = defaultCacheShareOf(cluster, instance);
    const isPartitioned = cacheShare === partitionedShare;
    // This is the memory with which TiKV's default limit would be `bytes`.
    const impliedMemory = bytes / defaultLimitShares.tikv;
    const cache = Math.min(
      defaultCacheShare() * impliedMemory,
      cacheShare * (instance.resources.memoryBytes?.value ?? impliedMemory),
    );
    return [
      ...loweredSize(cacheKey, cache, cacheBytesOf(budgeted) || Number.POSITIVE_INFINITY),
      ...(scalarSetting(cluster, instance, usageLimitKey) ? loweredSize(usageLimitKey, bytes) : []),
      ...(isPartitioned
        ? loweredSize(buffersKey, buffersShare * impliedMemory, needs.sheet.value('tikv_memtables')?.mid)
        : []),
    ];
  }
  // Since v6.5, TiDB's own limit is set by SQL, so the fix cannot write it. It defaults to a fraction of the memory
  // that the process sees, so limit that memory instead.
  if (instance.role === 'tidb' && atLeast(configContextOf(cluster, 'tidb').version, 'v6.5.0'))
    return loweredSize(processLimitKey, bytes).map((size) => ({
      ...size,
      bytes: bytes / defaultLimitShares.others,
    }));
  const key = limitKeys[instance.role];
  return key === undefined ? [] : loweredSize(key, bytes);
}
