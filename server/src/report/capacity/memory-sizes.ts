/** Draws the table of what TiKV's memory buys, with a button that asks for the measured hit rate. */

import { tr, translate } from '#core/base';
import type { SizeResult } from '#core/model';
import { hasEstimatedReads, hitRateKey, memorySizesSections } from '#core/present';
import { actionButton, type View } from '../links';
import { html, type Markup } from '../markup';
import { collapsedSection, reasonBlocks } from '../screen/folds';
import { tableBlock, valueMarkup } from '../screen/values';

const enterHitRate = tr('Enter the hit rate from Grafana');

/** Returns the block, or undefined if there are no sizes. */
export function memorySizesBlock(size: SizeResult, view: View): Markup | undefined {
  // In an editor, buttons ask for the values, so the notes need not name their keys.
  const [section] = memorySizesSections(size, view.language, view.hrefOf !== undefined);
  if (section === undefined) return undefined;
  const button = hasEstimatedReads(size)
    ? actionButton({ kind: 'ask', keys: [hitRateKey] }, translate(enterHitRate, view.language), view)
    : undefined;
  // If every size will do, the table has no news.
  const isFolded =
    !size.memoryBasis?.readsSetLimit && size.memorySizes.every(({ status }) => status === 'ok');
  const acts = button && html`<p class="acts">${button}</p>`;
  if (!isFolded) return html`<div class="memory-sizes">${reasonBlocks([section], view)}${acts}</div>`;
  const { id, title, text, table, items = [] } = section;
  const body = html`<div class="reason"><p>${text}</p>${table && tableBlock(table, view)}${items.map((item) => html`<p>${valueMarkup(item, view)}</p>`)}</div>${acts}`;
  return html`<div class="memory-sizes">${collapsedSection(`${view.id}-${id}`, title, undefined, body)}</div>`;
}
