/** Makes the statements of `size` in few words. */

import { message, tr, type Wording } from '../../../base/messages/message';
import type { Part, Topic } from '../../../model/results/statements/remark';
import { statementsOf } from '../parts';

type Text = Wording | false | null | undefined;

/** Returns a function that makes the statements of one part. They wait for `--all` unless `isNews`. */
const inPart =
  (part: Part, status?: 'warning') =>
  (id: string, topic: Topic, isNews: boolean, ...texts: Text[]) =>
    statementsOf({ id, topic, part, rank: isNews ? 'main' : 'detail', status }, ...texts);

export const reason = inPart('reason');
export const why = inPart('why');
export const warning = inPart('also', 'warning');
export const assumed = inPart('assumed');

/** Returns an action. `keys` are the keys of the plan file that it asks for. */
export function action(id: string, topic: Topic, text: Text, keys?: readonly string[]) {
  return statementsOf({ id, topic, part: 'todo', rank: 'main', step: keys && { commands: [], keys } }, text);
}

const stop = tr('{due}.');

/** Adds a full stop to a clause. */
export function sentenceOf(clause: Wording | undefined) {
  return clause && message(stop, { due: clause });
}
