/** Builds the quick fix that divides the memory of machines and Pods among their processes. */

import { usualHorizon } from '../../../answers/size/count-nodes';
import { sum } from '../../../base/collections/sum';
import { atLeast } from '../../../base/facts/versions';
import type { Edit, Fix } from '../../../base/findings/finding';
import { tr } from '../../../base/messages/message';
import type { Cluster, Instance } from '../../../input/cluster/cluster';
import { configContextOf } from '../../../input/config/maps';
import { memoryBudgetsOf } from '../../../model/budgets/memory/loaded';
import { levelOut } from '../../../model/capacity/level-out';
import { describeCluster } from '../../../model/description/describe';
import { defaultCacheShare, partitionedShare } from '../../../model/sizing/memory/cache-bytes';
import {
  type BudgetedProcess,
  cacheBytesOf,
  idleMemoryBudgets,
  type MemoryBudget,
} from '../../../model/sizing/memory/machines';
import type { RuleContext } from '../../context';
import { deferredFix } from '../../messages';
import { scalarSetting } from '../../settings';
import { cacheKey, limitKeys, usageLimitKey, usualCacheShare } from './settings';
import type { MemoryShortage } from './shortages';
import { type NewSize, processLimit, writeSizes } from './write-sizes';

const titles = {
  shared: tr('Share the memory out among the processes'),
  alone: tr('Fit the settings to the memory'),
};

/**
 * The fractions of a machine to try for all its processes. The first is one process's default; small machines need
 * others.
 */
const machineShares = [0.8, 0.9, 0.65, 0.5];

/** The default memory limit of a process, as a fraction of the memory that it sees. */
const usualShares = { tikv: 0.75, others: 0.8 };

/** With `partitioned-raft-kv`, TiKV's limit also depends on its write buffers, which take this fraction of its memory. */
const [buffersKey, buffersShare] = ['rocksdb.write-buffer-limit', 0.2];

/** The smallest size that the fix writes. A smaller cache or limit would fit the budget, but would not work. */
const leastBytes = 256 * 2 ** 20;

/** Returns a fix that lowers caches and limits. It has no edits unless they mend these budgets and worsen no other. */
export function divideMemoryFix(
  cluster: Cluster,
  { plan, tryEdits }: RuleContext,
  shortages: readonly [MemoryShortage, ...MemoryShortage[]],
): Fix[] {
  if (tryEdits === undefined) return [];
  const isShared = shortages.some(({ budget }) => budget.processes.length > 1);
  const makeEdits = (): readonly Edit[] => {
    const [{ typed }] = shortages;
    // A shared setting must fit all machines that use it, including those that another finding reports.
    const readsLine = (instance: Instance) =>
      typed !== undefined && scalarSetting(cluster, instance, cacheKey) === typed;
    const sharing = idleMemoryBudgets(cluster, plan).filter(
      ({ excesses, instances }) => excesses.length > 0 && instances.some(readsLine),
    );
    const scopes = new Set([...shortages.map(({ budget }) => budget), ...sharing].map(({ scope }) => scope));
    const before = memoryBudgetsOf(describeCluster(cluster, plan), usualHorizon);
    const statuses = new Map(before.map(({ scope, status }) => [scope, status]));
    // If a machine's memory is unknown, only the limits of its processes can be judged.
    const holds = ({ scope, status, totalBytes, excesses }: MemoryBudget) =>
      status === 'ok' ||
      (scopes.has(scope) ? totalBytes === null && excesses.length === 0 : status === statuses.get(scope));
    for (const share of machineShares) {
      const sizes = before.flatMap((budget) =>
        scopes.has(budget.scope) ? sizesOn(cluster, budget, share) : [],
      );
      const edits = sizes.some(({ bytes }) => bytes < leastBytes) ? [] : writeSizes(cluster, sizes);
      const after = edits.length === 0 ? undefined : tryEdits(edits);
      if (after !== undefined && memoryBudgetsOf(after, usualHorizon).every(holds)) return edits;
    }
    return [];
  };
  return [deferredFix(isShared ? titles.shared : titles.alone, makeEdits)];
}

/** Divides the memory left by unlimited processes equally among the limited ones. No process's limit is raised. */
function sizesOn(
  cluster: Cluster,
  { totalBytes, processes, tenants }: MemoryBudget,
  share: number,
): NewSize[] {
  const limited = processes.filter(({ needs }) => needs.limitFormula !== undefined);
  const others = sum(processes.map(({ needs }) => (needs.limitFormula === undefined ? needs.bytes : 0)));
  const room = share * (totalBytes ?? Number.POSITIVE_INFINITY) - others - (tenants?.memoryLimitBytes ?? 0);
  const takers = limited.map(({ instance, needs }) => {
    const seen = instance.resources.memoryBytes?.value ?? totalBytes ?? Number.POSITIVE_INFINITY;
    const usual = Math.min(share, usualShares[instance.role === 'tikv' ? 'tikv' : 'others']) * seen;
    return { count: 1, weight: 1, held: 0, least: 0, most: Math.min(needs.limitBytes ?? usual, usual) };
  });
  const parts = levelOut(takers, Math.max(0, Math.min(room, sum(takers.map(({ most }) => most)))));
  return limited.flatMap((taker, at) => sizesOf(cluster, taker, parts[at] ?? 0));
}

/** Returns the settings that keep a process within `bytes`. */
function sizesOf(cluster: Cluster, taker: BudgetedProcess, bytes: number): NewSize[] {
  const { instance, needs } = taker;
  const lower = (key: string, to: number, from = needs.limitBytes ?? Number.POSITIVE_INFINITY) =>
    to < from - 1 ? [{ instance, key, bytes: to }] : [];
  if (instance.role === 'tikv') {
    const cacheShare = usualCacheShare(cluster, instance);
    const isPartitioned = cacheShare === partitionedShare;
    const memory = bytes / usualShares.tikv;
    const cache = Math.min(
      defaultCacheShare() * memory,
      cacheShare * (instance.resources.memoryBytes?.value ?? memory),
    );
    return [
      ...lower(cacheKey, cache, cacheBytesOf(taker) || Number.POSITIVE_INFINITY),
      ...(scalarSetting(cluster, instance, usageLimitKey) ? lower(usageLimitKey, bytes) : []),
      ...(isPartitioned
        ? lower(buffersKey, buffersShare * memory, needs.sheet.value('tikv_memtables')?.mid)
        : []),
    ];
  }
  // Since v6.5, TiDB's own limit is set by SQL. A file can only limit the memory that the process sees.
  if (instance.role === 'tidb' && atLeast(configContextOf(cluster, 'tidb').version, 'v6.5.0'))
    return lower(processLimit, bytes).map((size) => ({ ...size, bytes: bytes / usualShares.others }));
  const key = limitKeys[instance.role];
  return key === undefined ? [] : lower(key, bytes);
}
