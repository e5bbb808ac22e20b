/** Draws the answer of `why`: the comparison of the stores, the causes, and what fills the disk of an odd store. */

import { formatIn, tr } from '#core/base';
import type { WhyResult } from '#core/model';
import { toValue, whySummary } from '#core/present';
import { accountBar } from '../capacity/bars';
import type { View } from '../links';
import { html, type Markup } from '../markup';
import { summaryBlock } from '../summary';

const diskTitle = tr('What fills the disk of {store}');

export function oddStoresBlock(result: WhyResult, view: View): Markup {
  const { language } = view;
  const disk = result.symptoms?.find((symptom) => symptom.disk)?.disk;
  const bar = disk && accountBar(formatIn(language)(diskTitle, { store: disk.address }), disk, language);
  const { table, ...rest } = whySummary(result, { language });
  const drawn = table && {
    ...table,
    rows: table.rows.map((row) =>
      row.map(toValue).map((cell) => (cell.bar === undefined ? cell : { ...cell, text: '' })),
    ),
  };
  const summary = { ...rest, ...(drawn && { table: drawn }), subject: [], sections: [] };
  return html`<div class="odd-stores">${summaryBlock(summary, { ...view, id: `${view.id}-why`, chips: undefined, button: undefined }, bar)}</div>`;
}
