/** Decides when a comparison speaks of the waits on the network. */

import { waitSentences } from '../../../answers/network/application-waits';
import type { Language } from '../../../base/messages/message';
import { printWait } from '../../../base/units/print';
import { differsNoticeably } from '../../../model/network/waits';
import type { ComparedOption, CompareResult } from '../../../model/results/proposal/compare-result';

/** Returns true if a wait is among an option's gains or drawbacks. */
export function differsInWaits({ gains, drawbacks }: ComparedOption): boolean {
  return [...gains, ...drawbacks].some(({ what }) => what === 'latency');
}

/** Returns the sentences on the waits of the last option, if its sites are far apart and that changes something. */
export function compareWaits({ options, outcome }: CompareResult, language: Language): string[] {
  const [today, last] = [options[0], options.at(-1)];
  if (!today || !last) return [];
  const [was, is] = [today, last].map(({ distantSites }) => distantSites?.afterLoss?.writeMs ?? 0);
  const differs = differsInWaits(last) && !last.revealsDistances;
  const isNews =
    differs || last.revealsDistances || !today.distantSites || differsNoticeably(was ?? 0, is ?? 0);
  const followsWait =
    last.waits !== null && outcome.headline.endsWith(` ${printWait(last.waits.writeMs).text}`);
  const todayMs = differs ? today.waits?.writeMs : undefined;
  return isNews ? waitSentences(last, language, { todayMs, followsWait }) : [];
}
