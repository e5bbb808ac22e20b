/**
 * Holds the sentences that explain why a setting cannot simply be changed with a restart, for hovers and error
 * messages. `{subject}` is the name of the setting.
 */

import { type Template, tr } from '../../../base/messages/message';
import type { ChangeDirection, ChangeProcedure, ImmutabilityReason } from './change-class';
import type { Hazard } from './hazards';

/** The explanation of each reason why a setting can never change. */
export const immutabilityExplanations: Readonly<Record<ImmutabilityReason, Template>> = {
  bootstrap: tr('{subject} takes effect only when a cluster is created. A restart would change nothing.'),
  format: tr('{subject} decides how data is stored, and cannot change for data that exists.'),
  files: tr('A node’s files depend on {subject}. With another value it does not start, or loses data.'),
  blobs: tr(
    'TiKV does not start without Titan while blob files are left. Since v7.6, new stores have Titan on unless {subject} is false.',
  ),
  identity: tr('The nodes find each other by {subject}, so it cannot change for a node that exists.'),
  peers: tr('All nodes need the same {subject} at the same time, so a rolling restart cannot change it.'),
};

/** The explanation of each change that takes several steps. */
export const procedureExplanations: Readonly<Record<ChangeProcedure, Template>> = {
  'api-version': tr(
    '{subject} decides how data is stored. It changes only on all stores together, and while they hold only TiDB’s data.',
  ),
  encryption: tr(
    'A restart alone cannot change {subject} safely: encrypted data still needs the master key that it was written with.',
  ),
  tls: tr(
    'A rolling restart cannot set or remove {subject}: nodes with and without TLS cannot talk to each other.',
  ),
  'tiflash-bucket': tr(
    'A restart alone cannot change {subject}: TiFlash’s data stays at the old location in S3.',
  ),
  'ticdc-architecture': tr(
    'A restart alone cannot change {subject}: all TiCDC nodes must switch together, while the changefeeds are paused.',
  ),
};

/** The explanation of each exception, in which a restart is enough after all. */
export const directionExplanations: Readonly<Record<ChangeDirection, Template>> = {
  'switched-on': tr('A restart can switch it on.'),
  raised: tr('A restart can raise it.'),
  appended: tr('A restart can add directories at the end.'),
  'first-set': tr('A restart can set it for the first time.'),
  replaced: tr('A restart can replace one file by another.'),
  'taken-out': tr('It can be taken out of the file.'),
};

/** The explanation of each way in which a change can do harm. */
export const hazardExplanations: Readonly<Record<Hazard, Template>> = {
  address: tr(
    'A change of {subject} can cut off the clients and nodes that connect today. Check that they can still connect.',
  ),
  login: tr('A change of {subject} can lock users out, or let others in. Check who logs in, and how.'),
  requests: tr(
    'A change of {subject} can make reads, writes or DDL fail that work today. Try it with your applications first.',
  ),
  throttling: tr(
    'A change of {subject} can make TiKV throttle or stall writes under today’s load. Try it on one store first.',
  ),
  logging: tr(
    'With {subject}, TiDB logs every statement, which slows queries and can fill the disk. Switch it off again soon.',
  ),
  data: tr('A change of {subject} can lose data, or give wrong results. Take a backup first.'),
  secret: tr(
    'A change of {subject} takes a Secret from the Pods. Check that they can still pull their images, start and connect.',
  ),
  unknown: tr(
    'Stored data, clients or other nodes may depend on {subject}, so Regionwise cannot tell whether a change is safe.',
  ),
};
