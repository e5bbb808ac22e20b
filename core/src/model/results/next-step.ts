import type { Words } from '../../base/messages/rendered';

/** A recommended next action for the current state. Lists of steps are in the order of execution. */
export interface NextStep {
  readonly title: Words;
  /** Shell commands. `${NAME}` is a placeholder for a value that no file gives. */
  readonly commands: readonly string[];
  /** Lines to run before the commands: the variables and shell functions that no earlier step has needed. */
  readonly setup?: readonly Words[];
  /** When not to take the step, or what not to do meanwhile. */
  readonly unless?: Words;
  /** The keys of the plan that the step asks the user to fill in. */
  readonly keys?: readonly string[];
  /** True if the step is only for a zone or a rack that never comes back. A short answer leaves it out. */
  readonly isFallback?: true;
}
