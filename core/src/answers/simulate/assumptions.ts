/** What a play assumes beyond the description of its cluster. */

import { assumedFill } from '../../base/facts/assumed-fill';
import { type Message, message, render } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import { loadAssumptions } from '../../model/capacity/load-assumptions';
import { surplusAssumption } from '../../model/description/describe';
import { printDuration } from '../../model/results/amounts';
import { healthyWriteMs } from '../../simulator/simulation/hindrance';
import { restartMs } from '../../simulator/simulation/operations';
import type { Ending } from './ending';
import { writeAssumptions } from './write-assumptions';

const messages = {
  openRules: {
    en: 'TiFlash replicas whose rules were not given stay where they are. Their repair and their moves are not simulated.',
    'zh-cn': '未提供规则的 TiFlash 副本保持原位，不模拟其修复与迁移。',
  },
  fill: {
    en: 'Disks are assumed to be {fill} full.',
    'zh-cn': '假设磁盘使用率为 {fill}。',
  },
  expected: {
    en: 'No dump of Regions was given: they are assumed to be where PD’s rules and balancing put them.',
    'zh-cn': '未提供 Region 转储：假设 Region 的分布为 PD 按规则放置并均衡后的结果。',
  },
  equalShares: {
    en: 'It is not known how much data is under each policy or rule: each is assumed to have an equal \
part. The plan can give the sizes of all tables.',
    'zh-cn': '各策略或规则下的数据量未知：假设各占相同比例。在规划文件中给出所有表的大小即可得知。',
  },
  weight: {
    en: '{played} of the {all} Regions are simulated. Each stands for those that are like it.',
    'zh-cn': '共 {all} 个 Region，模拟其中 {played} 个，每个代表与其相同的若干个。',
  },
  idle: {
    en: 'Half of the Regions are assumed to be idle at that moment.',
    'zh-cn': '假设故障时半数 Region 处于空闲状态。',
  },
  shifted: {
    en: 'Times count from the first event, which the scenario has at {time}.',
    'zh-cn': '时间均从第一个事件（场景中的 {time}）算起。',
  },
  power: {
    en: 'A power cut loses only what was not synced. TiKV syncs its Raft log before it answers, so no confirmed write is lost if the disks honour fsync.',
    'zh-cn':
      '断电只丢失未落盘的内容。TiKV 在应答前同步 Raft 日志，因此只要磁盘遵守 fsync，已确认的写入不会丢失。',
  },
  clock: {
    en: 'If a PD member has the wrong clock, it is assumed to lead.',
    'zh-cn': '若时钟跳变涉及 PD 成员，假设它是 leader。',
  },
  hang: {
    en: 'A hang is a stuck raftstore with open connections; `pause` is a stopped process. The longest time is that of a Region which neither requests nor PD wake.',
    'zh-cn':
      'hang 指 raftstore 卡住而连接未断；进程整体暂停请用 `pause`。最长时间对应请求和 PD 都未能唤醒的 Region。',
  },
  cut: {
    en: 'PD’s leader is assumed to reach both sides of the cut. If it does not, more requests fail.',
    'zh-cn': '假设 PD leader 能访问中断的两侧。否则会有更多请求失败。',
  },
  slowDisk: {
    en: 'A write to a healthy disk is assumed to take up to {write} ms.',
    'zh-cn': '假设正常磁盘的一次写入不超过 {write} 毫秒。',
  },
  fullDisk: {
    en: 'Whatever filled the disk is assumed to stop growing.',
    'zh-cn': '假设占满磁盘的内容不再增长。',
  },
  restart: {
    en: 'A process is assumed to take {restart} s to restart. A store takes 1 s more for each 1,000 peers.',
    'zh-cn': '假设进程重启需要 {restart} 秒，store 每 1,000 个 peer 另加 1 秒。',
  },
  applied: {
    en: '`apply` adds and removes nodes, and restarts them for a new version. Other differences of the file are not simulated.',
    'zh-cn': '`apply` 只增删节点，并在版本变化时滚动重启，不模拟该文件的其他差异。',
  },
} as const;

export function assumptionsOf(ending: Ending): string[] {
  const { script, layout, language, healsMs, stage } = ending;
  const { cluster } = script;
  const { assumptions, dumps, areSharesAssumed, classes, data, version } = cluster;
  const { regions, weight, isDumped } = layout;
  const fill = printShare(assumedFill.mid);
  const more = [
    ...(data.isAssumed ? [message(messages.fill, { fill })] : []),
    ...(dumps.length > 0 && !isDumped ? [message(messages.expected)] : []),
    ...(areSharesAssumed && classes.length > 1 && !isDumped ? [message(messages.equalShares)] : []),
    ...(cluster.standings.rules === 'unknown' ? [message(messages.openRules)] : []),
    ...(weight > 1 ? [message(messages.weight, { all: data.regions, played: regions.length })] : []),
    ...(healsMs !== undefined && cluster.regions === undefined ? surplusAssumption(version) : []),
    ...(stage.gaps.all.length > 0 ? [message(messages.idle)] : []),
    ...ofSteps(ending),
    ...writeAssumptions(ending),
    ...loadAssumptions(cluster),
  ];
  return [...assumptions, ...more].map((each) => render(each, language));
}

function ofSteps({ script, failures, operations, language }: Ending): Message[] {
  const firstMs = script.file?.firstMs ?? 0;
  const kinds = new Set<string>([
    ...failures.map(({ how, cut }) => (cut === undefined ? how.kind : 'cut')),
    ...operations.map(({ operation: { what } }) =>
      what === 'apply' && script.file !== undefined ? 'applied' : what,
    ),
    ...operations.flatMap(({ operation }) =>
      operation.what === 'apply' && operation.nodes.length > 0 ? 'restart' : [],
    ),
    ...(firstMs > 0 ? ['shifted'] : []),
  ]);
  const args = {
    time: printDuration(firstMs, language),
    write: healthyWriteMs,
    restart: restartMs.process / 1000,
  };
  return Object.entries(messages).flatMap(([kind, template]) =>
    kinds.has(kind) ? [message(template, args)] : [],
  );
}
