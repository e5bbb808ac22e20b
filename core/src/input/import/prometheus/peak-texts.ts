/** Describes a peak in words, for the QPS and the CPU alike. */

import { type Message, type MessageArguments, message, tr } from '../../../base/messages/message';
import { printDuration } from '../../../base/units/print';
import { printDay } from '../../../base/units/print-day';
import type { Peak, Spike } from './peaks';
import type { TimeSample } from './query';
import { dateOf, timeOf } from './survey';

const sources = {
  daily: tr('the second-highest daily peak since {since}, at {time}'),
  lasting: tr('the most that lasted an hour since {since}, at {time}'),
  highest: tr('the busiest 5 minutes since {since}, at {time}'),
};

/** Says how a peak was chosen from its history, and when it was. */
export function peakSource({ kind, time }: Peak, history: readonly TimeSample[]): Message {
  return message(sources[kind], { since: dateOf(history[0]?.[0] ?? time), time: timeOf(time) });
}

/** Returns the `duration` and the `date` of a spike. `now` is in seconds since 1970. */
export function spikeArguments({ time, seconds }: Spike, now: number): MessageArguments {
  return { duration: printDuration(seconds * 1000), date: printDay(dateOf(time), dateOf(now)) };
}
