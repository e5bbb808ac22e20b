/** Words the account of what fills TiKV's disks, for `why`, `size` and the report. */

import { formatIn, type Language, tr } from '../../../base/messages/message';
import { naturalByteFamily, printBytes } from '../../../base/units/print';
import { partTitle } from '../../../model/budgets/part-names';
import type { DiskContents } from '../../../model/results/size/disk-contents';
import type { Table } from '../../summary';
import { barCell, leftColumn, rightColumn } from '../parts';

const messages = {
  each: tr('On each disk of {size}'),
  one: tr('On the fullest disk ({size})'),
  other: tr('These are often logs or backups'),
};

/** Returns the parts of the disk with their bars, or undefined if the input does not show them. */
export function diskContentsTable(contents: DiskContents, language: Language): Table | undefined {
  const { disk, isTypical, otherFiles } = contents;
  const format = formatIn(language);
  if (disk === undefined || otherFiles === 'unseen') return undefined;
  const print = (bytes: number) => printBytes(bytes, naturalByteFamily(disk.sizeBytes));
  const title = format(isTypical ? messages.each : messages.one, {
    size: print(disk.sizeBytes),
  });
  // pd-ctl rounds its sizes, which can leave a few bytes for a part that does not exist.
  const parts = disk.parts.filter(({ bytes }) => bytes > disk.sizeBytes / 1000);
  return {
    columns: [leftColumn(title), rightColumn(''), leftColumn(''), leftColumn('')],
    rows: parts.map(({ name, bytes }) => [
      format(partTitle(name)),
      print(bytes),
      barCell(Math.min(1, bytes / disk.sizeBytes), 20),
      name === 'other' && otherFiles === 'large' ? format(messages.other) : '',
    ]),
  };
}
