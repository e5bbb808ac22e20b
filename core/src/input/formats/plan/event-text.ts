/** Describes an event of a plan in words, for charts, chips and purchase requests. */

import { type Message, message, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import { printBytes, printNumber } from '../../../base/units/print';
import { printDay } from '../../../base/units/print-day';
import { dataMeasures } from './other-sizes';
import type { WorkloadEvent } from './workload-event';

const messages = {
  unnamed: tr('Event'),
  lasting: tr('{name}, from {from}: {change}'),
  oneDay: tr('{name}, on {from}: {change}'),
  passing: tr('{name}, from {from} to {until}: {change}'),
  added: tr('{qps} QPS'),
  factor: tr('{factor}× QPS'),
};

const signed = (value: number, print: (size: number) => string) =>
  (value < 0 ? '−' : '+') + print(Math.abs(value));

/** Returns what an event changes, such as `+2 TB on disk` or `3× QPS`. */
export function changeText({ amount, addedQps, qpsFactor }: WorkloadEvent): Message {
  return listOf([
    ...(amount
      ? [message(dataMeasures[amount.kind].amount, { bytes: signed(amount.bytes, printBytes) })]
      : []),
    ...(addedQps === undefined ? [] : [message(messages.added, { qps: signed(addedQps, printNumber) })]),
    ...(qpsFactor === undefined ? [] : [message(messages.factor, { factor: printNumber(qpsFactor) })]),
  ]);
}

/** Returns an event with its name, its days and its change. */
export function eventText(event: WorkloadEvent): Message {
  const { name = message(messages.unnamed), from, until } = event;
  const template =
    until === undefined ? messages.lasting : until === from ? messages.oneDay : messages.passing;
  return message(template, {
    name,
    from: printDay(from),
    until: printDay(until ?? from),
    change: changeText(event),
  });
}
