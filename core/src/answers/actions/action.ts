/**
 * Defines the actions that make up a step of a runbook. An action prints shell commands and applies their effect to a
 * model of the cluster. Both come from the same values.
 */

import { type Message, message, type Template, tr } from '../../base/messages/message';
import type { Description } from '../../model/description/describe';
import type { MasterKey } from './encryption/master-key';
import type { Objects } from './kubectl-objects';
import type { StoredTopology } from './stored-topology';

/** The names and addresses that commands need to reach a cluster. An empty or absent value becomes a shell variable. */
export interface Access {
  readonly platform: 'tiup' | 'kubernetes';
  /** The major version of TiDB Operator. The default is v1. */
  readonly operator?: 'v1' | 'v2';
  readonly cluster: string;
  readonly namespace?: string;
  /** The namespace of each Pod that is outside `namespace`, by the Pod's id. */
  readonly podNamespaces?: ReadonlyMap<string, string>;
  readonly version: string;
  /** A PD member that is up, as `ADDR:PORT`. On Kubernetes it is the id of the member's Pod. */
  readonly pdAddress?: string;
  readonly tidbAddress?: string;
  /** True if the components accept only TLS with a client certificate. */
  readonly hasTls?: boolean;
}

/** The model of everything that commands can change in a cluster. */
export interface ClusterState {
  /** The description with the version and PD's state: settings, rules and the labels of the stores. */
  readonly cluster: Description;
  /** PD's settings as text, by path. The map has at least the settings that will change. */
  readonly pdSettings: ReadonlyMap<string, string>;
  /** The values that SQL statements set, such as the options of a policy, by entry name. */
  readonly sql: ReadonlyMap<string, string>;
  /** The topology that TiUP has stored. Empty on Kubernetes. */
  readonly topology: StoredTopology;
  /** The objects that Kubernetes has stored. Empty with TiUP. */
  readonly objects: Objects;
  /** The ids of the nodes that do not answer. */
  readonly dead: ReadonlySet<string>;
  /** The master key that the stored data needs, by `KeyHolder.id`. The default is the key in the configuration. */
  readonly masterKeys?: ReadonlyMap<string, MasterKey>;
  /** The progress of a recovery. Undefined until a recovery begins. */
  readonly recovery?: Recovery;
}

/** The progress of a recovery. Nodes are named by their ids. */
export interface Recovery {
  readonly stopped?: readonly string[];
  /** PD's members. Undefined while they are still the members in the description. */
  readonly pdMembers?: readonly string[];
  /** The step that PD still needs before TiKV may use it. */
  readonly pdNeeds?: 'pd-recover' | 'restart' | undefined;
  /** The stores that have not registered again since pd-recover. */
  readonly unregistered?: readonly string[];
  /** The lost stores that have been removed from the Regions' quorums. */
  readonly givenUp?: readonly string[];
}

/** The state after an action, or the reason why the action is refused. `instead` suggests an alternative. */
export type Applied =
  | { readonly state: ClusterState }
  | { readonly refusal: Message; readonly instead?: Template };

export interface Action {
  /** Returns the command lines, for bash and dash. A command that is refused exits with an error code. */
  readonly commands: (access: Access) => readonly string[];
  /** Returns the new state, or a refusal if PD, TiDB or the deployer would refuse the commands. */
  readonly apply: (state: ClusterState) => Applied;
  /** Returns the actions that restore `before`, or a `Loss` if the action cannot be undone. */
  readonly undo: (before: ClusterState) => readonly Action[] | Loss;
  /** For an action in a rollback, the reason why the action works only until its step has ended. */
  readonly expires?: Message;
}

/** Describes what an action destroys and no command can restore. */
export interface Loss {
  readonly destroys: Message;
  /** True if files on a disk are destroyed. */
  readonly isData?: true;
  /** True if the user can note the old value before the step and set it again by hand. */
  readonly isNoted?: true;
}

const unknownOld = tr(
  'The rollback needs the old value of {name}, which no file gives. Read it first with `{read}`, and set it back by hand.',
);

/** Returns the `Loss` for a value whose old state is unknown. `read` is the statement or command that shows the value. */
export function toBeNoted(name: string, read: string): Loss {
  return { destroys: message(unknownOld, { name, read }), isNoted: true };
}

/** An action, or the text of a read-only command. */
export type Command = Action | string;

export function commandLines(commands: readonly Command[], access: Access): string[] {
  return commands.flatMap((command) => (typeof command === 'string' ? command : command.commands(access)));
}

/** Returns the state in which these nodes answer again. */
export function withRevived(state: ClusterState, ids: readonly string[]): ClusterState {
  return { ...state, dead: new Set([...state.dead].filter((id) => !ids.includes(id))) };
}

/** Returns a copy of `map` with one entry set, or deleted if `value` is undefined. */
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
