/** Lists the names of nodes in a sentence. */

import { type Message, message, type Template, trAs } from '../../base/messages/message';
import { joined, listOf } from '../../base/messages/punctuation';
import type { Node } from '../../model/description/nodes';

export type AddAssumption = (template: Template, args?: Message['args']) => unknown;

/** Names that a sentence lists before it counts the rest. */
const namesMax = 5;
const andMore = trAs('with the total', '{names} and {count} more');

export function nameOf(node: Node | undefined): string[] {
  return node === undefined ? [] : [node.name];
}

export function listed(names: readonly string[]): Message {
  if (names.length <= namesMax) return listOf(names);
  const shown = joined(names.slice(0, namesMax), 'comma');
  const args = { names: shown, count: names.length - namesMax, all: names.length };
  return message(andMore, args);
}
