/** Lists the names of nodes in a sentence. */

import { type Message, message, trAs } from '../../base/messages/message';
import { joined, listOf } from '../../base/messages/punctuation';

const andMore = trAs('with the total', '{names} and {count} more');

/** Lists up to `most` names, and counts the rest. */
export function listed(names: readonly string[], most = 5): Message {
  if (names.length <= most) return listOf(names);
  const shown = joined(names.slice(0, most), 'comma');
  return message(andMore, { names: shown, count: names.length - most, all: names.length });
}
