/** Words the length of a change, for the headline of `change` and the table of `compare`. */

import { type Message, message, tr, type Wording } from '../../base/messages/message';
import { printDuration } from '../../base/units/print';

const timed = { one: tr('1 step, about {time}'), several: tr('{count} steps, about {time}') };
const untimed = { one: tr('1 step'), several: tr('{count} steps') };

/** Returns words such as `3 steps, about 97 min`. A time that rests on an assumed amount of data is left out. */
export function stepCount(count: number, minutes: number, timeAssumes: Wording | undefined): Message {
  if (timeAssumes !== undefined) return untimedStepCount(count);
  return message(count === 1 ? timed.one : timed.several, { count, time: printDuration(minutes * 60_000) });
}

/** Returns words such as `3 steps`. */
function untimedStepCount(count: number): Message {
  return message(count === 1 ? untimed.one : untimed.several, { count });
}
