/** The headline of `change`. */

import { type Message, message, type Template } from '../../base/messages/message';
import { isTiKV } from '../../input/cluster/cluster';
import { knowsFill } from '../../model/description/fill';
import { type AnswerOutcome, outcomeOf } from '../../model/results/outcome';
import type { Runbook } from './runbook';

const messages = {
  nothing: { en: 'Nothing to do', 'zh-cn': '无需变更' },
  risks: { en: '{verdict}; read the risks first', 'zh-cn': '{verdict}；请先阅读风险' },
  room: {
    en: '{verdict}, if the data fits: the disk usage is unknown',
    'zh-cn': '{verdict}（前提是数据放得下：磁盘使用率未知）',
  },
} satisfies Record<string, Template>;

/** `verdict`: the steps and their time, or that the change is refused. */
export function changeOutcome(
  { refusals, steps, risks, difference, sides, language }: Runbook,
  verdict: Message,
): AnswerOutcome {
  if (refusals.length > 0) return outcomeOf('failed', language, verdict);
  const shrinks = difference.removed.filter(isTiKV).length > difference.added.filter(isTiKV).length;
  if (shrinks && !knowsFill({ cluster: sides.today.description }))
    return outcomeOf('unknown', language, message(messages.room, { verdict }));
  const headline = steps.length === 0 ? message(messages.nothing) : verdict;
  return risks.length > 0
    ? outcomeOf('warning', language, message(messages.risks, { verdict: headline }))
    : outcomeOf('ok', language, headline);
}
