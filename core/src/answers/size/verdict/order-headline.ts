/** The headline of an order: how many nodes, by when, and why. */

import { groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import { type Language, type Message, message, render, type Template } from '../../../base/messages/message';
import { punctuation } from '../../../base/messages/punctuation';
import { resourceNames } from '../../../model/results/resource';
import type { Addition } from '../../../model/results/size-result';
import { componentNames } from '../../../model/sizing/components';
import { monthName } from '../dates';
import { lacksRepairRoom, lossOf, type Order } from '../order';

const messages = {
  now: { en: 'Add {nodes} now', 'zh-cn': '现在需增加 {nodes}' },
  later: { en: 'Add {nodes} by {when}', 'zh-cn': '{when}前需增加 {nodes}' },
  second: { en: '{first}, {nodes} by {when}', 'zh-cn': '{first}，{when}前再增加 {nodes}' },
  several: { en: '{first}, {nodes} from {when} on', 'zh-cn': '{first}，{when}起陆续再增加 {nodes}' },
  because: { en: '{order}: {reason}', 'zh-cn': '{order}，{reason}' },
  bare: { en: '{order}', 'zh-cn': '{order}', short: { en: '{start}', 'zh-cn': '{start}' } },
  limited: { en: 'limited by {reasons}', 'zh-cn': '瓶颈：{reasons}' },
  repair: { en: 'no disk space to repair a lost {lost}', 'zh-cn': '否则 {lost} 故障后没有磁盘空间补齐副本' },
  named: { en: '{more} {name}', 'zh-cn': '{more} 个 {name}' },
  total: { en: '{more} {name} ({total} in all)', 'zh-cn': '{more} 个 {name}（共 {total} 个）' },
  more: { en: '{more} more', 'zh-cn': '{more} 个' },
  redundancy: { en: 'redundancy', 'zh-cn': '冗余度' },
  formula: { en: 'the plan’s formula', 'zh-cn': '规划文件中的公式' },
} satisfies Record<string, Template>;

/** Nodes to add in one month. */
export type Step = Omit<Addition, 'sentence'>;

/** Each order as one step, in the month from which the nodes are too few. The earliest first. */
export function wholeSteps(orders: readonly Order[]): Step[] {
  return orders
    .flatMap(({ component, present, count: { mid }, short }) =>
      short === null ? [] : [{ component, month: short.month, date: null, more: mid - present, count: mid }],
    )
    .sort((a, b) => a.month - b.month);
}

/** The fullest wording first. `steps`: those of the orders in `short`, the earliest first. */
export function orderHeadlines(
  short: readonly Order[],
  [first, ...others]: readonly Step[],
  language: Language,
): Message[] {
  if (first === undefined) return [];
  const { comma } = punctuation[language];
  const soonest = [first, ...others.filter(({ month }) => month === first.month)];
  const rest = others.filter(({ month }) => month > first.month);
  const nodes = (steps: readonly Step[], each: Template) =>
    [...groupBy(steps, ({ component }) => component)]
      .map(([component, own]) => {
        const args = {
          name: componentNames[component],
          more: sum(own.map(({ more }) => more)),
          total: own[0].count,
        };
        return render(message(each, args), language);
      })
      .join(comma);
  const start = (each: Template) =>
    message(first.month === 0 ? messages.now : messages.later, {
      nodes: nodes(soonest, each),
      when: monthName(first),
    });
  const [next] = rest;
  const orders =
    next === undefined
      ? [start(messages.total), start(messages.named)]
      : [
          message(rest.every(({ month }) => month === next.month) ? messages.second : messages.several, {
            first: start(messages.named),
            nodes: nodes(rest, short.length === 1 ? messages.more : messages.named),
            when: monthName(next),
          }),
        ];
  const reasons = [...new Set(short.map((order) => reasonOf(order)[language]))].join(comma);
  const limited = message(messages.limited, { reasons });
  const [lost, other] = new Set(short.map(lossOf));
  const isRepair = short.every(lacksRepairRoom) && lost !== undefined && other === undefined;
  const wordings = isRepair ? [message(messages.repair, { lost }), limited] : [limited];
  const full = wordings.flatMap((reason) =>
    orders.map((order) => message(messages.because, { order, reason })),
  );
  return [...full, message(messages.bare, { order: orders.at(-1) ?? '', start: start(messages.named) })];
}

function reasonOf({ because }: Order): Template {
  if (because === null) return messages.formula;
  return because === 'failures' ? messages.redundancy : resourceNames[because];
}
