import type { Message } from '../../../base/messages/message';

/** What is wrong with a state on the way, and with neither end of the change. */
export interface Flaw {
  /** The same for one flaw in all states: a rule's code, or `survive zone`. */
  readonly key: string;
  /** `refused`: the deployer or a server does not take the state. `objective`: a failure is no longer survived. */
  readonly harm: (typeof harms)[number];
  /** The percentage of the memory that block caches take, where that is the flaw. */
  readonly share?: number;
  /** Whole sentences. */
  readonly why: Message;
}

/** The mildest first. */
export const harms = ['warning', 'objective', 'error', 'refused'] as const;

export interface PassingFlaw extends Flaw {
  /** The numbers of the step that brings it and of the step that ends it. */
  readonly from: number;
  readonly to: number;
}
