/** Names the kinds of request and their hops, for the terminal and the drawing. */

import { type Message, message, type Template, tr, trAs } from '../../base/messages/message';
import type { Hop, RequestKind } from '../../model/network/hops';

const kindTitles: Readonly<Record<RequestKind, Template>> = {
  point: tr('Read by primary key'),
  read: trAs('a request', 'Read'),
  index: tr('Read through an index'),
  write: trAs('a request', 'Write'),
  transaction: tr('Transaction of 5 statements'),
};

const hopTitles: Readonly<Record<Hop['what'], Template>> = {
  timestamp: tr('Wait for a timestamp'),
  index: tr('Read the index'),
  read: tr('Read the row'),
  lock: tr('Lock a key'),
  prewrite: tr('Send the write'),
  commit: tr('Send the commit'),
  majority: tr('Reach a majority'),
};

export function kindTitle(kind: RequestKind): Message {
  return message(kindTitles[kind]);
}

export function hopTitle(what: Hop['what']): Message {
  return message(hopTitles[what]);
}
