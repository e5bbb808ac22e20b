/** Summarises a node's absences in a simulation: the periods in which it was down, impaired or outside the cluster. */

import { type Language, message, render, type Template, tr } from '../../base/messages/message';
import { printDuration } from '../../base/units/print';
import type { Absence } from '../../model/results/absences';
import { absenceKinds } from '../../model/results/absences';

const messages = {
  removed: tr('✕ scaled in after {time}'),
  leaving: tr('↓ scale-in does not end'),
  back: tr('↻ back after {time}'),
  reconnected: tr('↻ was cut off for {time}'),
  restarted: tr('↻ restarted after {time}'),
  leavingNow: tr('↓ scaling in'),
  notYet: tr('not joined yet'),
  joins: tr('+ joins'),
  neverJoins: tr('✕ does not join'),
  withDuration: tr('{what} for {time}'),
};

const impairmentTexts: Readonly<Partial<Record<Absence['why'], Template>>> = {
  slowDisk: tr('! slow disk'),
  fullDisk: tr('! full disk'),
  clock: tr('! wrong clock'),
  cut: tr('! partly cut off'),
};

/**
 * Describes the most serious absence of one node. Returns undefined if there is none. Also returns undefined if the
 * node is still down at the end, because the caller describes that case. `state` selects the colour: `failed` is a
 * failure, `filling` a warning, and `same` neutral. `isEnd` is false if the run goes on.
 */
export function absenceOutcome(
  absences: readonly Absence[],
  language: Language,
  isEnd: boolean,
): { readonly state: 'failed' | 'filling' | 'same'; readonly text: string } | undefined {
  const format = (template: Template, ms = 0, what = '') =>
    render(message(template, { time: printDuration(ms), what }), language);
  const unended = absences.filter(({ toMs }) => toMs === null);
  const removed = unended.find(({ why }) => why === 'removed');
  if (removed !== undefined) return { state: 'failed', text: format(messages.removed, removed.fromMs) };
  if (unended.some(({ why }) => absenceKinds[why] === 'failed')) return undefined;
  if (unended.some(({ why }) => why === 'notJoined'))
    return isEnd
      ? { state: 'failed', text: format(messages.neverJoins) }
      : { state: 'same', text: format(messages.notYet) };
  if (unended.some(({ why }) => why === 'leaving'))
    return isEnd
      ? { state: 'filling', text: format(messages.leaving) }
      : { state: 'same', text: format(messages.leavingNow) };
  const [lastingImpairment] = unended.flatMap(({ why }) => impairmentTexts[why] ?? []);
  if (lastingImpairment !== undefined) return { state: 'filling', text: format(lastingImpairment) };
  const outages = absences.filter(({ why }) => absenceKinds[why] === 'failed' && why !== 'restart');
  const back = outages.every(({ why }) => why === 'partition') ? messages.reconnected : messages.back;
  if (outages.length > 0) return { state: 'same', text: format(back, durationMs(outages)) };
  const [pastImpairment] = absences.flatMap(({ why }) => impairmentTexts[why] ?? []);
  if (pastImpairment !== undefined) {
    const ms = durationMs(absences.filter(({ why }) => impairmentTexts[why] === pastImpairment));
    return { state: 'filling', text: format(messages.withDuration, ms, format(pastImpairment)) };
  }
  const restart = absences.findLast(({ why }) => why === 'restart');
  if (restart !== undefined) return { state: 'same', text: format(messages.restarted, restart.toMs ?? 0) };
  return absences.length === 0 ? undefined : { state: 'same', text: format(messages.joins) };
}

/** Returns the total milliseconds of the absences that have ended. Overlapping time counts once. */
function durationMs(absences: readonly Absence[]): number {
  let [totalMs, countedUntilMs] = [0, 0];
  for (const { fromMs, toMs } of [...absences].sort((a, b) => a.fromMs - b.fromMs)) {
    const from = Math.max(fromMs, countedUntilMs);
    countedUntilMs = Math.max(from, toMs ?? from);
    totalMs += countedUntilMs - from;
  }
  return totalMs;
}
