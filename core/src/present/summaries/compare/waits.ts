/** Decides when a comparison speaks of the waits on the network. */

import { formatIn, type Language, tr } from '../../../base/messages/message';
import { differsNoticeably } from '../../../model/network/waits';
import type { ComparedOption, CompareResult } from '../../../model/results/proposal/compare-result';

const messages = {
  mean: tr('The waits on the network are averages.'),
  meanFrom: tr('The waits on the network are averages, from {site}.'),
};

/** Returns true if a wait is among an option's gains or drawbacks. */
export function differsInWaits({ gains, drawbacks }: ComparedOption): boolean {
  return [...gains, ...drawbacks].some(({ what }) => what === 'latency');
}

/**
 * Returns what the table does not say about the waits of the last option: what they measure and what they assume.
 * It is empty unless that option's sites are far apart and that changes something.
 */
export function compareWaits({ options }: CompareResult, language: Language): string[] {
  const [today, last] = [options[0], options.at(-1)];
  if (!today || !last?.waits || !last.distantSites) return [];
  const [was, is] = [today, last].map(({ distantSites }) => distantSites?.afterLoss?.writeMs ?? 0);
  const isNews =
    differsInWaits(last) ||
    last.revealsDistances ||
    !today.distantSites ||
    differsNoticeably(was ?? 0, is ?? 0);
  const { from: site, assumes } = last.distantSites;
  const format = formatIn(language);
  const measure = site === undefined ? format(messages.mean) : format(messages.meanFrom, { site });
  return isNews ? [measure, ...(assumes ? [assumes] : [])] : [];
}
