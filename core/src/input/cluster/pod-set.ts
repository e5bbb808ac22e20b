/** Defines the sets of Pods in a Kubernetes manifest, and how they are scheduled. */

import type { Role } from '../../base/facts/roles';
import type { MapNode, Place, ScalarNode } from '../../base/text/tree/node';
import type { Pod, PodTerm, Requirement, SpreadTerm } from '../../engines/scheduler/model';
import type { Sourced } from './source';

/** A set of identical Pods: a component of a TidbCluster, or a group of TiDB Operator v2. */
export interface PodSet {
  readonly role: Role;
  /** The name in the manifest, such as `spec.tikv` or `TiKVGroup kv`. */
  readonly name: string;
  /** The ids of its instances. */
  readonly instances: readonly string[];
  /** The place of `replicas`, the number of Pods. If the manifest omits it, the place of the set's name. */
  readonly countAt: Place;
  /** The place of the token that names the set. */
  readonly head: Place;
  /** The map that describes the Pods: `spec.tikv`, or a group's `spec.template.spec`. */
  readonly pods: MapNode;
  /** The enclosing `spec`. Its settings are the fallback for those that `pods` lacks. */
  readonly spec: MapNode;
  readonly constraints: Constraints;
  readonly scheduling: PodScheduling;
  readonly container: Container;
  /** The Pod of a TidbCluster's discovery service, which a new PD waits for. Only the first set of the TidbCluster has it. */
  readonly discovery?: Pick<PodSet, 'constraints' | 'container'>;
  /** The server's configuration. It is here as well as in the instances, because a set of unknown size has no instances. */
  readonly config: MapNode | undefined;
  /** True if another file has the ConfigMap of a set without `config`. Its settings are not read. */
  readonly hasConfigElsewhere?: true;
  /** The configuration of the TiKV learner that runs inside TiFlash. Undefined for other roles. */
  readonly learnerConfig: MapNode | undefined;
  readonly failover?: PodFailover | undefined;
  /** The volumes that a TidbCluster's `status` shows, in the order of `instances`. A new Pod has none. */
  readonly claims?: readonly (Claims | undefined)[];
}

/** The volumes of one Pod, by the names of their claim templates. */
export type Claims = ReadonlyMap<string, SavedClaim>;

/** A volume that exists. `requestedBytes` is what the manifest asked for when it was saved. */
export interface SavedClaim {
  readonly capacity: WrittenQuantity;
  readonly requestedBytes: number | undefined;
}

/** A quantity of a manifest, with the YAML value that states it. */
export interface WrittenQuantity extends Sourced<number> {
  readonly at: ScalarNode;
}

/** The Pods that TiDB Operator has added for failed ones, according to a TidbCluster's `status`. */
export interface PodFailover {
  readonly at: Place;
  /** The names of the Pods that failed, and of those that were added. */
  readonly failed: readonly string[];
  readonly added: readonly string[];
  /** True if the added Pods stay after the failed ones are back, because the manifest does not ask for a recovery. */
  readonly stays: boolean;
}

/** Returns true if a failover has added the Pod with this id to one of the sets. */
export function isFailoverPod(sets: readonly PodSet[] | undefined, id: string): boolean {
  return sets?.some(({ failover }) => failover?.added.includes(id)) === true;
}

/**
 * The requests and limits of the server's container, as written. In TiDB Operator v2, one YAML value may be both the
 * request and the limit.
 */
export interface Container {
  readonly requests: Amounts;
  readonly limits: Amounts;
}

export type Amounts = Readonly<Record<'cpu' | 'memory', ScalarNode | undefined>>;

/** What a manifest asks of Kubernetes' scheduler for the Pods of a set, with the place of each constraint. */
export interface Constraints extends Pod {
  readonly allowedNodes: readonly (readonly WrittenRequirement[])[];
  readonly allowedNodesAt: Place | undefined;
  readonly affinity: readonly AffinityTerm[];
  readonly antiAffinity: readonly AffinityTerm[];
  readonly preferredAntiAffinity: readonly AffinityTerm[];
  readonly spread: readonly SpreadConstraint[];
  /** The `schedulerName`, unless it is the default. */
  readonly scheduler: ScalarNode | undefined;
}

export interface WrittenRequirement extends Requirement {
  readonly at: Place;
  readonly scalars: readonly ScalarNode[];
}

export interface AffinityTerm extends PodTerm, TopologyKey {
  readonly map: MapNode;
  /** True if the manifest does not show which Pods the term selects. The selector then leaves out those conditions. */
  readonly isUndecided?: true;
  /** A key of `matchLabelKeys` whose value differs on every Pod, so that the term selects no other Pod. */
  readonly uniqueKey?: string;
  /** The term's `namespaces`, if the manifest has no namespace. It selects the cluster's Pods only if they are in one of these. */
  readonly onlyIn?: readonly string[];
  /** True if the term stands for the ports of Pods with `hostNetwork`. It is then not written in `map`. */
  readonly isOfPorts?: true;
}

export interface SpreadConstraint extends AffinityTerm, SpreadTerm {}

/** What the constraints do for the Pods of a set. A constraint that selects none of them does not count. */
export interface PodScheduling {
  /** The topology spread constraints that the scheduler must obey. Each names a Node label to spread the Pods over. */
  readonly spread: readonly Skew[];
  /** True if the Pods are kept apart, either by tidb-scheduler or by a required or preferred anti-affinity. */
  readonly apart: boolean;
  /** True if a required anti-affinity selects these Pods, so that no two of them share a Node. */
  readonly mustBeApart: boolean;
  /** The zone's key in a required anti-affinity that selects these Pods, so that no two of them share a zone. */
  readonly onePerZone?: TopologyKey;
  /** The topology keys of the anti-affinity terms that select these Pods. */
  readonly avoided?: readonly TopologyKey[];
  /** The place of the anti-affinity if it is only preferred. Kubernetes ignores it when Nodes are scarce. */
  readonly preferredAntiAffinity?: Place;
  /** The place of an anti-affinity that selects none of these Pods, if nothing else keeps them apart. */
  readonly ineffectiveAntiAffinity?: Place;
  /** The zones that the Pods may run in, if the manifest, the plan or the Nodes name them. */
  readonly zones?: Zones | undefined;
}

/** The Node label whose values define the domains of a constraint. */
export interface TopologyKey {
  readonly topologyKey: string;
  readonly at: Place;
}

export interface Skew extends TopologyKey {
  /** The largest allowed difference in the number of Pods between two domains. */
  readonly maxSkew: number;
}

export interface Zones {
  /** The Node label that has these values. */
  readonly key?: string;
  readonly at: Place;
  readonly values: readonly Zone[];
  /** True if no allowed placement survives less than one that follows the weights. */
  readonly even: boolean;
}

/** A zone for Pods. It gets Pods in proportion to its `weight`. */
export interface Zone {
  readonly name: string;
  readonly at: Place;
  readonly weight: number;
}
