/** Builds the mark that shows the effect of simulated writes on a store's line. */

import { formatIn, type Language, type Template, tr } from '../../base/messages/message';
import { printDuration, printShare } from '../../base/units/print';
import { diskFill, hasKnownDisks, isInS3 } from '../../model/results/disk-fill';
import type { SimulateResult } from '../../model/results/results';
import type { SimulatedStore } from '../../model/results/simulation/store-result';

const messages = {
  full: tr('full in {time}'),
  low: tr('low space in {time}'),
  hot: tr('hot'),
  leads: tr('up to {share} of the writes'),
  disk: tr('disk {before} → {after}'),
};

/** The smallest change of a disk's fill, as a fraction, that is reported. */
const noticedShare = 0.005;

/** Returns the mark, with the most important part first. Returns undefined if no writes changed the store. */
export function writeMark(
  result: SimulateResult,
  store: SimulatedStore,
  language: Language,
): { readonly state: 'full' | 'filling' | 'grows' | 'same'; readonly text: string } | undefined {
  const { writes, series = [], stores } = result;
  if (writes === undefined) return undefined;
  const format = formatIn(language);
  const isKnown = hasKnownDisks(result) && !isInS3(store);
  const [before, after] = [diskFill(store, 'before'), diskFill(store, 'after')];
  const when = (template: Template, ms: number | null | undefined) =>
    isKnown && typeof ms === 'number' ? [format(template, { time: printDuration(ms) })] : [];
  const full = when(messages.full, store.refusesAtMs);
  const space = full.length > 0 ? full : when(messages.low, store.fullAtMs);
  const index = stores.indexOf(store);
  const share = printShare(Math.max(0, ...series.map(({ leads }) => leads[index] ?? 0)));
  const isHot = writes.hot?.store === store.address;
  const parts = [
    ...space,
    ...(isHot ? [format(messages.hot), format(messages.leads, { share })] : []),
    ...(isKnown && Math.abs(after - before) >= noticedShare
      ? [format(messages.disk, { before: printShare(before), after: printShare(after) })]
      : []),
  ];
  if (parts.length === 0) return undefined;
  const text = parts.join(' · ');
  if (space.length > 0) return { state: 'full', text: `${full.length > 0 ? '✕' : '▲'} ${text}` };
  if (isHot) return { state: 'filling', text: `▲ ${text}` };
  return after > before ? { state: 'grows', text: `↑ ${text}` } : { state: 'same', text: `↓ ${text}` };
}
