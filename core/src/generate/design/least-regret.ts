/** The design that costs the least over all futures, with the nodes that it may lack. */

import { usualHorizon } from '../../answers/size/count-nodes';
import { sum } from '../../base/collections/sum';
import type { Template } from '../../base/messages/message';
import type { Steps } from '../../base/steps';
import { confirm } from './accept';
import type { Found, Search } from './attempt';
import { holdsOf, missingNodes, reserveFor } from './futures';
import type { Wish } from './wish';

/** Our assumption: a missing node counts so many times its cost. A node is then worth buying if one future in five needs it. */
export const missingWeight = 5;

/** The shares of the futures that candidates are made for: around the 80 % that follow from the weight. */
const shares = [0.65, 0.8, 0.95];

export const regretAssumption: Template = {
  en: 'The {count} futures are drawn from the ranges of the plan and of the sizing formulas. For the least regret, a missing node counts {weight} times its cost.',
  'zh-cn':
    '{count} 种未来情形抽样自规划文件和容量公式中的取值范围。计算最小后悔值时，每缺少一个节点按其成本的 {weight} 倍计。',
};

/** Undefined where no design has less regret than the cheapest. It keeps to all objectives, the budget too. */
export function* leastRegret(wish: Wish, cheapest: Found, search: Search): Steps<Found | undefined> {
  const { horizon = usualHorizon } = wish.options;
  const tried = [cheapest];
  for (const share of shares) {
    if (tried.some(({ cluster }) => holdsOf(cluster, horizon) >= share)) continue;
    const reserve = reserveFor(cheapest.cluster, horizon, share);
    const { found } = yield* search({ ...wish, reserve, isTrial: true });
    if (found === undefined) break;
    if (!tried.some(({ files }) => files.every(({ text }, at) => text === found.files[at]?.text)))
      tried.push(found);
  }
  if (tried.length === 1) return undefined;
  const regrets = new Map<Found, number>();
  for (const found of tried) regrets.set(found, yield* regretOf(found, horizon));
  for (const [found] of [...regrets].sort(([, a], [, b]) => a - b)) {
    if (found === cheapest) break;
    const confirmed = yield* confirm(found, wish);
    if (confirmed !== undefined) return confirmed;
  }
  return undefined;
}

/** A month, as the mean over the futures. What hindsight would have paid is the same for all designs, and is not taken off. */
export function* regretOf({ cluster, design }: Found, horizon: number): Steps<number> {
  const missing = yield* missingNodes(cluster, horizon);
  const late = design.nodes.map(({ component, count, costPerMonth }) => {
    // A node that shares another's machine has no cost of its own, but a new one needs a machine.
    const each =
      costPerMonth > 0
        ? costPerMonth / count
        : Math.max(...design.nodes.map((one) => one.costPerMonth / (one.count || 1)));
    return (missing.get(component) ?? 0) * each;
  });
  return design.costPerMonth + missingWeight * sum(late);
}
