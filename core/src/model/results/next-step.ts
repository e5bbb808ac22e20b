import type { Words } from '../../base/messages/rendered';

/** Several steps for nodes that never come back: an unsafe recovery, the rebuilding of PD, both, or a replacement. */
export type RecoveryProcedure = 'recovery' | 'pd-recovery' | 'full-recovery' | 'replacement';

/**
 * A step that an answer recommends to the user. Lists of steps are in the order of execution. `Words` is text in the
 * user's language.
 */
export interface NextStep {
  readonly title: Words;
  /** Shell commands. `${NAME}` is a placeholder for a value that no file gives. A comment precedes a command that asks. */
  readonly commands: readonly Words[];
  /** Lines to run before the commands. They define the variables and shell functions that no earlier step has defined. */
  readonly setup?: readonly Words[];
  /** A caution: when not to take the step, or what to avoid while it runs. */
  readonly unless?: Words;
  /** The ids of the nodes that the step starts, removes, replaces or relieves. */
  readonly nodes?: readonly string[];
  /** The keys of the plan that the step asks the user to fill in. */
  readonly keys?: readonly string[];
  /** True if the step is needed only if what has failed never comes back. The short form of an answer leaves it out. */
  readonly isFallback?: true;
  /** Set if the step makes sense only with the others of this procedure. A first screen names the procedure instead. */
  readonly procedure?: RecoveryProcedure;
  /** True if the step keeps the cluster safe or undoes a setting, so that no screen may leave it out. */
  readonly isVital?: true;
  /** Set for the steps about a cut in the network, and for those that come before planned work. A step for `beforehand` prevents the trouble the next time. */
  readonly when?: 'now' | 'beforehand';
  /** The edit of `compare` that makes the step's change in the files. */
  readonly edit?: string;
}
