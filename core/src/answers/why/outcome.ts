/** The conditions of `why`'s verdict. */

import { type Language, message, type Template } from '../../base/messages/message';
import { areRulesOpen } from '../../model/description/facts';
import { knowsFill } from '../../model/description/fill';
import type { AnswerOutcome } from '../../model/results/outcome';
import { percent } from '../../model/results/percent';
import { type Trouble, trouble, verdictOf } from '../../model/results/verdict';
import type { WhyResult } from '../../model/results/why-result';
import {
  locationAssumption,
  pdAssumptions,
  quorumAssumptions,
  roomAssumptions,
} from '../conditions/assumptions';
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
  refused: {
    en: 'PD would refuse some rules, and goes on without them',
    'zh-cn': 'PD 会拒绝部分规则，仍按其余规则调度',
  },
  free: { en: 'Nothing blocks PD’s scheduling', 'zh-cn': 'PD 的调度未受阻' },
  repairs: { en: 'Nothing blocks the repair', 'zh-cn': '副本修复未受阻' },
} satisfies Record<string, Template>;

export function whyOutcome(
  { service, whole, failed }: Supposed,
  { verdict, overall, store }: Pick<WhyResult, 'verdict' | 'overall' | 'store'>,
  noQuorum: number,
  language: Language,
): AnswerOutcome {
  const { stuck = 0, count = 1 } = overall?.regions ?? {};
  const share = percent(stuck / count, language);
  const when = (isTrue: boolean, status: Trouble['status'], template: Template) =>
    isTrue ? trouble(status, message(template, { share })) : undefined;
  const blocked = noQuorum > 0 ? messages.noQuorum : stuck > 0 ? messages.stuck : messages.blocked;
  const isOpen = service.pd === 'unknown' || whole.openIsolation.length > 0;
  const location = isOpen ? [locationAssumption(whole)] : [];
  const checks = [
    {
      what: 'pd',
      trouble:
        when(service.pd === 'lost', 'failed', messages.noPd) ??
        when(service.pd === 'unknown', 'unknown', messages.unknown),
      rests: [...location, ...pdAssumptions(whole)],
    },
    {
      what: 'scheduling',
      trouble:
        when(!verdict.ok, 'failed', blocked) ??
        when(whole.openIsolation.length > 0, 'unknown', messages.unknown) ??
        when(store !== undefined && areRulesOpen(whole, store), 'unknown', messages.rules) ??
        when(whole.refusedRules.length > 0, 'warning', messages.refused),
      rests: [...location, ...quorumAssumptions(whole)],
    },
    {
      what: 'repair',
      trouble: when(failed.size > 0 && !knowsFill({ cluster: whole }), 'unknown', messages.room),
      rests: roomAssumptions(whole),
    },
  ];
  // After a failure only the lost copies are judged. Others may wait as they did before.
  const isRepair = failed.size > 0 && overall !== undefined;
  return verdictOf(checks, [message(isRepair ? messages.repairs : messages.free)], language);
}
