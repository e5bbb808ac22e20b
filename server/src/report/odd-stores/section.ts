/** Draws the answer of `why`: the comparison of the stores, the causes, and what fills the disk of an odd store. */

import { formatIn, tr } from '#core/base';
import type { WhyResult } from '#core/model';
import { showsDiskParts, toValue, whySummary } from '#core/present';
import { accountBar } from '../capacity/bars';
import { diskTitle } from '../capacity/disk-contents';
import type { View } from '../links';
import { html, type Markup } from '../markup';
import { answerScreen } from '../screen/answer';
import { tableBlock } from '../screen/values';

export const whyTitle = tr('Stores');

export function oddStoresBlock(result: WhyResult, view: View): Markup {
  const { language } = view;
  const disk = result.symptoms?.find((symptom) => symptom.disk)?.disk ?? result.diskContents?.disk;
  const bar = disk && accountBar(formatIn(language)(diskTitle, { store: disk.address }), disk, language);
  const { table, ...rest } = whySummary(result, { language });
  // The bar shows the parts of a disk better than their table.
  const drawn = table &&
    !showsDiskParts(result) && {
      ...table,
      rows: table.rows.map((row) =>
        row.map(toValue).map((cell) => (cell.bar === undefined ? cell : { ...cell, text: '' })),
      ),
    };
  const summary = { ...rest, sections: () => [] };
  return html`<div class="odd-stores">${answerScreen(summary, { ...view, id: `${view.id}-why`, chips: undefined, button: undefined }, { picture: html`${drawn ? tableBlock(drawn, view, 'answer') : undefined}${bar}` })}</div>`;
}
