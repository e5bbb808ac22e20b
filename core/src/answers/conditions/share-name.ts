/** Names a share in the words that people use for it. */

import { type Message, message, type Template, tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';

const percentage = tr('{share}');

const fractions: readonly (readonly [share: number, name: Template])[] = [
  [1 / 4, tr('A quarter')],
  [1 / 3, tr('A third')],
  [1 / 2, tr('Half')],
  [2 / 3, tr('Two thirds')],
  [1, tr('All')],
];

/** Prints a fraction as a percentage, or as a word if it rounds to one of `fractions`: 50 % becomes "Half". */
export function shareName(share: number): Message {
  const printed = printShare(share);
  const [, name] = fractions.find(([fraction]) => printShare(fraction).text === printed.text) ?? [];
  return message(name ?? percentage, { share: printed });
}
