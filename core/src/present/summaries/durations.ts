/** Describes how long the first import, a backup and a restore take, for `size` and `design`. */

import { formatIn, type Language, render, tr } from '../../base/messages/message';
import { printDuration } from '../../base/units/print';
import type { Duration } from '../../model/results/size-result';

const messages = {
  all: tr('The first import takes {import}, a backup {backup}, a restore {restore}.'),
  range: tr('{mid} ({low}–{high})'),
};

/** Returns one sentence with the three durations, or none if the amount of data is unknown. */
export function durationRemark(durations: readonly Duration[], language: Language): string[] {
  if (durations.length < 3) return [];
  const format = formatIn(language);
  const times = durations.map(({ what, ms }) => {
    const [low = '', mid = '', high = ''] = [ms.low, ms.mid, ms.high].map((end) =>
      render(printDuration(end), language),
    );
    // Omit the unit from both ends of the range if it equals the unit of the middle value.
    const unit = mid.slice(mid.indexOf(' '));
    const bare = (end: string) => (low.endsWith(unit) && high.endsWith(unit) ? end.replace(unit, '') : end);
    return [what, low === high ? mid : format(messages.range, { low: bare(low), mid, high: bare(high) })];
  });
  return [format(messages.all, Object.fromEntries(times))];
}
