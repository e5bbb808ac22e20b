/**
 * Handles a move of TiFlash to another S3 location. A restart moves no object, and TiDB documents no way to copy the
 * objects. So the replicas are rebuilt from TiKV, with the same steps as for a change of architecture. Source:
 * docs.pingcap.com, tiflash-disaggregated-and-s3.
 */

import { type Message, message, tr } from '../../../base/messages/message';
import { movedPlace, placeKeys } from '../difference/s3-place';
import type { Phase, RefusalKind, Runbook } from '../runbook';

const messages = {
  ready: tr(
    'The bucket of {to} exists, the TiFlash nodes may read and write it, and no other cluster uses that root.',
  ),
  unavailable: tr(
    'TiFlash serves no query until its replicas are built anew in {to}. Meanwhile TiKV takes those queries, and sends all data of the tables again. Give the replicas back also to tables that no step names.',
  ),
  readers: tr(
    'These files have only Compute Nodes. They find data in the new place only once the Write Nodes have moved there.',
  ),
  leftOver: tr(
    'No step deletes the objects in {from}. Delete them once the new replicas are available, unless {to} is another address of the same place.',
  ),
};

const unknownPlace: RefusalKind = {
  reason: tr(
    'Only one of the files has {subject}, so it is unknown whether TiFlash would still find its data.',
  ),
  instead: tr('Write the endpoint, the bucket and the root into both files.'),
};

/** Returns the preconditions for dropping the replicas. */
export function bucketConditions({ difference: { before, after } }: Runbook): Message[] {
  const move = movedPlace(before, after);
  return move === undefined ? [] : [message(messages.ready, move)];
}

/** Adds the risks of a move, and refuses a restart if the old and new S3 locations cannot be compared. */
export const bucketMove: Phase = (book) => {
  const { before, after, settings } = book.difference;
  const move = movedPlace(before, after);
  if (move !== undefined)
    book.risks.push(message(messages.unavailable, move), message(messages.leftOver, move));
  const changed = settings.filter(({ key }) => placeKeys.includes(key));
  if (changed.length > 0 && after.instances.every(({ tiflashMode }) => tiflashMode !== 'write'))
    book.risks.push(message(messages.readers));
  const open = changed.find(
    ({ before: old, after: now, instances }) =>
      (old === undefined || now === undefined) &&
      instances.some(({ tiflashMode }) => tiflashMode === 'write'),
  );
  if (open !== undefined) book.refuse(unknownPlace, open.key, {}, open.at);
};
