/** What a step of a runbook is made of. An action's commands and its effect come from the same values. */

import { type Message, message, type Template, tr } from '../../base/messages/message';
import type { Description } from '../../model/description/describe';
import type { MasterKey } from './encryption/master-key';
import type { Objects } from './kubectl-objects';
import type { StoredTopology } from './stored-topology';

/** How commands reach a cluster. What is empty or absent becomes a shell variable. */
export interface Access {
  readonly platform: 'tiup' | 'kubernetes';
  /** TiDB Operator v1 where it is absent. */
  readonly operator?: 'v1' | 'v2';
  readonly cluster: string;
  readonly namespace?: string;
  /** The namespaces of the Pods that are not in `namespace`, by their ids. */
  readonly podNamespaces?: ReadonlyMap<string, string>;
  readonly version: string;
  /** A member that is up: `ADDR:PORT`, on Kubernetes its Pod. */
  readonly pdAddress?: string;
  readonly tidbAddress?: string;
  /** The components accept only TLS with a client certificate. */
  readonly hasTls?: boolean;
}

/** All that commands change. */
export interface ClusterState {
  /** The version, and what PD holds: settings, rules and the labels of the stores. */
  readonly cluster: Description;
  /** PD's settings as text, by their path. It has at least those that are to change. */
  readonly pdSettings: ReadonlyMap<string, string>;
  /** What SQL sets, such as the options of a policy, by a name for it. */
  readonly sql: ReadonlyMap<string, string>;
  /** What TiUP has stored. Empty on Kubernetes. */
  readonly topology: StoredTopology;
  /** What Kubernetes has stored. Empty with TiUP. */
  readonly objects: Objects;
  /** The ids of the nodes that do not answer. */
  readonly dead: ReadonlySet<string>;
  /** The key that the stored data needs, by `KeyHolder.id`. Where it is absent, that is the key in the configuration. */
  readonly masterKeys?: ReadonlyMap<string, MasterKey>;
  /** Absent until a recovery begins. */
  readonly recovery?: Recovery;
}

/** How far a recovery has come. Nodes are named by their ids. */
export interface Recovery {
  readonly stopped?: readonly string[];
  /** PD's members, once they are no longer those of the description. */
  readonly pdMembers?: readonly string[];
  /** What PD needs before TiKV may use it. */
  readonly pdNeeds?: 'pd-recover' | 'restart' | undefined;
  /** The stores that have not registered again since pd-recover. */
  readonly unregistered?: readonly string[];
  /** The stores that no Region waits for any more. */
  readonly givenUp?: readonly string[];
}

/** The state after an action, or what the action needs and does not have. `instead`: a way out of its own. */
export type Applied =
  | { readonly state: ClusterState }
  | { readonly refusal: Message; readonly instead?: Template };

export interface Action {
  /** For bash and dash. Each fails with an exit code if it is refused. */
  readonly commands: (access: Access) => readonly string[];
  /** Refuses what PD, TiDB or the deployer would refuse. */
  readonly apply: (state: ClusterState) => Applied;
  /** The actions that lead back to `before`, or what is destroyed. */
  readonly undo: (before: ClusterState) => readonly Action[] | Loss;
  /** For an action of a rollback: why it works only until its step has ended. */
  readonly expires?: Message;
}

/** What no command brings back. */
export interface Loss {
  readonly destroys: Message;
  /** Files on a disk. */
  readonly isData?: true;
  /** A value that the user notes before the step, and can set again by hand. */
  readonly isNoted?: true;
}

const unknownOld = tr(
  'The rollback needs the old value of {name}, which no file gives. Read it first with `{read}`, and set it back by hand.',
);

/** The rollback of a value that is unknown. `read`: the statement or command that shows it. */
export function toBeNoted(name: string, read: string): Loss {
  return { destroys: message(unknownOld, { name, read }), isNoted: true };
}

/** Plain text is a command that only reads. */
export type Command = Action | string;

export function commandLines(commands: readonly Command[], access: Access): string[] {
  return commands.flatMap((command) => (typeof command === 'string' ? command : command.commands(access)));
}

/** Returns the state in which these nodes answer again. */
export function withRevived(state: ClusterState, ids: readonly string[]): ClusterState {
  return { ...state, dead: new Set([...state.dead].filter((id) => !ids.includes(id))) };
}

/** A copy of a map with one value set, or taken out if it is undefined. */
export function withEntry<Value>(
  map: ReadonlyMap<string, Value>,
  key: string,
  value: Value | undefined,
): Map<string, Value> {
  const copy = new Map(map);
  if (value === undefined) copy.delete(key);
  else copy.set(key, value);
  return copy;
}
