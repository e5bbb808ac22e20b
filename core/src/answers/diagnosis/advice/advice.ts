/** Defines the types from which the next steps for a troubled cluster are built. */

import type { Message, Wording } from '../../../base/messages/message';
import type { Action, Command } from '../../actions/action';
import type { Trouble } from './trouble';

/** One step of advice, before its commands are printed. */
export interface Advice {
  readonly title: Message;
  readonly commands: readonly Command[];
  readonly unless?: Message;
  readonly isFallback?: true;
  /** The ids of the nodes, if the step only restarts them. */
  readonly bringsBack?: readonly string[];
}

/** The input of every `Case`. */
export interface Situation {
  readonly trouble: Trouble;

  /** Returns names for a sentence: the first few, and the count of the rest. */
  readonly names: (addresses: readonly string[]) => Wording;
}

/** Returns the advice for one kind of trouble, or an empty list if that trouble is absent. */
export type Case = (situation: Situation) => readonly Advice[];

/** Returns a list with the action for `nodes`, or an empty list if there are no nodes. */
export function forAny<One>(nodes: readonly One[], action: (nodes: readonly One[]) => Action): Action[] {
  return nodes.length === 0 ? [] : [action(nodes)];
}
