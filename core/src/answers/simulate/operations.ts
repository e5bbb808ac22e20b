/** How long each operation took, what held it up, and why it did not end. */

import { type Message, message, render, type Template } from '../../base/messages/message';
import { printNumber } from '../../base/units/print';
import type { Action } from '../../input/formats/scenario/scenario';
import { printBytes, printDuration } from '../../model/results/amounts';
import type { OperationResult } from '../../model/results/operation-result';
import type { Limit } from '../../simulator/pd/pace';
import type { Progress } from '../../simulator/simulation/operations';
import { listed } from '../survive/messages';
import type { Ending } from './ending';
import { recoveryReasons } from './recovery';

const names: Readonly<Record<Action, Template>> = {
  set: { en: 'Setting {subject}', 'zh-cn': '设置 {subject}' },
  scaleIn: { en: 'The scale-in of {subject}', 'zh-cn': '缩容 {subject}' },
  scaleOut: { en: 'The scale-out with {subject}', 'zh-cn': '按 {subject} 扩容' },
  apply: { en: 'The change to {subject}', 'zh-cn': '变更为 {subject}' },
  evictLeader: { en: 'Evicting the leaders of {subject}', 'zh-cn': '驱逐 {subject} 的 leader' },
  recover: { en: 'The unsafe recovery without {subject}', 'zh-cn': '移除 {subject} 的有损恢复' },
  write: { en: 'The writing to {subject}', 'zh-cn': '写入 {subject}' },
  delete: { en: 'The DELETE from {subject}', 'zh-cn': '删除 {subject} 的行' },
  drop: { en: 'The DROP of {subject}', 'zh-cn': '删除表 {subject}' },
  split: { en: 'The split of {subject}', 'zh-cn': '切分 {subject}' },
  restart: { en: 'The rolling restart of {subject}', 'zh-cn': '滚动重启 {subject}' },
};

const messages = {
  instant: { en: '{name} takes effect immediately.', 'zh-cn': '{name} 立即生效。' },
  takes: { en: '{name} is done after {time}.', 'zh-cn': '{name} 在 {time}后完成。' },
  moves: {
    en: '{name} moves {bytes} and is done after {time}. It is limited by {limit}.',
    'zh-cn': '{name} 迁移 {bytes}，{time}后完成，瓶颈是{limit}。',
  },
  starts: { en: 'It starts after {time}.', 'zh-cn': '该操作在 {time}后开始。' },
  refused: { en: '{name} does not start. {why}', 'zh-cn': '{name} 无法开始。{why}' },
  open: { en: '{name} does not finish. {why}', 'zh-cn': '{name} 未能完成。{why}' },
  timedOut: {
    en: '{stores} still has leaders at the transfer timeout, and restarts with them.',
    'zh-cn': '{stores} 在 leader 迁移超时后仍有 leader，随即被重启。',
  },
  leaders: {
    en: 'leader-schedule-limit ({value} transfers at once)',
    'zh-cn': ' leader-schedule-limit（同时迁移 {value} 个）',
  },
  heartbeats: { en: 'the heartbeats of the stores', 'zh-cn': 'store 的心跳间隔' },
  inTurn: { en: 'one restart after another', 'zh-cn': '逐个重启' },
  restarts: {
    en: 'one restart after another, each after its leaders have left',
    'zh-cn': '逐个重启，且每次须先迁走 leader',
  },
} satisfies Record<string, Template>;

const reasons = {
  ...recoveryReasons,
  'address-buried': {
    en: 'A new store at the address of a recovered one is not simulated. Give it another address.',
    'zh-cn': '不支持模拟复用已被有损恢复移除的 store 的地址。请为新 store 换一个地址。',
  },
  'too-few-stores': {
    en: 'PD refuses it, because fewer TiKV than the {replicas} replicas would be left. Scale out first.',
    'zh-cn': 'PD 会拒绝：剩余 TiKV 将少于副本数 {replicas}。请先扩容。',
  },
  'no-store-for-leaders': {
    en: 'PD refuses it, because leaders are evicted from all other stores.',
    'zh-cn': 'PD 会拒绝：其余 store 均处于 leader 驱逐状态。',
  },
  'already-removed': { en: 'The store has been removed already.', 'zh-cn': '该 store 已被移除。' },
  'unknown-store': { en: 'PD does not know the store.', 'zh-cn': 'PD 中没有该 store。' },
  'no-pd': { en: 'PD has no majority.', 'zh-cn': 'PD 已失去多数派。' },
  'last-pd': { en: 'No PD member would be left.', 'zh-cn': '将没有剩余的 PD 成员。' },
  'address-in-use': {
    en: 'A store with the same address is not Tombstone yet.',
    'zh-cn': '相同地址的 store 尚未变为 Tombstone。',
  },
  halted: {
    en: 'halt-scheduling is on, so PD moves nothing.',
    'zh-cn': 'halt-scheduling 已开启，PD 不做任何调度。',
  },
  down: {
    en: '{node} is down, and the restart cannot go past it.',
    'zh-cn': '{node} 处于故障中，重启无法继续。',
  },
  unreachable: {
    en: '{node} is down. TiUP must reach every machine before it restarts anything.',
    'zh-cn': '{node} 处于故障中。TiUP 必须先连通所有机器才会开始重启。',
  },
  time: {
    en: 'The simulation ends before it does. Raise `until`.',
    'zh-cn': '模拟时长不足：请调大 `until`。',
  },
  leaders: {
    en: 'No follower can take over the leaders, or leader-schedule-limit is 0.',
    'zh-cn': '没有 follower 能接任 leader，或 leader-schedule-limit 为 0。',
  },
  balance: {
    en: 'balance-region is off, or region-schedule-limit is 0.',
    'zh-cn': 'balance-region 未启用，或 region-schedule-limit 为 0。',
  },
  copies: {
    en: 'PD cannot move the last copies off the store.',
    'zh-cn': 'PD 无法迁走该 store 上剩余的副本。',
  },
} satisfies Record<string, Template>;

const operators: Template = {
  en: '{name} ({value} operators at once)',
  'zh-cn': ' {name}（同时执行 {value} 个 operator）',
};
const storeLimit: Template = {
  en: 'the store limit {name} ({stores} × {value} per minute)',
  'zh-cn': ' store limit {name}（每分钟 {stores} × {value} 个）',
};
const limits: Readonly<Record<Limit['name'], Template>> = {
  'add-peer': storeLimit,
  'remove-peer': storeLimit,
  snapshots: {
    en: 'snap-io-max-bytes-per-sec ({stores} × {value}/s)',
    'zh-cn': ' snap-io-max-bytes-per-sec（每秒 {stores} × {value}）',
  },
  'replica-schedule-limit': operators,
  'region-schedule-limit': operators,
};

/** The setting that decides how fast copies move, with its value. */
export function limitMessage({ name, value, stores }: Limit): Message {
  return message(limits[name], {
    name,
    stores,
    value: name === 'snapshots' ? printBytes(value) : printNumber(value),
  });
}

export function operationName({ operation: { what, subject } }: Progress): Message {
  return message(names[what], { subject });
}

export function operationResults(ending: Ending): OperationResult[] {
  const { world } = ending.stage;
  return ending.operations.map((progress) => {
    const { operation, startsMs, endsMs, moves, leaders } = progress;
    const bottleneck = bottleneckOf(ending, progress);
    return {
      what: operation.what,
      subject: operation.subject,
      startsMs: startsMs ?? null,
      endsMs: endsMs === undefined ? null : Math.round(endsMs),
      regions: Math.round(world.regionsOf(moves)),
      bytes: world.bytesOf(moves),
      leaders: Math.round(leaders * world.meanWeight),
      bottleneck: bottleneck === undefined ? null : render(bottleneck, ending.language).trim(),
      blockedBy: endsMs === undefined ? whyOpen(ending, progress) : null,
    };
  });
}

/** Times count from the first event. A changed setting is told only where nothing else happens. */
export function operationMessages(ending: Ending): Message[] {
  const { language, stage, script } = ending;
  const isAllSettings = script.steps.every((step) => step.kind === 'do' && step.what === 'set');
  return ending.operations.flatMap((progress) => {
    const { startsMs, endsMs, moves, limit, timedOut, operation } = progress;
    const name = operationName(progress);
    if (startsMs === undefined || endsMs === undefined) {
      return [
        message(startsMs === undefined ? messages.refused : messages.open, {
          name,
          why: whyOpen(ending, progress),
        }),
      ];
    }
    // The sentences on writes say what came of these.
    if (operation.data !== undefined && operation.what !== 'split') return [];
    if (endsMs === startsMs)
      return operation.what !== 'set' || isAllSettings ? [message(messages.instant, { name })] : [];
    const args = {
      name,
      time: printDuration(endsMs, language),
      bytes: printBytes(stage.world.bytesOf(moves)),
    };
    const late =
      timedOut.length === 0
        ? []
        : [
            message(messages.timedOut, {
              stores: listed(
                timedOut.map(({ id }) => id),
                language,
              ),
            }),
          ];
    return [
      limit === undefined
        ? message(messages.takes, args)
        : message(messages.moves, { ...args, limit: limitMessage(limit) }),
      ...(startsMs > 0 ? [message(messages.starts, { time: printDuration(startsMs, language) })] : []),
      ...late,
    ];
  });
}

/** What decides how long an operation takes; nothing where it takes no time. */
export function bottleneckOf(
  { stage, cluster }: Ending,
  { operation, moves, leaders, limit = stage.pd.pace.limitOf(moves) }: Progress,
): Message | undefined {
  if (limit !== undefined) return limitMessage(limit);
  if (operation.what === 'recover')
    return stage.recoveries.has(operation) ? message(messages.heartbeats) : undefined;
  if (operation.what !== 'evictLeader' && operation.nodes.length > 0)
    return message(leaders === 0 ? messages.inTurn : messages.restarts);
  return leaders === 0
    ? undefined
    : message(messages.leaders, { value: cluster.view.config.schedule.leaderScheduleLimit });
}

function whyOpen(ending: Ending, progress: Progress): string {
  const [obstacle] = ending.stuck.get(progress) ?? [];
  const args = {
    replicas: ending.cluster.view.config.replication.maxReplicas,
    node: progress.waitsFor?.id ?? 'TiKV',
  };
  return obstacle?.sentence ?? render(message(reasons[reasonOf(ending, progress)], args), ending.language);
}

function reasonOf(
  { stage, cluster, isCutShort }: Ending,
  { operation, refusal, waitsFor }: Progress,
): keyof typeof reasons {
  if (refusal !== undefined) return refusal;
  if (waitsFor !== undefined) return 'down';
  if (!stage.pd.hasMajority) return 'no-pd';
  if (cluster.view.config.schedule.haltScheduling) return 'halted';
  if (isCutShort) return 'time';
  if (operation.what === 'evictLeader') return 'leaders';
  return operation.leaves.some((node) => stage.members.has(node)) ? 'copies' : 'balance';
}
