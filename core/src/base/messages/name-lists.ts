/** Lists names in a sentence. */

import { type Message, message, trAs } from './message';
import { joined, listOf } from './punctuation';

/**
 * The end of a shortened list. `{count}` is the number of omitted names. A translation may show the total, `{all}`,
 * instead.
 */
const andMore = trAs('with the total', '{names} and {count} more');

/** Lists up to `maxNames` names, and counts the rest. */
export function abbreviatedList(names: readonly (Message | string)[], maxNames = 5): Message {
  if (names.length <= maxNames) return listOf(names);
  const shown = joined(names.slice(0, maxNames), 'comma');
  return message(andMore, { names: shown, count: names.length - maxNames, all: names.length });
}
