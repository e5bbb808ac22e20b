/** Gives a finding on memory its advice and its quick fix. Both have the values of `divisionsOf`. */

import { isBlindToCap, memoryAdviceFor } from '../../../answers/size/memory/advice';
import type { Fix } from '../../../base/findings/finding';
import { type Message, tr } from '../../../base/messages/message';
import type { Cluster } from '../../../input/cluster/cluster';
import { configContextOf } from '../../../input/config/maps';
import { divisionsOf } from '../../../model/budgets/memory/divided';
import { describeCluster } from '../../../model/description/describe';
import { idleMemoryBudgets } from '../../../model/sizing/memory/machines';
import { cacheKey, processLimitKey } from '../../../model/sizing/memory/size-keys';
import type { RuleContext } from '../../context';
import { deferredFix } from '../../messages';
import { scalarSetting } from '../../settings';
import type { MemoryShortage } from './shortages';
import { writeSizes } from './write-sizes';

const titles = {
  shared: tr('Share the memory out among the processes'),
  withSql: tr('Share the memory out among the processes (set tidb_server_memory_limit yourself)'),
  alone: tr('Fit the settings to the memory'),
};

/** Returns the advice for the first of these shortages, and a fix for all. The fix has no edits if they would add an error. */
export function memoryCure(
  cluster: Cluster,
  { plan, tryEdits }: RuleContext,
  shortages: readonly [MemoryShortage, ...MemoryShortage[]],
): { readonly advice: Message | string; readonly fixes: Fix[] } {
  const [{ settingAt, budget }] = shortages;
  const described = describeCluster(cluster, plan);
  const advice = memoryAdviceFor(described, budget.scope) ?? '';
  // Other machines may share the underlined value, and lack memory for another reason.
  const sharers = idleMemoryBudgets(cluster, plan).filter(({ instances }) =>
    instances.some((instance) => settingAt && scalarSetting(cluster, instance, cacheKey) === settingAt),
  );
  const scopes = new Set([...shortages.map((one) => one.budget), ...sharers].map(({ scope }) => scope));
  const divisions = divisionsOf(described);
  if (tryEdits === undefined || !divisions.get(budget.scope)?.sizes.length) return { advice, fixes: [] };
  const sizes = [...scopes].flatMap((scope) => divisions.get(scope)?.sizes ?? []);
  const needsSql =
    isBlindToCap(configContextOf(cluster, 'tidb').version) &&
    sizes.some(({ key }) => key === processLimitKey);
  const isShared = shortages.some((one) => one.budget.processes.length > 1);
  const makeEdits = () => {
    const edits = writeSizes(cluster, sizes);
    return edits.length > 0 && tryEdits(edits) !== undefined ? edits : [];
  };
  return {
    advice,
    fixes: [deferredFix(needsSql ? titles.withSql : isShared ? titles.shared : titles.alone, makeEdits)],
  };
}
