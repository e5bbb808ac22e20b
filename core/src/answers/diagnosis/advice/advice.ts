import type { Message, Wording } from '../../../base/messages/message';
import type { Action, Command } from '../../actions/action';
import type { Trouble } from './trouble';

/** A step before its commands are printed. */
export interface Advice {
  readonly title: Message;
  readonly commands: readonly Command[];
  readonly unless?: Message;
  readonly isFallback?: true;
  /** The ids of the nodes, where the step only starts them again. */
  readonly bringsBack?: readonly string[];
}

/** What every case looks at. */
export interface Situation {
  readonly trouble: Trouble;

  /** Names for a sentence: the first few, and how many more. */
  readonly names: (addresses: readonly string[]) => Wording;
}

/** One kind of trouble, and what helps; nothing where it is not there. */
export type Case = (situation: Situation) => readonly Advice[];

/** The action for some nodes; none where there are none. */
export function forAny<One>(nodes: readonly One[], action: (nodes: readonly One[]) => Action): Action[] {
  return nodes.length === 0 ? [] : [action(nodes)];
}
