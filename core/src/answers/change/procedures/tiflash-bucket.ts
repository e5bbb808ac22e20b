/**
 * Handles a move of TiFlash to another S3 location. A restart does not move the stored objects, and TiDB documents no
 * way to copy them. So all TiFlash nodes are replaced and the replicas are rebuilt from TiKV. This file adds the
 * preconditions, risks and refusals of such a move. Source: docs.pingcap.com, tiflash-disaggregated-and-s3.
 */

import { type Message, message, tr } from '../../../base/messages/message';
import { s3LocationKeys, s3LocationMove } from '../../../model/difference/s3-location';
import type { Phase, RefusalKind, Runbook } from '../runbook';

const messages = {
  ready: tr(
    'The bucket of {to} exists, the TiFlash nodes may read and write it, and no other cluster uses that root.',
  ),
  unavailable: tr(
    'TiFlash serves no query until its replicas are rebuilt in {to}. Meanwhile TiKV takes those queries, and sends all data of the tables to TiFlash again. At the end, set the TiFlash replicas again for every table that had them, even if no step names it.',
  ),
  onlyComputeNodes: tr(
    'These files have only Compute Nodes. They find data in the new location only once the Write Nodes have moved there.',
  ),
  leftOver: tr(
    'No step deletes the objects in {from}. Delete them once the new replicas are available, unless {to} is another address of the same location.',
  ),
};

const unknownLocation: RefusalKind = {
  reason: tr(
    'Only one of the files has {subject}, so it is unknown whether TiFlash would still find its data.',
  ),
  instead: tr('Write the endpoint, the bucket and the root into both files.'),
};

/** Returns the preconditions of the step that drops the TiFlash replicas before a move. */
export function bucketConditions({ difference: { before, after } }: Runbook): Message[] {
  const move = s3LocationMove(before, after);
  return move === undefined ? [] : [message(messages.ready, move)];
}

/** Adds the risks of a move. Refuses the change if only one side states a part of the Write Nodes' S3 location. */
export const checkBucketMove: Phase = (runbook) => {
  const { before, after, settings } = runbook.difference;
  const move = s3LocationMove(before, after);
  if (move !== undefined)
    runbook.risks.push(message(messages.unavailable, move), message(messages.leftOver, move));
  const changed = settings.filter(({ key }) => s3LocationKeys.includes(key));
  if (changed.length > 0 && after.instances.every(({ tiflashMode }) => tiflashMode !== 'write'))
    runbook.risks.push(message(messages.onlyComputeNodes));
  const statedOnOneSide = changed.find(
    ({ before: oldValue, after: newValue, instances }) =>
      (oldValue === undefined || newValue === undefined) &&
      instances.some(({ tiflashMode }) => tiflashMode === 'write'),
  );
  if (statedOnOneSide !== undefined)
    runbook.refuse(unknownLocation, statedOnOneSide.key, {}, statedOnOneSide.at);
};
