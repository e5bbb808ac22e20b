/** Names what a simulation is about, for the line below its headline. */

import { formatIn, type Language, tr } from '../../../base/messages/message';
import { joinList } from '../../../base/messages/punctuation';
import { printDuration } from '../../../base/units/print';
import type { SimulateResult } from '../../../model/results/results';
import { cutTitle } from './network';

/** Each pair has the wording for a permanent and for a temporary failure. */
const messages = {
  one: [tr('{failure} fails'), tr('{failure} fails for {time}')],
  several: [tr('{failure} fail'), tr('{failure} fail for {time}')],
  slow: [tr('slow disk in {failure}'), tr('slow disk in {failure} for {time}')],
  writesFor: tr('{time} of writes'),
} as const;

export function simulationTitle(result: SimulateResult, language: Language): string {
  const format = formatIn(language);
  const { failure, failedNames, healsMs, horizonMs, writes, cut, absences } = result;
  if (writes !== undefined && failure === '')
    return format(messages.writesFor, { time: printDuration(horizonMs) });
  if (cut) return cutTitle(cut, healsMs, language);
  const isSlow = absences.some(({ why }) => why === 'slowDisk');
  const [permanent, temporary] = isSlow
    ? messages.slow
    : failedNames.length > 1
      ? messages.several
      : messages.one;
  return format(healsMs === undefined ? permanent : temporary, {
    failure: joinList(failedNames, language),
    time: printDuration(healsMs ?? 0),
  });
}
