/** The headline of `why`. */

import { type Language, message, type Template } from '../../base/messages/message';
import { areRulesOpen } from '../../model/description/facts';
import { knowsFill } from '../../model/description/fill';
import { type AnswerOutcome, type OutcomeStatus, outcomeOf } from '../../model/results/outcome';
import { percent } from '../../model/results/percent';
import type { WhyResult } from '../../model/results/why-result';
import type { Supposed } from './supposed';

const messages = {
  noPd: { en: 'PD has no majority and schedules nothing', 'zh-cn': 'PD 失去多数派，无法调度' },
  noQuorum: { en: 'PD cannot repair Regions that have no quorum', 'zh-cn': 'PD 无法修复失去多数派的 Region' },
  stuck: {
    en: 'PD cannot place {share} of the Regions as the rules ask',
    'zh-cn': 'PD 无法按规则放置 {share} 的 Region',
  },
  blocked: { en: 'Something blocks PD’s scheduling', 'zh-cn': 'PD 的调度受阻' },
  unknown: {
    en: 'Cannot tell: the location of some nodes is unknown',
    'zh-cn': '无法判断：部分节点的位置未知',
  },
  room: {
    en: 'Cannot tell whether the repair fits: the data or the disks are unknown',
    'zh-cn': '无法判断是否有空间补齐副本：数据量或磁盘容量未知',
  },
  rules: { en: 'Cannot tell: PD’s placement rules are unknown', 'zh-cn': '无法判断：PD 的放置规则未知' },
  free: { en: 'Nothing blocks PD’s scheduling', 'zh-cn': 'PD 的调度未受阻' },
} satisfies Record<string, Template>;

export function whyOutcome(
  { service, whole, failed }: Supposed,
  { verdict, overall, store }: Pick<WhyResult, 'verdict' | 'overall' | 'store'>,
  noQuorum: number,
  language: Language,
): AnswerOutcome {
  const { stuck = 0, count = 1 } = overall?.regions ?? {};
  const answer = (status: OutcomeStatus, template: Template) =>
    outcomeOf(status, language, message(template, { share: percent(stuck / count, language) }));
  if (service.pd === 'lost') return answer('failed', messages.noPd);
  if (!verdict.ok)
    return answer('failed', noQuorum > 0 ? messages.noQuorum : stuck > 0 ? messages.stuck : messages.blocked);
  if (service.pd === 'unknown' || whole.openIsolation.length > 0) return answer('unknown', messages.unknown);
  if (store !== undefined && areRulesOpen(whole, store)) return answer('unknown', messages.rules);
  return failed.size > 0 && !knowsFill({ cluster: whole })
    ? answer('unknown', messages.room)
    : answer('ok', messages.free);
}
