/** Builds the text that the editor shows after a store's line, with the effect of simulated writes on that store. */

import { formatIn, type Language, type Template, tr } from '../../base/messages/message';
import { printDuration, printShare } from '../../base/units/print';
import { diskFill, hasKnownDisks, isInS3 } from '../../model/results/simulation/disk-fill';
import type { SimulatedStore } from '../../model/results/simulation/store-result';
import type { MarkedRun } from './until-step';

const messages = {
  full: tr('full in {time}'),
  low: tr('low space in {time}'),
  hot: tr('hot'),
  leads: tr('up to {share} of the writes'),
  disk: tr('disk {before} → {after}'),
};

/** The smallest change of a disk's fill, as a fraction, that is reported. */
const minReportedFillChange = 0.01;

/**
 * Returns the text, with the most important part first, or undefined if the writes did not change the store. `state`
 * only selects the colour: `full` for a store that is full, `filling` for one that is hot or low on space, `grows` for more
 * data, and the neutral `same` for less data.
 */
export function writeEffectOn(
  result: MarkedRun,
  store: SimulatedStore,
  language: Language,
): { readonly state: 'full' | 'filling' | 'grows' | 'same'; readonly text: string } | undefined {
  const { writes, series = [], stores } = result;
  if (writes === undefined) return undefined;
  const format = formatIn(language);
  const hasDiskFigures = hasKnownDisks(result) && !isInS3(store);
  const [fillBefore, fillAfter] = [diskFill(store, 'before'), diskFill(store, 'after')];
  const timeText = (template: Template, ms: number | null | undefined) =>
    hasDiskFigures && typeof ms === 'number' ? [format(template, { time: printDuration(ms) })] : [];
  // Despite its name, `fullAtMs` is only when PD starts to treat the store as low on space. The store is really full at
  // `refusesAtMs`, when it starts to refuse writes.
  const fullText = timeText(messages.full, store.refusesAtMs);
  const spaceWarning = fullText.length > 0 ? fullText : timeText(messages.low, store.fullAtMs);
  const storeIndex = stores.indexOf(store);
  // At each point in time, `leads` has the share of the writes that each store leads.
  const peakWriteShare = printShare(Math.max(0, ...series.map(({ leads }) => leads[storeIndex] ?? 0)));
  const isHot = writes.hot?.store === store.address;
  const parts = [
    ...spaceWarning,
    ...(isHot ? [format(messages.hot), format(messages.leads, { share: peakWriteShare })] : []),
    ...(hasDiskFigures && Math.abs(fillAfter - fillBefore) >= minReportedFillChange
      ? [
          format(messages.disk, {
            before: printShare(fillBefore, 'rough'),
            after: printShare(fillAfter, 'rough'),
          }),
        ]
      : []),
  ];
  if (parts.length === 0) return undefined;
  const text = parts.join(' · ');
  if (fullText.length > 0) return { state: 'full', text: `✕ ${text}` };
  if (spaceWarning.length > 0 || isHot) return { state: 'filling', text: `▲ ${text}` };
  return fillAfter > fillBefore
    ? { state: 'grows', text: `↑ ${text}` }
    : { state: 'same', text: `↓ ${text}` };
}
