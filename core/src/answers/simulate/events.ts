/** What happens when, in the order of time. The name and `what` of an event read as one sentence. */

import { groupBy } from '../../base/collections/maps';
import { type Message, message, render, type Template } from '../../base/messages/message';
import { joinList } from '../../base/messages/punctuation';
import type { FailureMode } from '../../input/formats/scenario/scenario';
import { printDuration } from '../../model/results/amounts';
import type { SimulatedStore, TimeRange } from '../../model/results/results';
import type { SimulatedEvent } from '../../model/results/simulation/event';
import { nodesIn, type Step, silences } from '../../simulator/simulation/script/script';
import { type Ending, namesOf } from './ending';
import { electionsOf, gapMs } from './leaderless';
import { operationName } from './operations';
import { recoveryEvents } from './recovery';
import { repairSoFar } from './repair-result';
import { replicationEvents } from './replication';

type Add = (tMs: number, what: Template | Message, subject: string, step?: Step) => void;

const fails: Readonly<Record<FailureMode['kind'], Template>> = {
  crash: { en: 'fails', 'zh-cn': '发生故障' },
  power: { en: 'loses power', 'zh-cn': '断电' },
  hang: { en: 'hangs', 'zh-cn': '卡住' },
  pause: { en: 'is paused', 'zh-cn': '进程暂停' },
  partition: { en: 'is cut off', 'zh-cn': '网络中断' },
  slowDisk: { en: 'has a slow disk', 'zh-cn': '磁盘变慢' },
  fullDisk: { en: 'has a full disk', 'zh-cn': '磁盘写满' },
  clock: { en: 'has a wrong clock', 'zh-cn': '时钟跳变' },
};

/** The words that English changes where an event is about several parts. */
const plurals: Readonly<Record<string, string>> = {
  fails: 'fail',
  loses: 'lose',
  hangs: 'hang',
  is: 'are',
  has: 'have',
  starts: 'start',
  reports: 'report',
  hands: 'hand',
  accepts: 'accept',
  its: 'their',
};

const messages = {
  slow: { en: 'is marked slow, and PD evicts its leaders', 'zh-cn': '被 PD 判定为慢节点，开始驱逐 leader' },
  fast: { en: 'can take leaders again', 'zh-cn': '可重新承载 leader' },
  handsOver: { en: 'hands its leaders over', 'zh-cn': '让出 leader' },
  hasSpace: {
    en: 'accepts writes again, because PD has moved copies away',
    'zh-cn': '恢复写入，PD 已迁走部分副本',
  },
  timeJumps: {
    en: 'moves its timestamps ahead, so locks and old versions expire early',
    'zh-cn': '的时间戳向前跳变，锁与旧版本提前过期',
  },
  timeStands: {
    en: 'stops the time in its timestamps, so locks and old versions do not expire',
    'zh-cn': '的时间戳物理时间停滞，锁与旧版本不再过期',
  },
  timeRuns: { en: 'has timestamps that follow its clock again', 'zh-cn': '的时间戳恢复随时钟前进' },
  timeout: { en: 'still has leaders at the transfer timeout', 'zh-cn': '的 leader 迁移超时' },
  restarted: { en: 'is up again', 'zh-cn': '重启完成' },
  tombstone: { en: 'is empty and becomes Tombstone', 'zh-cn': '已清空，变为 Tombstone' },
  begins: { en: 'starts', 'zh-cn': '开始' },
  ends: { en: 'is done', 'zh-cn': '完成' },
  refused: { en: 'is refused', 'zh-cn': '被拒绝' },
  half: {
    en: 'are half finished',
    'zh-cn': '已完成一半',
  },
  all: { en: 'are finished', 'zh-cn': '已结束' },
  pd: { en: 'loses its majority', 'zh-cn': '失去多数派' },
  pdMember: { en: 'continues without {members}', 'zh-cn': '失去 {members}，由其余成员继续服务' },
  disconnected: { en: 'is marked Disconnected by PD', 'zh-cn': '被 PD 标记为 Disconnected' },
  stuck: {
    en: 'reports the slow score 100, and PD has the other stores wake its Regions',
    'zh-cn': '上报 slow score 100，PD 通知其他 store 唤醒相关 Region',
  },
  reported: {
    en: 'is reported down by the leaders of its Regions',
    'zh-cn': '的 peer 被其 leader 上报为 down',
  },
  down: { en: 'is marked Down by PD', 'zh-cn': '被 PD 标记为 Down' },
  repair: { en: 'starts to rebuild the missing copies', 'zh-cn': '开始重建缺失的副本' },
  full: {
    en: 'reaches low-space-ratio and gets no more copies',
    'zh-cn': '达到 low-space-ratio，PD 不再向其放置副本',
  },
  repaired: { en: 'have all their copies again', 'zh-cn': '的所有副本均已恢复' },
  repairedRest: {
    en: 'have all their copies again, except those without a quorum',
    'zh-cn': '的所有副本均已恢复，失去多数派的 Region 除外',
  },
  stopped: { en: 'cannot rebuild more copies', 'zh-cn': '无法继续重建' },
  buried: {
    en: 'starts, but PD refuses the Tombstone stores',
    'zh-cn': '启动，但 PD 拒绝已是 Tombstone 的 store',
  },
  heals: { en: 'is back', 'zh-cn': '恢复' },
  served: { en: 'work as before (after {high} at the latest)', 'zh-cn': '恢复正常（最迟 {high}）' },
  elections: { en: 'Leader elections', 'zh-cn': 'leader 选举' },
  applications: { en: 'Applications', 'zh-cn': '应用' },
} satisfies Record<string, Template>;

/** Of many Regions; Chinese has no plural. */
const regionsName: Template = { en: 'Regions', 'zh-cn': 'Region' };

/** `served`: when applications notice nothing any more, if they do. */
export function timeline(
  ending: Ending,
  stores: readonly SimulatedStore[],
  served: TimeRange | null,
): SimulatedEvent[] {
  const { stage, script, language, horizonMs } = ending;
  const events: SimulatedEvent[] = [];
  const add: Add = (tMs, messages, subject, step) => {
    const text = render('template' in messages ? messages : message(messages), language);
    const names = subject === step?.subject ? namesOf(ending, subject) : [subject];
    const what = names.length > 1 ? text.replace(/^\w+|\bits\b/g, (word) => plurals[word] ?? word) : text;
    const name = names.join(' + ');
    const line = step?.line;
    if (tMs <= horizonMs) events.push({ tMs, what, subject, name, ...(line === undefined ? {} : { line }) });
  };
  for (const step of script.steps) if (step.atMs !== 'next') stepEvents(ending, step, step.atMs, add);
  for (const [fromMs, together] of groupBy(electionsOf(ending), (gap) => gap.fromMs)) {
    add(fromMs + gapMs(together, 0.5), messages.half, messages.elections[language]);
    add(fromMs + gapMs(together, 1), messages.all, messages.elections[language]);
  }
  for (const { tMs, what, subject, step } of stage.happenings) add(tMs, messages[what], subject, step);
  for (const { tMs, what, step } of recoveryEvents(ending)) add(tMs, what, 'PD', step);
  for (const { tMs, what } of replicationEvents(ending)) add(tMs, what, 'DR auto-sync');
  for (const progress of ending.operations) {
    const { startsMs, endsMs, operation } = progress;
    if (endsMs !== undefined && endsMs !== startsMs)
      add(endsMs, messages.ends, render(operationName(progress), language), operation);
  }
  const { service } = ending.last;
  // Where no file says whether PD or any TiDB is left, no recovery is promised.
  if (served !== null && served.mid > 0 && service.pd !== 'unknown' && service.tidb > 0) {
    add(
      served.mid,
      message(messages.served, { high: printDuration(served.high, language) }),
      messages.applications[language],
    );
  }
  // Where labels that nobody knows decide, no event is promised.
  if (ending.cluster.openIsolation.length === 0) repairEvents(ending, stores, add);
  return events.sort((a, b) => a.tMs - b.tMs);
}

function stepEvents({ operations, stage, language }: Ending, step: Step, tMs: number, add: Add): void {
  if (step.kind === 'heal') {
    const isBuried = step.nodes.some(
      (node) =>
        stage.faults.buried.has(node) && !stage.faults.all.some(({ endedMs }) => endedMs.get(node) === tMs),
    );
    add(tMs, isBuried ? messages.buried : messages.heals, step.subject, step);
  }
  const progress = operations.find(({ operation }) => operation === step);
  if (progress !== undefined) {
    const what =
      progress.startsMs === undefined
        ? messages.refused
        : progress.endsMs === tMs
          ? messages.ends
          : messages.begins;
    add(tMs, what, render(operationName(progress), language), step);
  }
  if (step.kind !== 'fail') return;
  add(tMs, fails[step.how.kind], step.subject, step);
  const members = nodesIn(step.domains).flatMap(({ role, name }) => (role === 'pd' ? [name] : []));
  if (!silences(step) || members.length === 0) return;
  if (stage.periods.some((period) => period.tMs === tMs && period.service.pd === 'lost'))
    add(tMs, messages.pd, 'PD', step);
  else add(tMs, message(messages.pdMember, { members: joinList(members, language) }), 'PD', step);
}

function repairEvents(ending: Ending, stores: readonly SimulatedStore[], add: Add): void {
  const { startsMs, endsMs } = repairSoFar(ending);
  if (startsMs !== undefined) add(startsMs, messages.repair, 'PD');
  for (const { address, fullAtMs } of stores) if (fullAtMs !== null) add(fullAtMs, messages.full, address);
  if (endsMs === undefined) return;
  if (ending.stage.ledger.lacking().length > 0) add(endsMs, messages.stopped, 'PD');
  else
    add(
      endsMs,
      ending.last.noQuorum === 0 ? messages.repaired : messages.repairedRest,
      regionsName[ending.language],
    );
}
