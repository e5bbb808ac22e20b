/** The tab of the capacity: what fills the disks and the memory, the limit that decides, and the nodes to have. */

import type { SizeResult } from '#core/model';
import { sizeSummary } from '#core/present';
import type { View } from '../links';
import { html, type Markup } from '../markup';
import { summaryBlock } from '../summary';
import { limitPicture } from './curve';

export function capacitySection(size: SizeResult, input: readonly string[], view: View): Markup {
  const { language } = view;
  return html`<div class="capacity">${summaryBlock(sizeSummary(size, { language, input }), view, limitPicture(size, language))}</div>`;
}
