/** What stands in PD's way by its schedulers: one that was removed, or one that was left behind. */

import type { Template } from '../../base/messages/message';
import { schedulerOf } from '../../engines/placement/schedulers/catalogue';
import { messages as assumptions } from '../../model/description/messages';
import type { RunningScheduler } from '../../model/description/settings/schedulers';
import type { Obstacle } from '../../model/results/why-result';
import type { Explainer } from './explainer';

const messages = {
  noRegions: {
    en: '{name} does not run: nothing moves Regions to emptier stores, new ones stay empty.',
    'zh-cn': '{name} 未运行：没有调度器会把 Region 移到较空的 store，新增的 store 会一直为空。',
  },
  noLeaders: {
    en: '{name} does not run: nothing spreads the leaders.',
    'zh-cn': '{name} 未运行：没有调度器会均衡 leader。',
  },
  noHot: {
    en: '{name} does not run: nothing spreads hot Regions.',
    'zh-cn': '{name} 未运行：没有调度器会打散热点 Region。',
  },
  paused: {
    en: '{name} is paused: it moves nothing until the pause ends.',
    'zh-cn': '{name} 已暂停：暂停结束前不会产生调度。',
  },
  evicts: {
    en: '{store} has no leaders: {name} takes them away, and keeps others from coming.',
    'zh-cn': '{store} 没有 leader：{name} 会驱逐其 leader，且不再向其调度。',
  },
  grants: {
    en: '{store} keeps its leaders: {name} gathers them there, and no other scheduler takes them away.',
    'zh-cn': '{store} 的 leader 不会减少：{name} 将 leader 集中到该 store，其他调度器不会调走。',
  },
} satisfies Record<string, Template>;

/** Without them nothing is evened out; other defaults of PD come into play with slow stores only. */
const balancers: ReadonlyMap<string, Template> = new Map([
  ['balance-region', messages.noRegions],
  ['balance-leader', messages.noLeaders],
  ['hot-region', messages.noHot],
]);

/** Each is for the stores that it was given, until somebody takes them from it: a restart that broke off leaves them. */
const holders: ReadonlyMap<string, Template> = new Map([
  ['evict-leader', messages.evicts],
  ['grant-leader', messages.grants],
]);

export function schedulerObstacles(explainer: Explainer): readonly Obstacle[] {
  const { stopped, running, paused, withUnknownStores } = explainer.cluster.schedulers;
  return [
    ...stopped.flatMap((type) => offObstacle(explainer, type)),
    ...paused
      .filter((type) => balancers.has(type))
      .map((type) => {
        const name = schedulerOf(type)?.name ?? type;
        return {
          code: 'scheduler-paused',
          scheduler: name,
          sentence: explainer.format(messages.paused, { name }),
        };
      }),
    ...withUnknownStores.map((type) => ({
      code: 'scheduler-stores-unknown',
      scheduler: `${type}-scheduler`,
      sentence: explainer.format(assumptions.schedulerStores, { type }),
    })),
    ...running.flatMap((one) => held(explainer, one)),
  ];
}

function offObstacle(explainer: Explainer, type: string): readonly Obstacle[] {
  const template = balancers.get(type);
  const name = schedulerOf(type)?.name;
  if (template === undefined || name === undefined) return [];
  return [{ code: 'scheduler-off', scheduler: name, sentence: explainer.format(template, { name }) }];
}

function held(explainer: Explainer, { type, storeIds }: RunningScheduler): readonly Obstacle[] {
  const template = holders.get(type);
  const name = schedulerOf(type)?.name;
  if (template === undefined || name === undefined) return [];
  return storeIds
    .filter((id) => explainer.cluster.storeById.get(id)?.hasPdId === true)
    .map((id) => {
      const store = explainer.store(id);
      const sentence = explainer.format(template, { name, store: store.address });
      return { code: 'leaders-held', scheduler: `${name}-${id}`, store, sentence };
    });
}
