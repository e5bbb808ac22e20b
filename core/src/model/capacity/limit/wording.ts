/** The deciding limit in words. */

import {
  formatIn,
  type Language,
  type Message,
  message,
  type Template,
} from '../../../base/messages/message';
import { printShare } from '../../../base/units/print';
import { levelName } from '../../results/names';
import { type DecidingLimit, resourceNames } from '../../results/resource';
import { componentNames, scopeName } from '../../sizing/components';
import type { Deciding } from './deciding';

const titles = {
  disk: { en: 'Fullest {name} disk', 'zh-cn': '{name} 最高磁盘使用率' },
  other: { en: 'Use of {resource} on the busiest {name}', 'zh-cn': '最繁忙 {name} 的使用率（{resource}）' },
  regions: { en: 'Regions per {name} store', 'zh-cn': '每个 {name} store 的 Region 数' },
  afterLoss: { en: '{title} after one {level} is lost', 'zh-cn': '任一 {level} 故障后，{title}' },
  afterMachine: { en: '{title} after one machine is lost', 'zh-cn': '任一机器故障后，{title}' },
  afterFailure: { en: '{title} after a failure', 'zh-cn': '故障后，{title}' },
} satisfies Record<string, Template>;

const sentences = {
  now: {
    en: '{title}: {use} today, over the limit of {limit}.',
    'zh-cn': '{title}：当前为 {use}，已超过 {limit} 的上限。',
  },
  later: {
    en: '{title}: {use} today, over {limit} from {month}.',
    'zh-cn': '{title}：当前为 {use}，{month}起超过 {limit}。',
  },
  never: {
    en: '{title}: {use} today, with a limit of {limit}.',
    'zh-cn': '{title}：当前为 {use}，上限 {limit}。',
  },
} satisfies Record<string, Template>;

const counted: Template = { en: 'month {month}', 'zh-cn': '第 {month} 个月' };

/** The limit as a result has it. `use` is today's share, and `when` the limit's month in the calendar. */
export function toDecidingLimit(
  { usage: { component, resource, failure, limit }, month }: Deciding,
  use: number,
  language: Language,
  when?: { readonly date: string | null; readonly name: Message },
): DecidingLimit {
  const format = formatIn(language);
  const what = format(
    titles[resource === 'disk-space' ? 'disk' : resource === 'regions' ? 'regions' : 'other'],
    {
      name: componentNames[component],
      resource: message(resourceNames[resource]),
    },
  );
  const level = /([^/=]+)=[^=]*$/.exec(failure ?? '')?.[1];
  const after =
    level === undefined ? titles.afterFailure : level === 'machine' ? titles.afterMachine : titles.afterLoss;
  const title =
    failure === undefined
      ? what
      : format(after, {
          title: what,
          level: scopeName(levelName(level ?? '')),
        });
  const sentence = format(month === null ? sentences.never : month === 0 ? sentences.now : sentences.later, {
    title,
    use: printShare(use),
    limit: printShare(limit),
    month: when?.name ?? message(counted, { month: month ?? 0 }),
  });
  return {
    component,
    resource,
    failure: failure ?? null,
    limit,
    month,
    date: when?.date ?? null,
    title,
    sentence,
  };
}
