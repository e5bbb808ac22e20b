/** What an unsafe recovery did, and what it cost. */

import { type Message, message, type Template } from '../../base/messages/message';
import { onlineRecoverySince, type RecoveryStage } from '../../engines/raft/tikv/unsafe-recovery';
import { percent } from '../../model/results/percent';
import type { RecoveryRefusal } from '../../simulator/simulation/recovery';
import type { Step } from '../../simulator/simulation/script/script';
import type { Ending } from './ending';
import { drAutoSyncOf } from './replication';

export const recoveryReasons: Readonly<Record<Exclude<RecoveryRefusal, 'no-pd'>, Template>> = {
  'store-up': {
    en: 'PD refuses the whole request, because {node} is up and connected. Name only stores that have been silent for more than 20 s.',
    'zh-cn': '{node} 仍在线，PD 会拒绝整个请求。只能指定失联超过 20 秒的 store。',
  },
  'recovery-running': {
    en: 'Another recovery is still running. Name all lost stores in one recovery.',
    'zh-cn': '另一次恢复仍在进行。请在一次恢复中列出全部已损坏的 store。',
  },
  'recovery-timeout': {
    en: 'PD waits in vain for the report of {node}, and gives up after 5 min. The named stores stay Tombstone. Name all lost stores.',
    'zh-cn':
      'PD 等不到 {node} 的上报，5 分钟后放弃。已指定的 store 仍为 Tombstone。请列出全部已损坏的 store。',
  },
  'no-recovery': {
    en: `Before ${onlineRecoverySince}, Regions are recovered offline with tikv-ctl, which is not simulated.`,
    'zh-cn': `${onlineRecoverySince} 之前须用 tikv-ctl 离线恢复 Region，不在模拟范围内。`,
  },
};

const stages: Readonly<Partial<Record<RecoveryStage, Template>>> = {
  'collect reports': {
    en: 'makes the named stores Tombstone, and collects reports from the others',
    'zh-cn': '将指定的 store 置为 Tombstone，并收集其余 store 的上报',
  },
  'tombstone TiFlash learners': {
    en: 'drops the copies in TiFlash of Regions that TiKV has lost',
    'zh-cn': '删除 TiKV 中已丢失的 Region 在 TiFlash 上的副本',
  },
  'force leaders': {
    en: 'forces a leader on each Region without a quorum',
    'zh-cn': '为失去多数派的 Region 强制指定 leader',
  },
  'demote failed voters': { en: 'demotes the lost voters', 'zh-cn': '将已丢失的 voter 降级' },
  'create empty Regions': {
    en: 'creates empty Regions where no copy is left',
    'zh-cn': '为没有任何副本的范围创建空 Region',
  },
  'exit force leaders': {
    en: 'lets the recovered Regions elect their leaders',
    'zh-cn': '让已恢复的 Region 正常选举 leader',
  },
  finished: {
    en: 'forgets all Regions, and learns them again from their heartbeats',
    'zh-cn': '清空 Region 缓存，再通过心跳重新获取',
  },
  failed: { en: 'gives the unsafe recovery up', 'zh-cn': '放弃有损恢复' },
};

const messages = {
  known: { en: 'knows all recovered Regions again', 'zh-cn': '已收到全部已恢复 Region 的心跳' },
  forced: {
    en: 'In {share} of the Regions, confirmed writes that only the lost stores had may be lost, and transactions may be incomplete.',
    'zh-cn': '在 {share} 的 Region 中，仅存在于已损坏 store 上的已确认写入可能丢失，事务也可能不完整。',
  },
  inSync: {
    en: 'Confirmed writes may be lost unless the file DR_STATE of a surviving PD says sync.',
    'zh-cn': '除非存活 PD 的 DR_STATE 文件显示 sync，否则已确认的写入可能丢失。',
  },
  emptied: {
    en: '{share} of the Regions come back empty: their data is lost, so restore their tables from a backup.',
    'zh-cn': '{share} 的 Region 被重建为空，其数据已丢失：请从备份恢复相关表。',
  },
  check: {
    en: 'Run ADMIN CHECK TABLE on the affected tables, and compare the last writes with your application’s records.',
    'zh-cn': '请对受影响的表执行 ADMIN CHECK TABLE，并对照应用的记录核对最近的写入。',
  },
  needless: {
    en: 'No Region needed the recovery, and PD never accepts these stores again. A scale-in removes stores without the risk of lost writes.',
    'zh-cn': '没有 Region 需要恢复，而 PD 不会再接纳这些 store。用缩容下线 store 没有丢失写入的风险。',
  },
  emptiedHeadline: {
    en: 'After the recovery, {share} of the Regions are empty: restore a backup',
    'zh-cn': '有损恢复后 {share} 的 Region 为空：请从备份恢复',
    short: { en: '{share} of the Regions come back empty', 'zh-cn': '{share} 的 Region 被重建为空' },
  },
  forcedHeadline: {
    en: 'After the recovery, confirmed writes may be lost: check the tables',
    'zh-cn': '有损恢复后，已确认的写入可能丢失：请检查相关表',
    short: { en: 'Confirmed writes may be lost', 'zh-cn': '已确认的写入可能丢失' },
  },
  inSyncHeadline: {
    en: 'The DR site takes over; writes may be lost unless DR_STATE says sync',
    'zh-cn': '灾备站点接管；除非 DR_STATE 为 sync，否则写入可能丢失',
    short: { en: 'The DR site takes over: check DR_STATE', 'zh-cn': '灾备站点接管：请检查 DR_STATE' },
  },
  needlessHeadline: { en: 'No Region needed the unsafe recovery', 'zh-cn': '没有 Region 需要有损恢复' },
} satisfies Record<string, Template>;

/** Of all recoveries that have finished; undefined where none has. Shares of the Regions, 0..1. */
export function recoveredOf({
  stage,
  operations,
}: Ending): { readonly forced: number; readonly emptied: number } | undefined {
  const done = operations.flatMap(({ operation, endsMs }) =>
    endsMs === undefined ? [] : (stage.recoveries.get(operation) ?? []),
  );
  const sum = (key: 'forced' | 'emptied') =>
    Math.min(
      1,
      done.reduce((all, one) => all + one[key], 0),
    );
  return done.length === 0 ? undefined : { forced: sum('forced'), emptied: sum('emptied') };
}

function wasInSync(ending: Ending): boolean {
  return drAutoSyncOf(ending)?.primaryLost?.mayLoseWrites === false;
}

export function recoveryMessages(ending: Ending): Message[] {
  const recovered = recoveredOf(ending);
  if (recovered === undefined) return [];
  const { forced, emptied } = recovered;
  if (forced + emptied === 0) return [message(messages.needless)];
  const about = (template: Template, share: number) =>
    share === 0 ? [] : [message(template, { share: percent(share, ending.language) })];
  return [
    ...about(wasInSync(ending) ? messages.inSync : messages.forced, forced),
    ...about(messages.emptied, emptied),
    message(messages.check),
  ];
}

/** A simulation with a finished recovery is never simply fine. */
export function recoveryHeadline(ending: Ending): Message | undefined {
  const recovered = recoveredOf(ending);
  if (recovered === undefined) return undefined;
  if (recovered.emptied > 0)
    return message(messages.emptiedHeadline, { share: percent(recovered.emptied, ending.language) });
  if (recovered.forced === 0) return message(messages.needlessHeadline);
  return message(wasInSync(ending) ? messages.inSyncHeadline : messages.forcedHeadline);
}

/** For the timeline; the subject is PD. */
export function recoveryEvents({
  stage,
}: Ending): { readonly tMs: number; readonly what: Template; readonly step: Step }[] {
  const { regionHeartbeatMs } = stage.script.cluster.raftstore;
  return [...stage.recoveries].flatMap(([step, recovery]) =>
    recovery.stages.flatMap(({ tMs, stage: name }) => {
      const what = stages[name];
      const known = name === 'finished' ? [{ tMs: tMs + regionHeartbeatMs, what: messages.known, step }] : [];
      return what === undefined ? [] : [{ tMs, what, step }, ...known];
    }),
  );
}
