/** Says in words what a growth leaves out, and why it may be wrong. */

import { meanOf } from '../../../base/collections/statistics';
import { type Message, message, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import { daysBetween } from '../../../base/units/day';
import { printBytes } from '../../../base/units/print';
import { printDay } from '../../../base/units/print-day';
import type { HistoryDay, Trend } from './history';

const messages = {
  short: tr('The history covers less than a week, so the growth was not measured.'),
  onlyMoves: tr(
    'The growth was not measured, because the history has less than a week in which PD moved no data to or from stores.',
  ),
  shrinks: tr('The data shrinks by about {bytes} a day. That is planned as no growth.'),
  coarse: tr(
    'The values are too coarse for this growth, because they are rounded to {bytes} in all. Give more digits: in Grafana, turn off “Formatted data”.',
  ),
  turn: tr('The growth changed around {day}, from {bytes} a day. The forecast follows the new rate.'),
  lone: tr('The rate of growth leaves out {steps}, because such a jump is not expected again.'),
  load: tr('a rise of {bytes} on {day}'),
  drop: tr('a drop of {bytes} on {day}'),
  more: tr('{count} smaller steps'),
  loads: tr('The data rose {count} times by about {bytes}. These rises recur, so they count as growth.'),
  drops: tr('The data dropped {count} times by about {bytes}. These drops recur, so they lower the growth.'),
  oneLoad: tr('A rise of {bytes} seems to recur in the gap, so it counts as growth.'),
  oneDrop: tr('A drop of {bytes} seems to recur in the gap, so it lowers the growth.'),
  underMonth: tr('The history covers less than a month, so it may miss a monthly load.'),
  gap: tr('The history has a gap from {from} to {to}.'),
  gaps: tr('The history has {count} gaps, the last from {from} to {to}.'),
  gapRates: tr(
    '{gap} The data changed by {gapRate} a day in that time, and by {measured} a day on the measured days, apart from sudden jumps. The range of the growth covers both rates. To narrow that range next time, let Prometheus keep 100 days.',
  ),
  moves: tr('Stores came or went on {days}. The days on which PD moved their data are left out.'),
};

const maxNamed = 3;

/** Returns the remarks on the trend of `days`. A note needs no action. */
export function trendRemarks(
  { since, growth, steps, gaps, rates, moves, turn }: Trend,
  days: readonly HistoryDay[],
): { warnings: Message[]; notes: Message[] } {
  const { date: to = since, bytes: size = 0, roundingBytes = 0 } = days.at(-1) ?? {};
  const length = daysBetween(since, to);
  if (growth === undefined)
    return {
      warnings: [message(moves.length > 0 && length >= 7 ? messages.onlyMoves : messages.short)],
      notes: [],
    };
  const dayOf = (date: string) => printDay(date, to);
  const lone = steps.filter(({ counted }) => !counted).sort((a, b) => Math.abs(b.bytes) - Math.abs(a.bytes));
  const named = (lone.length > maxNamed + 1 ? lone.slice(0, maxNamed) : lone).map(({ date, bytes }) =>
    message(bytes > 0 ? messages.load : messages.drop, {
      bytes: printBytes(Math.abs(bytes)),
      day: dayOf(date),
    }),
  );
  if (named.length < lone.length) named.push(message(messages.more, { count: lone.length - named.length }));
  const recurring = [1, -1].map((sign) => {
    const sizes = steps.flatMap(({ bytes, counted }) => (counted && sign * bytes > 0 ? sign * bytes : []));
    const args = { count: sizes.length, bytes: printBytes(meanOf(sizes)) };
    if (sizes.length === 1) return message(sign > 0 ? messages.oneLoad : messages.oneDrop, args);
    return sizes.length > 0 && message(sign > 0 ? messages.loads : messages.drops, args);
  });
  const lastGap = gaps.at(-1);
  const gap =
    lastGap &&
    message(gaps.length > 1 ? messages.gaps : messages.gap, {
      count: gaps.length,
      from: dayOf(lastGap.from),
      to: dayOf(lastGap.to),
    });
  const signed = (bytes: number) => `${bytes < 0 ? '−' : '+'}${printBytes(Math.abs(bytes))}`;
  // The rounding matters if it can hide a quarter of the growth, and that is over 2 % of the size in a year.
  const isCoarse = roundingBytes / length > Math.max(Math.abs(growth.mid) / 4, (0.02 * size) / 365);
  return {
    warnings: [
      isCoarse && message(messages.coarse, { bytes: printBytes(roundingBytes) }),
      growth.mid < 0 && message(messages.shrinks, { bytes: printBytes(-growth.mid) }),
      turn && message(messages.turn, { day: dayOf(turn.date), bytes: printBytes(turn.before) }),
    ].flatMap((remark) => remark || []),
    notes: [
      gap && rates
        ? message(messages.gapRates, { gap, gapRate: signed(rates.gap), measured: signed(rates.measured) })
        : gap,
      length < 28 && message(messages.underMonth),
      named.length > 0 && message(messages.lone, { steps: listOf(named) }),
      ...recurring,
      moves.length > 0 && message(messages.moves, { days: listOf(moves.slice(-maxNamed).map(dayOf)) }),
    ].flatMap((remark) => remark || []),
  };
}
