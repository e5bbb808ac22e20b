/**
 * Defines the actions that make up a step of a runbook. An action prints shell commands and applies their effect to a
 * model of the cluster. The commands and the effect come from the same values, so they cannot disagree.
 */

import type { Role } from '../../base/facts/roles';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import type { SshLogin } from '../../input/cluster/cluster';
import type { Description } from '../../model/description/describe';
import type { GitOpsOwner } from '../../model/difference/gitops-owner';
import type { KubernetesObjects } from '../../model/difference/kubectl-objects';
import type { MasterKey } from './encryption/master-key';
import { chained } from './shell';
import type { StoredTopology } from './stored-topology';

/** The names and addresses that commands need to reach a cluster. An empty or absent value becomes a shell variable. */
export interface ClusterAccess {
  readonly platform: 'tiup' | 'kubernetes';
  /** The major version of TiDB Operator. The default is v1. */
  readonly operator?: 'v1' | 'v2';
  /** The name of the cluster in TiUP or Kubernetes. */
  readonly cluster: string;
  readonly namespace?: string;
  /** The label `app.kubernetes.io/instance` of the Pods of the TidbCluster `cluster`, if it is not that name. */
  readonly instanceLabel?: string;
  /** Set if Flux or Argo CD manages the cluster's objects. */
  readonly owner?: GitOpsOwner;
  /** The namespace of each Pod that is outside `namespace`, by the Pod's id. */
  readonly podNamespaces?: ReadonlyMap<string, string>;
  /** The shell variable that holds kubectl's context. Absent if all objects are in one Kubernetes cluster. */
  readonly context?: string;
  /** The same variable for each object, by its `objectKey`, and for each Pod, by its id. */
  readonly contexts?: ReadonlyMap<string, string>;
  /** The shell variables that commands have in place of guessed Pods, by the Pod's id. */
  readonly podVariables?: ReadonlyMap<string, string>;
  readonly version: string;
  /** A PD member that is up, as `ADDR:PORT`. On Kubernetes it is the id of the member's Pod. */
  readonly pdAddress?: string;
  /** The port on which PD listens in its Pod, if it is not the usual one. */
  readonly pdPort?: number;
  readonly tidbAddress?: string;
  /** True if the components accept only TLS with a client certificate. */
  readonly hasTls?: boolean;
  readonly sshLogin?: SshLogin | undefined;
  /** The nodes that are down already. The checks of a planned stop count them as absent, and do not wait for them. */
  readonly down?: readonly NamedNode[];
  /** PD's ids of the stores whose leaders are evicted already. A planned stop accepts those evictions, and leaves them. */
  readonly evictedStores?: readonly number[];
  /** The flags of `kubectl get pod` that together list all Pods of the cluster. */
  readonly podQueries?: readonly string[];
}

/** A node with the names by which the deployer and PD know it. */
export interface NamedNode {
  readonly id: string;
  readonly role: Role;
  /** The address of a store, or the name or address of a PD member. On Kubernetes it is the id. */
  readonly inPd: string;
  readonly holdsRegions: boolean;
}

/** The model of everything that commands can change in a cluster. */
export interface ClusterState {
  /** The description. Actions change its version, PD's settings and rules, and the labels of the stores. */
  readonly described: Description;
  /** PD's settings as text, by dotted key. The map has at least the settings that will change. */
  readonly pdSettings: ReadonlyMap<string, string>;
  /** The values that SQL statements have set. A key names what was set: `POLICY p1` maps to that policy's options. */
  readonly sql: ReadonlyMap<string, string>;
  /** The topology that TiUP has stored. Empty on Kubernetes. */
  readonly topology: StoredTopology;
  /** The objects that Kubernetes has stored. Empty with TiUP. */
  readonly objects: KubernetesObjects;
  /** The ids of the nodes that do not answer. */
  readonly dead: ReadonlySet<string>;
  /**
   * The master key that opens the encrypted data, by the id of the store or set of Pods (`KeyHolder.id`). Without an
   * entry, the key in the configuration opens the data.
   */
  readonly masterKeys?: ReadonlyMap<string, MasterKey>;
  /** The progress of a recovery from a lost PD majority or lost Region quorums. Undefined until a recovery begins. */
  readonly recovery?: RecoveryProgress;
}

/** The progress of a recovery. Nodes are named by their ids. */
export interface RecoveryProgress {
  /** The nodes that the recovery has stopped and not yet started again. */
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
export type ActionResult =
  { readonly state: ClusterState } | { readonly refusal: Message; readonly instead?: Template };

/** An operation on a cluster. */
export interface Action {
  /** Returns the command lines, for bash and dash. A command that is refused exits with an error code. */
  readonly commands: (access: ClusterAccess) => readonly string[];
  /** Returns the new state, or a refusal if PD, TiDB, TiUP or Kubernetes would refuse the commands. */
  readonly apply: (state: ClusterState) => ActionResult;
  /** Returns the actions that restore `before`, or an `ActionDamage` if the action cannot be undone. */
  readonly undo: (before: ClusterState) => readonly Action[] | ActionDamage;
  /** Set on an undo action that stops working once the original step has finished. The message says why. */
  readonly expires?: Message;
  /** True if the commands may run only after those of the step's earlier such actions have succeeded. */
  readonly isInTurn?: true;
}

/** Describes what an action destroys and no command can restore. */
export interface ActionDamage {
  readonly destroys: Message;
  /** Set if files on a disk are destroyed. It names their owner, such as `Grafana`. */
  readonly dataOf?: string;
  /** True if the user can note the old value before the step and set it again by hand. */
  readonly isNoted?: true;
}

const unknownOldValue = tr(
  'The rollback needs the old value of {name}, which no file gives. Read it first with `{read}`, and set it back by hand.',
);

/**
 * Returns the `ActionDamage` for overwriting a value that is in none of the files. `read` is a statement or command that prints
 * the value.
 */
export function lossOfUnknownValue(name: string, read: string): ActionDamage {
  return { destroys: message(unknownOldValue, { name, read }), isNoted: true };
}

/** An action, or the text of a read-only command. */
export type Command = Action | string;

/** Returns an action that only reads or waits, so there is nothing to undo. */
export function readOnly(commands: Action['commands']): Action {
  return { commands, apply: (state) => ({ state }), undo: () => [] };
}

/** Returns the lines of the commands. Actions that take turns become one command, because a pasted block goes on after an error. */
export function commandLines(commands: readonly Command[], access: ClusterAccess): string[] {
  const lines = commands.map((one) => (typeof one === 'string' ? [one] : one.commands(access)));
  const turns = commands.map((one) => typeof one !== 'string' && one.isInTurn === true);
  const [from, to] = [turns.indexOf(true), turns.lastIndexOf(true) + 1];
  if (from < 0) return lines.flat();
  return [...lines.slice(0, from).flat(), chained(lines.slice(from, to).flat()), ...lines.slice(to).flat()];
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
