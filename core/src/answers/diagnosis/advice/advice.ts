/** Defines the types from which the next steps for a troubled cluster are built. */

import type { Message, Wording } from '../../../base/messages/message';
import type { RecoveryProcedure } from '../../../model/results/next-step';
import type { Action, Command } from '../../actions/action';
import type { ClusterTrouble } from './trouble';

/** One step of advice, before its commands are printed. */
export interface Advice {
  readonly title: Message;
  readonly commands: readonly Command[];
  /** A warning that is shown with the step: when to skip it, or what not to do. */
  readonly unless?: Message;
  /** True if the step is needed only if the failed nodes do not come back. */
  readonly isFallback?: true;
  /** Set if the step makes sense only with the others of this procedure. */
  readonly procedure?: RecoveryProcedure;
  /** The ids of the nodes that the step deals with. The default is `bringsBack`. */
  readonly nodes?: readonly string[];
  /** If the step only restarts failed nodes, their ids. */
  readonly bringsBack?: readonly string[];
}

/** The input of every function that gives advice. */
export interface AdviceContext {
  readonly trouble: ClusterTrouble;

  /** Lists nodes for a sentence: the first few by name, and the count of the rest. */
  readonly listNames: (addresses: readonly string[]) => Wording;

  /** Works like `listNames`, with "store" or "stores" before the names. */
  readonly listStores: (addresses: readonly string[]) => Wording;
}

/** Returns the advice for one kind of trouble, or an empty list if that trouble is absent. */
export type Adviser = (context: AdviceContext) => readonly Advice[];

/** Returns a list with the action for `nodes`, or an empty list if there are no nodes. */
export function actionIfAny<Target>(
  nodes: readonly Target[],
  action: (nodes: readonly Target[]) => Action,
): Action[] {
  return nodes.length === 0 ? [] : [action(nodes)];
}

export function asProcedure(procedure: RecoveryProcedure, steps: readonly Advice[]): Advice[] {
  return steps.map((step) => ({ ...step, procedure }));
}
