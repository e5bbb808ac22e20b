/** Summarises a node's absences in a simulation: the periods in which it was down, impaired or outside the cluster. */

import { type Language, message, render, type Template, tr } from '../../base/messages/message';
import { printDuration } from '../../base/units/print';
import type { Absence } from '../../model/results/absences';
import { conditions } from '../../model/results/absences';

const messages = {
  removed: tr('✕ scaled in after {time}'),
  leaving: tr('↓ its scale-in does not end'),
  back: tr('✕ down for {time}, then back'),
  restarted: tr('↻ restarted after {time}'),
  joins: tr('+ joins'),
  stays: tr('✕ does not join'),
  forSome: tr('{what} for {time}'),
};

const troubles: Readonly<Partial<Record<Absence['why'], Template>>> = {
  slowDisk: tr('! slow disk'),
  fullDisk: tr('! full disk'),
  clock: tr('! wrong clock'),
  cut: tr('! partly cut off'),
};

/** Describes the most serious absence of one node. Returns undefined if there is none, or if the node stays failed. */
export function absenceOutcome(
  own: readonly Absence[],
  language: Language,
): { readonly state: 'failed' | 'filling' | 'same'; readonly text: string } | undefined {
  const format = (template: Template, ms = 0, what = '') =>
    render(message(template, { time: printDuration(ms), what }), language);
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

/** Returns the total milliseconds of the absences that have ended. Overlapping time counts once. */
function durationMs(absences: readonly Absence[]): number {
  let [sum, reached] = [0, 0];
  for (const { fromMs, toMs } of [...absences].sort((a, b) => a.fromMs - b.fromMs)) {
    const from = Math.max(fromMs, reached);
    reached = Math.max(from, toMs ?? from);
    sum += reached - from;
  }
  return sum;
}
