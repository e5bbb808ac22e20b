/** Fits the kept history into the chart of TiKV's disks. Both count the bytes of all replicas, without other files. */

import { type Message, message, tr } from '../../../base/messages/message';
import { addDays, daysBetween } from '../../../base/units/day';
import { printBytes } from '../../../base/units/print';
import { printDay } from '../../../base/units/print-day';
import { trendOf } from '../../../input/import/history/trend';
import type { ChartPast, UseChart } from '../../../model/results/size/purchase-plan';
import type { KeptHistory } from '../../../workspace/tree/history';

const messages = {
  damaged: tr('The history is not drawn. {reason}'),
  share: tr('The history is not drawn, because it is in bytes. Give the size of the disks to see it.'),
  outside: tr('The history ends on {day}, outside this chart. Read a current one.'),
  apart: tr('The history has {found} on {day}, but the forecast starts from {stated}.'),
};

/** The history takes at most this share of the period's width, unless the figures themselves are older. */
const maxPastShare = 0.5;
/** Before such old figures, the history still gets this share. */
const leadShare = 1 / 6;
/** The history is compared with the start of the forecast if it has a day this near. */
const nearDays = 7;
/** Compactions move the used space by some per cent within a day, so a smaller difference is not named. */
const maxDifference = 0.1;

/** Returns the days of a history that a chart has room for. They are never scaled to meet the forecast. */
export function pastOf(
  { days }: KeptHistory,
  { today, isShare, family, points: expected }: Pick<UseChart, 'today' | 'isShare' | 'family' | 'points'>,
): ChartPast | undefined {
  const notDrawn = (note: Message) => ({ points: [], jumps: [], note });
  if (!days.ok) return notDrawn(message(messages.damaged, { reason: days.problem }));
  const [start, end, last] = [expected[0], expected.at(-1), days.result.at(-1)];
  if (!today || !start || !end || !last) return undefined;
  if (isShare) return notDrawn(message(messages.share));
  const firstDay = Math.min(start.day - leadShare * end.day, -maxPastShare * end.day);
  const shown = (dated: readonly { readonly date: string; readonly bytes: number }[]) =>
    dated
      .map(({ date, bytes }) => ({ day: daysBetween(today, date), bytes }))
      .filter(({ day }) => day >= firstDay && day <= 0);
  const points = shown(days.result);
  if (points.length === 0) return notDrawn(message(messages.outside, { day: printDay(last.date) }));
  const jumps = shown(trendOf(days.result).steps.filter(({ counted }) => !counted));
  const near = points.findLast(({ day }) => day <= start.day && day >= start.day - nearDays);
  if (!near || Math.abs(near.bytes - start.mid) <= maxDifference * start.mid) return { points, jumps };
  const note = message(messages.apart, {
    found: printBytes(near.bytes, family),
    day: printDay(addDays(today, near.day), today),
    stated: printBytes(start.mid, family),
  });
  return { points, jumps, note };
}
