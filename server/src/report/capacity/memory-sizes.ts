/** Draws the table of what TiKV's memory buys, with a button that asks for the measured hit rate. */

import { tr, translate } from '#core/base';
import type { SizeResult } from '#core/model';
import { hasEstimatedReads, hitRateKey, memorySizesSections } from '#core/present';
import { actionButton, type View } from '../links';
import { html, type Markup } from '../markup';
import { withoutAdvice } from '../sentences';
import { reasonBlocks } from '../summary';

const enterHitRate = tr('Enter the hit rate from Grafana');

/** Returns the block, or undefined if there are no sizes. It is about the files, so it is hidden while values are tried. */
export function memorySizesBlock(size: SizeResult, view: View): Markup | undefined {
  const sections = memorySizesSections(size, view.language);
  if (sections.length === 0) return undefined;
  const button = hasEstimatedReads(size)
    ? actionButton({ kind: 'ask', keys: [hitRateKey] }, translate(enterHitRate, view.language), view)
    : undefined;
  // In an editor, buttons ask for the values, so the notes need not name their keys.
  const shown = view.hrefOf
    ? sections
    : sections.map(({ items = [], ...section }) => ({
        ...section,
        items: items.map((item) => (typeof item === 'string' ? withoutAdvice(item) : item)),
      }));
  return html`<div class="memory-sizes">${reasonBlocks(shown, view)}${button && html`<p class="acts">${button}</p>`}</div>`;
}
