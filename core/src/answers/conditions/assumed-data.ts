/** Names the amount of data that a time rests on, where no file states one. */

import { type Message, message, tr, type Wording } from '../../base/messages/message';
import { joined } from '../../base/messages/punctuation';
import { printBytes, printShare } from '../../base/units/print';
import { withAssumedData } from '../../model/capacity/losses/assumed-fill';
import type { Description } from '../../model/description/describe';

const messages = {
  clause: tr('assuming {bytes} on disk, with the disks {fill} full'),
  note: tr(
    'The time to move data is an estimate, {assuming}. To give the real size, set workload.sizeOnDisk in the plan file.',
  ),
};

/** Returns a clause such as `assuming 5.4 TB on disk, with the disks 60 % full`, or undefined if the amount of data is known. */
export function assumedData(described: Description): Message | undefined {
  const { data, demand } = withAssumedData(described);
  if (data.assumedFill === undefined) return undefined;
  const bytes = data.regions * data.copyBytes * Math.max(1, demand.subject.copies);
  return message(messages.clause, {
    bytes: printBytes(bytes, 'decimal', 'rough'),
    fill: printShare(data.assumedFill),
  });
}

/** Returns a time, followed by the clause of `assumedData` if there is one. */
export function timeAssuming(time: Wording, assuming: Wording | undefined): Wording {
  return assuming === undefined ? time : joined([time, assuming], 'clause');
}

/** Returns the note that names the assumed amount, and asks for the real one. */
export function assumedDataNote(assuming: Wording): Message {
  return message(messages.note, { assuming });
}
