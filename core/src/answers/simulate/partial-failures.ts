/** Sentences on failures that leave the nodes running: cut lines, slow and full disks, clocks. */

import { type Message, message, type Template } from '../../base/messages/message';
import { printDuration } from '../../model/results/amounts';
import { percent } from '../../model/results/percent';
import type { Hindrance } from '../../simulator/simulation/hindrance';
import type { Failure } from '../../simulator/simulation/script/script';
import { perhapsFailed, unknownLocation } from '../survive/unknown-location';
import { type Ending, namesOf } from './ending';

const messages = {
  cut: { en: 'The network link {sides} is cut.', 'zh-cn': '{sides} 之间的网络中断。' },
  perhapsCut: {
    en: 'Whether TiDB servers are behind the cut is not known: {why}.',
    'zh-cn': 'TiDB server 是否受该中断影响未知：{why}。',
  },
  cutOff: {
    en: 'Meanwhile at least {share} of the requests fail: their TiDB server cannot reach the leader or PD, and enable-forwarding is off.',
    'zh-cn': '其间至少 {share} 的请求失败：TiDB server 无法访问 leader 或 PD，且未开启 enable-forwarding。',
  },
  forwarded: {
    en: 'TiDB forwards {share} of the requests through followers.',
    'zh-cn': 'TiDB 经 follower 转发 {share} 的请求。',
  },
  evicted: {
    en: '{subject} has a slow disk. PD evicts its leaders after {time}.',
    'zh-cn': '{subject} 磁盘变慢：PD 在 {time}后驱逐其 leader。',
  },
  slow: {
    en: '{subject} has a slow disk and keeps its leaders, so their writes are slow. PD acts only if evict-slow-store runs and exactly one store reaches the slow score 100.',
    'zh-cn':
      '{subject} 磁盘变慢但仍保留 leader，相关写入随之变慢。只有启用 evict-slow-store 且恰有一个 store 的 slow score 达到 100 时 PD 才会驱逐。',
  },
  full: {
    en: '{subject} has a full disk. It refuses writes and hands its leaders over where it can.',
    'zh-cn': '{subject} 磁盘写满：拒绝写入，并尽量让出 leader。',
  },
  refused: {
    en: 'Writes fail until the disks work again. They are {share} of all requests.',
    'zh-cn': '磁盘恢复之前写入持续失败，占全部请求的 {share}。',
  },
  refusedFirst: {
    en: 'Writes fail for a while. They are {share} of all requests.',
    'zh-cn': '写入会暂时失败，占全部请求的 {share}。',
  },
  clock: {
    en: 'The clock of {subject} jumps by {by}. No leader changes: Raft and its leases use a monotonic clock.',
    'zh-cn': '{subject} 的时钟跳变 {by}。leader 不变：Raft 及其租约使用单调时钟。',
  },
  ahead: {
    en: 'If that PD leads, timestamps jump too and never go back: locks and old versions expire {by} early, which can abort open transactions. Setting the clock back then stops their time for as long.',
    'zh-cn':
      '若该 PD 是 leader，时间戳随之跳变且不会回退：锁与旧版本提前 {by}过期，可能导致未提交的事务失败。此后回拨时钟，物理时间会停滞同样长的时间。',
  },
  behind: {
    en: 'If that PD leads, timestamps keep rising by their counter, but their time stands still for {by}: locks and old versions expire late.',
    'zh-cn': '若该 PD 是 leader，时间戳靠逻辑计数继续递增，但物理时间停滞 {by}：锁与旧版本推迟过期。',
  },
} satisfies Record<string, Template>;

export function partialFailureMessages(ending: Ending): Message[] {
  const { stage, last, language, cluster } = ending;
  const { isForwarded } = cluster.requests;
  const atPeak = (kind: keyof Hindrance, template: Template) => {
    const peak = stage.periods.reduce((most, period) => Math.max(most, period[kind]), 0);
    return peak === 0 ? [] : [message(template, { share: percent(last[kind] || peak, language) })];
  };
  return [
    ...ending.failures.flatMap((failure) => messagesOf(ending, failure)),
    ...atPeak('cutOff', isForwarded ? messages.forwarded : messages.cutOff),
    ...atPeak('refused', last.refused > 0 ? messages.refused : messages.refusedFirst),
  ];
}

function messagesOf(ending: Ending, failure: Failure): Message[] {
  const { stage, language, cluster } = ending;
  const { how, named, cut, domains } = failure;
  const name = (selector = failure.subject) => namesOf(ending, selector).join(' + ');
  const subject = name();
  if (how.kind === 'partition' && cut !== undefined) {
    const perhaps = perhapsFailed(domains, 'tidb');
    const unknown =
      perhaps.length === 0
        ? []
        : [message(messages.perhapsCut, { why: unknownLocation(cluster, perhaps, language) })];
    return [
      message(messages.cut, { sides: `${name(how.from)} ${how.oneWay ? '→' : '↔'} ${name(how.to)}` }),
      ...unknown,
    ];
  }
  if (how.kind === 'fullDisk') return [message(messages.full, { subject })];
  if (how.kind === 'slowDisk') {
    const evicted = stage.happenings.find(({ what, step }) => what === 'slow' && step === failure);
    return [
      message(evicted === undefined ? messages.slow : messages.evicted, {
        subject,
        time: printDuration(evicted?.tMs ?? 0, language),
      }),
    ];
  }
  if (how.kind !== 'clock') return [];
  const by = printDuration(Math.abs(how.byMs), language);
  const ofPd = named.some(({ role }) => role === 'pd')
    ? [message(how.byMs > 0 ? messages.ahead : messages.behind, { by })]
    : [];
  return [message(messages.clock, { subject, by }), ...ofPd];
}
