/**
 * TiFlash moves to another place in S3. A restart moves no object, and TiDB documents no way to copy them. So the replicas
 * are built anew from TiKV, by the steps for a change of architecture. Source: docs.pingcap.com, tiflash-disaggregated-and-s3.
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

/** What must hold before the replicas are dropped. */
export function bucketConditions({ difference: { before, after } }: Runbook): Message[] {
  const move = movedPlace(before, after);
  return move === undefined ? [] : [message(messages.ready, move)];
}

/** Names what a move costs, and refuses a restart with a place that cannot be compared. */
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
