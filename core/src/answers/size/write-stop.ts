/** Predicts when writes stop if nothing is bought. That day tells a buyer more than a share of the disks does. */

import { type Message, message, tr } from '../../base/messages/message';
import type { Description } from '../../model/description/describe';
import { diskLimitsOf } from '../../model/disks/account/limits';
import { componentsWithUnknownDisks } from '../../model/disks/account/stated-disks';
import { isAnyDiskFullerThan } from '../../model/disks/fill-date';
import { deadlineName } from '../../model/results/size/dates';
import { firstTimeOf } from '../../model/sizing/forecast/deadline';
import { fileSystemShareOf } from '../../model/sizing/reserve';

const writesStop = tr(
  'Without more space, the disks are expected to last until {when}. TiKV then refuses writes.',
);

/** Returns the sentence, or undefined if the disks are of unknown size, are full today, or are not full in sight. */
export function writeStopText(described: Description, today: string | undefined): Message | undefined {
  const { subject, sheet, forecast } = described.demand;
  const { refusing } = diskLimitsOf(described, subject.shapes.tikv.diskBytes);
  if (componentsWithUnknownDisks(subject).includes('tikv') || !Number.isFinite(refusing)) return undefined;
  // The placeholder file and the file system's reserve take space too.
  const maxFill = refusing - fileSystemShareOf(subject) - (sheet.value('placeholder_share')?.mid ?? 0);
  const full = firstTimeOf(
    (month) => isAnyDiskFullerThan(described, maxFill, { month, end: 'mid' }),
    forecast,
  );
  return full?.month ? message(writesStop, { when: deadlineName(full.daysLeft, today) }) : undefined;
}
