/** The headline of `simulate`. */

import type { Role } from '../../base/facts/roles';
import { type Arguments, message, type Template } from '../../base/messages/message';
import { joinList } from '../../base/messages/punctuation';
import { isHardLimit, mayBeOverloaded, servingLoad } from '../../model/capacity/serving-load';
import { knowsFill } from '../../model/description/fill';
import { printDuration } from '../../model/results/amounts';
import { domainName } from '../../model/results/names';
import { type AnswerOutcome, type OutcomeStatus, outcomeOf } from '../../model/results/outcome';
import { busyShare } from '../../model/results/overload';
import { percent } from '../../model/results/percent';
import { resourceNames } from '../../model/results/resource';
import type { SimulateResult } from '../../model/results/results';
import { stopsService } from '../../model/results/state';
import { roleOf, scopeName } from '../../model/sizing/components';
import type { Ending } from './ending';
import { recoveryHeadline } from './recovery';
import { writesHeadline } from './writes';

const messages = {
  stands: { en: 'Service does not return by itself', 'zh-cn': '服务无法自行恢复' },
  overloaded: {
    en: 'The nodes that are left cannot carry the load',
    'zh-cn': '剩余节点无法承载负载',
    short: { en: 'The rest cannot carry the load', 'zh-cn': '剩余节点无法承载负载' },
  },
  open: { en: 'An operation does not end', 'zh-cn': '有操作未能完成' },
  unexpected: { en: 'An expectation is not met', 'zh-cn': '有期望未满足' },
  late: {
    en: 'Recovery takes up to {got} (goal {wanted})',
    'zh-cn': '恢复最长需要 {got}（目标 {wanted}）',
    short: { en: 'Recovery takes up to {got}', 'zh-cn': '恢复最长需要 {got}' },
  },
  places: {
    en: 'Cannot tell: the location of {roles} is unknown',
    'zh-cn': '无法判断：{roles} 的位置未知',
    short: { en: 'Cannot tell: locations are unknown', 'zh-cn': '无法判断：部分节点位置未知' },
  },
  cores: {
    en: 'Cannot tell whether the rest carries the load: the cores are unknown',
    'zh-cn': '无法判断剩余节点能否承载负载：CPU 核数未知',
    short: { en: 'Cannot tell: the cores are unknown', 'zh-cn': '无法判断：CPU 核数未知' },
  },
  room: {
    en: 'Cannot tell whether the data fits: its size or the disks are unknown',
    'zh-cn': '无法判断数据能否容纳：数据量或磁盘容量未知',
    short: { en: 'Cannot tell whether the data fits', 'zh-cn': '无法判断数据能否容纳' },
  },
  unnoticed: { en: 'Service is not interrupted', 'zh-cn': '服务不会中断' },
  returns: {
    en: 'Service returns when the failure is over',
    'zh-cn': '故障结束后服务恢复',
    short: { en: 'Service returns after the failure', 'zh-cn': '故障结束后服务恢复' },
  },
  survives: { en: 'Survives the loss of {failure}', 'zh-cn': '可承受 {failure} 故障' },
  busy: {
    en: '{headline}, with {scope} {resource} at {share}',
    'zh-cn': '{headline}，但 {scope} {resource}使用率达 {share}',
  },
  recovers: {
    en: 'Service returns by itself within {time}',
    'zh-cn': '服务可在 {time}内自行恢复',
    short: { en: 'Service returns within {time}', 'zh-cn': '服务可在 {time}内恢复' },
  },
} satisfies Record<string, Template>;

/** Names the worst that is true of the simulation. */
export function simulateOutcome(
  ending: Ending,
  {
    client,
    unavailable,
    load,
    operations,
    expect,
    verdict,
    healsMs,
    unplaced,
    ...written
  }: Omit<SimulateResult, 'outcome'>,
): AnswerOutcome {
  const { language, script } = ending;
  const answer = (status: OutcomeStatus, template: Template, args: Arguments = {}) =>
    outcomeOf(status, language, message(template, args));
  const writes = writesHeadline(ending, written);
  const hasOutage = (unavailable.at(-1)?.share ?? 0) > 0 || stopsService(ending.last.service);
  if (writes?.status === 'failed' && !hasOutage)
    return outcomeOf(writes.status, language, ...writes.headlines);
  if (client.recoveredMs === null || (unavailable.at(-1)?.share ?? 0) > 0)
    return answer('failed', messages.stands);
  if (load.some(({ peak }) => peak > 1)) return answer('failed', messages.overloaded);
  if (operations.some(({ endsMs }) => endsMs === null)) return answer('failed', messages.open);
  if (expect.some(({ ok }) => !ok)) return answer('failed', messages.unexpected);
  const missed = verdict.objectives.find(({ ok }) => !ok);
  if (missed !== undefined)
    return answer('failed', messages.late, { got: missed.got, wanted: missed.wanted });
  if (!verdict.ok) return answer('failed', messages.stands);
  const roles = joinList(unplaced, language);
  const recovered = recoveryHeadline(ending);
  if (recovered !== undefined) return outcomeOf(roles === '' ? 'warning' : 'unknown', language, recovered);
  if (roles !== '') return answer('unknown', messages.places, { roles });
  if (mayBeOverloaded(script.start)) return answer('unknown', messages.cores);
  if (!knowsFill(ending) && operations.some(({ what, bytes }) => what === 'scaleIn' && bytes > 0))
    return answer('unknown', messages.room);
  if (healsMs !== undefined && client.recoveredMs.high > 0 && client.recoveredMs.low >= healsMs)
    return answer('warning', messages.returns);
  const isBusy = load.some(({ peak }) => peak > busyShare);
  if (writes !== undefined && (writes.status !== 'ok' || (ending.failures.length === 0 && !isBusy)))
    return outcomeOf(writes.status, language, ...writes.headlines);
  const headlines = [
    ...lossOf(ending).map((failure) => message(messages.survives, { failure })),
    client.recoveredMs.high === 0
      ? message(messages.unnoticed)
      : message(messages.recovers, { time: printDuration(client.longestMs ?? 0, language) }),
  ];
  const [busy] = load.filter(({ peak }) => peak > busyShare).sort((a, b) => b.peak - a.peak);
  if (busy === undefined) return outcomeOf('ok', language, ...headlines);
  const args = {
    scope: scopeName(busy.scope),
    resource: message(resourceNames[busy.resource]),
    share: percent(busy.peak, language),
  };
  const withLoad = headlines.map((headline) => message(messages.busy, { headline, ...args }));
  return outcomeOf('warning', language, ...withLoad, ...headlines);
}

/** `zone z3`, where one domain goes down and nothing else happens. */
function lossOf({ script, failures: [failure, other] }: Ending): string[] {
  const [domain, second] = failure?.domains ?? [];
  const isOne = script.file === undefined && other === undefined && second === undefined;
  const isLoss = failure?.how.kind === 'crash' || failure?.how.kind === 'power';
  return isOne && isLoss && domain !== undefined ? [domainName(domain.path)] : [];
}

/** The components with nodes of unknown location, whose failure with the rest would change the answer. */
export function undecidedRoles({ stage, script }: Ending): Role[] {
  const roles = new Set<Role>();
  for (const { service, domains, serving } of stage.periods) {
    const perhaps = new Set(domains.flatMap((domain) => domain.perhaps));
    if (service.pd === 'unknown') roles.add('pd');
    if (perhaps.size === 0) continue;
    if (service.tidb === 0) roles.add('tidb');
    if ([...perhaps].some(({ role }) => role === 'tikv')) roles.add('tikv');
    for (const usage of servingLoad(
      script.cluster,
      serving.filter((node) => !perhaps.has(node)),
    ))
      if (isHardLimit(usage) && usage.use > 1) roles.add(roleOf(usage.component));
  }
  return [...roles];
}
