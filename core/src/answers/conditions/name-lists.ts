/** Lists the names of nodes in a sentence. */

import {
  type Language,
  type Message,
  message,
  render,
  type Template,
  trAs,
} from '../../base/messages/message';
import { joinList, punctuation } from '../../base/messages/punctuation';
import type { Node } from '../../model/description/nodes';

export type AddAssumption = (template: Template, args?: Message['args']) => unknown;

/** Names that a sentence lists before it counts the rest. */
const namesMax = 5;
const andMore = trAs('with the total', '{names} and {count} more');

export function nameOf(node: Node | undefined): string[] {
  return node === undefined ? [] : [node.name];
}

export function listed(names: readonly string[], language: Language): string {
  if (names.length <= namesMax) return joinList(names, language);
  const shown = names.slice(0, namesMax).join(punctuation(language).comma);
  const args = { names: shown, count: names.length - namesMax, all: names.length };
  return render(message(andMore, args), language);
}
