/** Builds the table of the room for data, which the terminal, the tab *Capacity* and the hover show alike. */

import { lazyFields, withFields } from '../../base/collections/lazy-fields';
import { once } from '../../base/collections/remembered';
import { formatIn, type Language, render, tr } from '../../base/messages/message';
import { printBytes, printBytesRange, printMostBytes, printShare } from '../../base/units/print';
import type { Interval } from '../../base/units/quantity';
import type { QuickSizeResult, SizeResult } from '../../model/results/size-result';
import type { Section } from '../summary';
import { leftColumn } from './parts';

const messages = {
  title: tr('Keep the fullest disk below {fill}'),
  together: tr('These figures are for all TiKV together.'),
  onDisk: tr('On TiKV’s disks'),
  mysql: tr('In MySQL'),
  withRoom: tr('With room for a repair'),
  withoutRoom: tr('Without that room'),
  atMost: tr('At most'),
  ofAll: tr('{used} of {all}'),
};

/** Returns the section, or none if the disks are unknown or hold nothing. */
export function roomSection(
  { holds, dataUnit: { family } }: Pick<QuickSizeResult, 'holds' | 'dataUnit'>,
  language: Language,
): Section[] {
  if (!holds?.usedBytes || !holds.innodbSize || holds.fill === null) return [];
  const format = formatIn(language);
  const { usedBytes, usedBytesWithoutRepair: withoutRepair, innodbSizeWithoutRepair } = holds;
  const range = (bytes: Interval) => render(printBytesRange(bytes, family), language);
  const used = format(messages.ofAll, {
    used: printMostBytes(usedBytes, family),
    all: printBytes(holds.diskBytes ?? 0, family),
  });
  const rows =
    withoutRepair && innodbSizeWithoutRepair && withoutRepair > 1.01 * usedBytes
      ? [
          [format(messages.withRoom), used, range(holds.innodbSize)],
          [
            format(messages.withoutRoom),
            printMostBytes(withoutRepair, family),
            range(innodbSizeWithoutRepair),
          ],
        ]
      : [[format(messages.atMost), used, range(holds.innodbSize)]];
  return [
    {
      id: 'room',
      title: format(messages.title, { fill: printShare(holds.fill) }),
      text: holds.limit ?? '',
      table: {
        columns: ['', format(messages.onDisk), format(messages.mysql)].map((title) => leftColumn(title)),
        rows,
      },
    },
  ];
}

/** Works like `roomSection` for a section that is folded, so that its figures are computed only if it is shown. */
export function foldedRoomSection(result: SizeResult, language: Language): Section[] {
  const { fill } = result.headroom.data ?? {};
  if (!fill) return [];
  const format = formatIn(language);
  const section = once(() => roomSection(result, language)[0]);
  const head = {
    id: 'room',
    title: format(messages.title, { fill: printShare(fill) }),
    text: format(messages.together),
  };
  return [
    withFields(
      head,
      lazyFields({
        items: () => [section()?.text ?? ''],
        table: () => section()?.table ?? { columns: [], rows: [] },
      }),
    ),
  ];
}
