/** Decides when a comparison speaks of the waits on the network. */

import { formatIn, type Language, type Message, message, tr } from '../../../base/messages/message';
import { paragraph } from '../../../base/messages/punctuation';
import { printWait } from '../../../base/units/print';
import { differsNoticeably } from '../../../model/network/waits';
import type { ComparedOption, CompareResult } from '../../../model/results/proposal/compare-result';
import { movesLeaders } from '../../../model/results/proposal/option-trouble';
import { notableShare } from '../../../model/results/proposal/room-text';

const messages = {
  mean: tr('The waits on the network are averages.'),
  meanFrom: tr('The waits on the network are averages, from {site}.'),
  afterLoss: tr('If site {site} fails after this change, a write then waits {time} on the network.'),
  nearer: tr(
    'With this change, the leaders are nearer to the TiDB that the application uses. So its requests spend less time on the network.',
  ),
  fewerServe: tr(
    'The highest QPS falls, because only the TiKV with the leaders and the TiDB that the application uses then serve requests.',
  ),
  loadFits: tr('Today’s load still fits.'),
  queues: tr(
    'A write’s wait on the network falls from {before} to {time}, but busier servers delay it by more.',
  ),
};

/** Returns true if a wait is among an option's gains or drawbacks. */
export function differsInWaits({ gains, drawbacks }: ComparedOption): boolean {
  return [...gains, ...drawbacks].some(({ what }) => what === 'latency');
}

/** Returns true if that gain or drawback is in the waits on the network, and not in the p99. */
export function namesWaits([today]: readonly ComparedOption[], option: ComparedOption): boolean {
  const [before, after] = [today?.waits, option.waits];
  if (!before || !after || !differsInWaits(option)) return false;
  return (['writeMs', 'readMs'] as const).some((key) => differsNoticeably(before[key], after[key]));
}

/** Returns true if the mean waits differ enough for a first screen. Against assumed distances, only a longer one does. */
export function showsWaits(options: readonly ComparedOption[]): boolean {
  const before = options[0]?.waits?.writeMs ?? 0;
  const isNews = (option: ComparedOption) => {
    const after = option.waits?.writeMs ?? 0;
    return differsInWaits(option) || (after > before && differsNoticeably(before, after));
  };
  return options.length === 1 || options.some(isNews);
}

/** Says why the last option's writes are slower although their wait on the network is shorter. */
export function queueReason({ options }: CompareResult): Message | undefined {
  const [today, last] = [options[0], options.at(-1)];
  if (!today?.waits || !last?.waits || !last.drawbacks.some(({ what }) => what === 'latency'))
    return undefined;
  const [before, after] = [today.waits.writeMs, last.waits.writeMs];
  const isSlower = (last.writeMs?.mid ?? 0) > (today.writeMs?.mid ?? Infinity);
  return isSlower && after < before * (1 - notableShare)
    ? message(messages.queues, { before: printWait(before), time: printWait(after) })
    : undefined;
}

/** Says why the last option is faster, if it only moves the leaders. */
export function leaderReason({ options }: CompareResult): Message | undefined {
  const [today, last] = [options[0], options.at(-1)];
  if (!today?.waits || !last?.waits || !last.edits?.every(movesLeaders)) return undefined;
  const isNearer = last.waits.readMs < today.waits.readMs && last.waits.writeMs < today.waits.writeMs;
  return isNearer && last.gains.some(({ what }) => what === 'latency') ? message(messages.nearer) : undefined;
}

/** Says why the last option serves fewer QPS, if it only moves the leaders. */
export function throughputReason({ options }: CompareResult): Message | undefined {
  const [before, last] = [options[0]?.mostQps, options.at(-1)];
  if (!before || !last?.mostQps || !last.edits?.every(movesLeaders)) return undefined;
  if (1 - last.mostQps / before < notableShare) return undefined;
  return paragraph([
    message(messages.fewerServe),
    ...(last.outcome.status === 'ok' ? [message(messages.loadFits)] : []),
  ]);
}

/** Says how long a write of the last option waits while a site is down, if today's cluster has no such figure. */
export function lossWait({ options }: CompareResult): Message | undefined {
  const [before, after] = [options[0], options.at(-1)].map((one) => one?.distantSites?.afterLoss);
  return after && !before
    ? message(messages.afterLoss, { site: after.site, time: printWait(after.writeMs) })
    : undefined;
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
