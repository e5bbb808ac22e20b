/** Defines the days that an answer names if its plan file has `asOf`. */

import { type Message, message, tr } from '../../../base/messages/message';
import { printDay } from '../../../base/units/print-day';

export interface FigureDays {
  /** The day of the figures: `asOf`, or the day of later pd-ctl output. Absent if the plan file has no `asOf`. */
  readonly asOf?: string;
  /** The later day whose expected amounts the answer uses. Absent if it uses the figures themselves. */
  readonly expectedOn?: string;
}

const messages = {
  stated: tr('figures of {day}'),
  expected: tr('estimate for {today} from figures of {day}'),
};

/** Names the days, such as `figures of 2 February 2026`. The list is empty without `asOf`. */
export function figureDaysText({ asOf, expectedOn }: FigureDays): Message[] {
  if (asOf === undefined) return [];
  return expectedOn === undefined
    ? [message(messages.stated, { day: printDay(asOf) })]
    : [message(messages.expected, { today: printDay(expectedOn), day: printDay(asOf) })];
}
