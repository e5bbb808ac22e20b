import type { Words } from '../../base/messages/rendered';

/** What to do next in the state that was reached. Steps stand in the order of doing. */
export interface NextStep {
  readonly title: Words;
  /** Ready for a shell. `${NAME}` stands for what no file gives. */
  readonly commands: readonly string[];
  /** Lines to run before the commands: the variables and shell functions that no earlier step has needed. */
  readonly setup?: readonly Words[];
  /** When not to do it, or what not to do meanwhile. */
  readonly unless?: Words;
  /** The keys of the plan that it asks to fill in. */
  readonly keys?: readonly string[];
  /** Only for a zone or a rack that never comes back. A short answer leaves it out. */
  readonly isFallback?: true;
}
