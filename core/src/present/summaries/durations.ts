/** Describes how long the first import, a backup and a restore take, for the `size` and `design` commands. */

import { formatIn, type Language, type Message, message, render, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { printDuration } from '../../base/units/print';
import type { Duration } from '../../model/results/size-result';

const messages = {
  all: tr('The first import takes {import}, a backup {backup}, a restore {restore}.'),
  withReplay: tr(
    'The first import takes {import}, a backup {backup}, a restore {restore}. Replaying a day of the log adds {replay}.',
  ),
  range: tr('{mid} ({low}–{high})'),
};

const briefly = {
  backup: tr('A backup takes about {time}.'),
  restore: tr('Restoring a snapshot takes about {time}.'),
  replay: tr('Replaying a day of the log adds about {time}.'),
};

/** Words the middle estimates for a first screen. If the restore is in trouble, the backup is left out. */
export function recoveryText(
  durations: readonly Duration[],
  isRestoreInTrouble: boolean,
): Message | undefined {
  const sentences = (['backup', 'restore', 'replay'] as const).flatMap((what) => {
    const ms = durations.find((one) => one.what === what)?.ms.mid;
    return ms === undefined || (what === 'backup' && isRestoreInTrouble)
      ? []
      : message(briefly[what], { time: printDuration(ms) });
  });
  return sentences.length > 0 ? paragraph(sentences) : undefined;
}

/** Words the durations with their ranges. Returns nothing if one of the first three is missing, as when the amount of data is unknown. */
export function durationRemark(durations: readonly Duration[], language: Language): string[] {
  const hasReplay = durations.some(({ what }) => what === 'replay');
  if (durations.length < (hasReplay ? 4 : 3)) return [];
  const format = formatIn(language);
  const textsByOperation = durations.map(({ what, ms }) => {
    const [low = '', mid = '', high = ''] = [ms.low, ms.mid, ms.high].map((end) =>
      render(printDuration(end), language),
    );
    // If both ends of the range have the unit of the middle value, they omit it: `3 h (2–5)`.
    const unit = mid.slice(mid.indexOf(' '));
    const withoutUnit = (end: string) =>
      low.endsWith(unit) && high.endsWith(unit) ? end.replace(unit, '') : end;
    return [
      what,
      low === high ? mid : format(messages.range, { low: withoutUnit(low), mid, high: withoutUnit(high) }),
    ];
  });
  return [format(hasReplay ? messages.withReplay : messages.all, Object.fromEntries(textsByOperation))];
}
