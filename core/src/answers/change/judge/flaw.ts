/** Defines the flaws that the intermediate states of a change can have. */

import type { Message } from '../../../base/messages/message';

/** A problem that an intermediate state of a change has, and that neither the start nor the end has. */
export interface Flaw {
  /** Identifies the flaw across states: a rule's code, or a text like `survive zone`. */
  readonly key: string;
  /**
   * The severity. `warning` and `error` are findings of `check`. `objective` means that a failure is no longer
   * survived. `refused` means that the deployment tool or a server rejects the state.
   */
  readonly harm: (typeof harms)[number];
  /** The percentage of a machine's memory used by block caches. Set only for a flaw about oversized caches. */
  readonly share?: number;
  /** The explanation, in whole sentences. */
  readonly why: Message;
}

/** The severities of a flaw, mildest first. */
export const harms = ['warning', 'objective', 'error', 'refused'] as const;

/** A flaw with the steps during which it exists. */
export interface TemporaryFlaw extends Flaw {
  /** The numbers of the step that introduces the flaw and of the step that ends it. */
  readonly from: number;
  readonly to: number;
}
