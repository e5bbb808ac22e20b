/** Names the space that the file system is assumed to reserve, and says how to state a measured one. */

import { type Message, message, tr } from '../../../base/messages/message';
import { printShare } from '../../../base/units/print';
import type { Description } from '../../../model/description/describe';
import { diskFills } from '../../../model/disks/fills';
import { fileSystemShareOf } from '../../../model/sizing/reserve';
import { shownLimitOf } from '../holds/holds';
import { isUseMeasured } from './contents';

const messages = {
  assumed: tr(
    'The file system is assumed to reserve {share} of each TiKV disk, as a plain ext4 does. A measured observed.otherFiles replaces that. It is a store’s capacity less its available and its used space.',
  ),
  near: tr(
    'The file system (ext4) is assumed to reserve {share} of each disk. If yours reserves nothing, set observed.otherFiles to 0.',
  ),
};

/** Returns the assumption, unless nothing is assumed. */
export function fileSystemAssumptions({ demand }: Description): Message[] {
  const share = fileSystemShareOf(demand.subject);
  return share > 0 ? [message(messages.assumed, { share: printShare(share) })] : [];
}

/** Returns the note for the first screen, if a measured fill is so near its limit that the assumption may decide. */
export function fileSystemNoteOf(described: Description): Message | undefined {
  const share = fileSystemShareOf(described.demand.subject);
  if (share === 0 || !isUseMeasured(described)) return undefined;
  const fullest = diskFills(described).find(({ node }) => node.role === 'tikv');
  if (fullest === undefined) return undefined;
  const limit = shownLimitOf(described)?.fill ?? fullest.limits.lowSpace;
  return Math.abs(fullest.fill - limit) <= share
    ? message(messages.near, { share: printShare(share) })
    : undefined;
}
