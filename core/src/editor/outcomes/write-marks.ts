/** What writes leave on the line of a store. */

import { formatIn, type Language, type Template } from '../../base/messages/message';
import { printLongDuration } from '../../model/results/amounts';
import { diskFill, hasKnownDisks, isInS3 } from '../../model/results/disk-fill';
import { percent } from '../../model/results/percent';
import type { SimulatedStore, SimulateResult } from '../../model/results/results';

const messages = {
  full: { en: 'full in {time}', 'zh-cn': '{time}后写满' },
  low: { en: 'low space in {time}', 'zh-cn': '{time}后空间不足' },
  hot: { en: 'hot', 'zh-cn': '热点' },
  leads: { en: 'up to {share} of the writes', 'zh-cn': '最多承担 {share} 的写入' },
  disk: { en: 'disk {before} → {after}', 'zh-cn': '磁盘 {before} → {after}' },
} satisfies Record<string, Template>;

/** A disk whose fill changes by less than this is as it was. */
const noticedShare = 0.005;

/** Parts between ` · `, the most important first. Undefined without writes, and where they leave the store as it was. */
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
    isKnown && typeof ms === 'number' ? [format(template, { time: printLongDuration(ms, language) })] : [];
  const full = when(messages.full, store.refusesAtMs);
  const space = full.length > 0 ? full : when(messages.low, store.fullAtMs);
  const index = stores.indexOf(store);
  const share = percent(Math.max(0, ...series.map(({ leads }) => leads[index] ?? 0)), language);
  const isHot = writes.hot?.store === store.address;
  const parts = [
    ...space,
    ...(isHot ? [format(messages.hot), format(messages.leads, { share })] : []),
    ...(isKnown && Math.abs(after - before) >= noticedShare
      ? [format(messages.disk, { before: percent(before, language), after: percent(after, language) })]
      : []),
  ];
  if (parts.length === 0) return undefined;
  const text = parts.join(' · ');
  if (space.length > 0) return { state: 'full', text: `${full.length > 0 ? '✕' : '▲'} ${text}` };
  if (isHot) return { state: 'filling', text: `▲ ${text}` };
  return after > before ? { state: 'grows', text: `↑ ${text}` } : { state: 'same', text: `↓ ${text}` };
}
