/** What a node went through in a play, in a few words. */
import { type Language, message, render, type Template } from '../../base/messages/message';
import type { Absence } from '../../model/results/absences';
import { conditions } from '../../model/results/absences';
import { printDuration } from '../../model/results/amounts';

const messages = {
  removed: { en: '✕ scaled in after {time}', 'zh-cn': '✕ {time}后完成缩容' },
  leaving: { en: '↓ its scale-in does not end', 'zh-cn': '↓ 缩容未能完成' },
  back: { en: '✕ down for {time}, then back', 'zh-cn': '✕ 宕机 {time}后恢复' },
  restarted: { en: '↻ restarted after {time}', 'zh-cn': '↻ {time}后完成重启' },
  joins: { en: '+ joins', 'zh-cn': '+ 加入集群' },
  stays: { en: '✕ does not join', 'zh-cn': '✕ 未能加入集群' },
  forSome: { en: '{what} for {time}', 'zh-cn': '{what}，持续 {time}' },
} satisfies Record<string, Template>;

const troubles: Readonly<Partial<Record<Absence['why'], Template>>> = {
  slowDisk: { en: '! slow disk', 'zh-cn': '! 慢盘' },
  fullDisk: { en: '! full disk', 'zh-cn': '! 磁盘写满' },
  clock: { en: '! wrong clock', 'zh-cn': '! 时钟跳变' },
  cut: { en: '! partly cut off', 'zh-cn': '! 网络部分中断' },
};

/** The gravest of the absences of one node; nothing where it has none, or has failed for good. */
export function absenceOutcome(
  own: readonly Absence[],
  language: Language,
): { readonly state: 'failed' | 'filling' | 'same'; readonly text: string } | undefined {
  const format = (template: Template, ms = 0, what = '') =>
    render(message(template, { time: printDuration(ms, language), what }), language);
  const lasting = own.filter(({ toMs }) => toMs === null);
  const removed = lasting.find(({ why }) => why === 'removed');
  if (removed !== undefined) return { state: 'failed', text: format(messages.removed, removed.fromMs) };
  if (lasting.some(({ why }) => conditions[why] === 'failed')) return undefined;
  if (lasting.some(({ why }) => why === 'notJoined'))
    return { state: 'failed', text: format(messages.stays) };
  if (lasting.some(({ why }) => why === 'leaving'))
    return { state: 'filling', text: format(messages.leaving) };
  const [trouble] = lasting.flatMap(({ why }) => troubles[why] ?? []);
  if (trouble !== undefined) return { state: 'filling', text: format(trouble) };
  const outages = own.filter(({ why }) => conditions[why] === 'failed' && why !== 'restart');
  if (outages.length > 0) return { state: 'failed', text: format(messages.back, durationMs(outages)) };
  const [past] = own.flatMap(({ why }) => troubles[why] ?? []);
  if (past !== undefined) {
    const ms = durationMs(own.filter(({ why }) => troubles[why] === past));
    return { state: 'filling', text: format(messages.forSome, ms, format(past)) };
  }
  const restart = own.findLast(({ why }) => why === 'restart');
  if (restart !== undefined) return { state: 'same', text: format(messages.restarted, restart.toMs ?? 0) };
  return own.length === 0 ? undefined : { state: 'same', text: format(messages.joins) };
}

/** Of absences that have ended; time in which two overlap counts once. */
function durationMs(absences: readonly Absence[]): number {
  let [sum, reached] = [0, 0];
  for (const { fromMs, toMs } of [...absences].sort((a, b) => a.fromMs - b.fromMs)) {
    const from = Math.max(fromMs, reached);
    reached = Math.max(from, toMs ?? from);
    sum += reached - from;
  }
  return sum;
}
