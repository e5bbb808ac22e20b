/** Defines the flaws that the intermediate states of a change can have. */

import type { Message } from '../../../base/messages/message';

/** A problem that an intermediate state of a change has, and that neither the start nor the end has. */
export interface Flaw {
  /** Identifies the flaw across states: a rule's code, or a text like `survive zone`. */
  readonly key: string;
  /** The severity. `refused`: the deployer or a server rejects the state. `objective`: a failure is no longer survived. */
  readonly harm: (typeof harms)[number];
  /** The percentage of memory that the block caches take, if that is the flaw. */
  readonly share?: number;
  /** The explanation, in whole sentences. */
  readonly why: Message;
}

/** The severities of a flaw, mildest first. */
export const harms = ['warning', 'objective', 'error', 'refused'] as const;

export interface PassingFlaw extends Flaw {
  /** The numbers of the step that introduces the flaw and of the step that ends it. */
  readonly from: number;
  readonly to: number;
}
