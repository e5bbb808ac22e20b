import type { Role } from '../../base/facts/roles';
import type { MapNode, Place, ScalarNode } from '../../base/text/tree/node';

/** Pods of one description: a component of a TidbCluster, a group of TiDB Operator v2. */
export interface PodSet {
  readonly role: Role;
  /** As its manifest calls it: `spec.tikv`, `TiKVGroup kv`. */
  readonly name: string;
  /** The ids of its instances. */
  readonly instances: readonly string[];
  /** Where their number stands, else the token that names the set. */
  readonly countAt: Place;
  /** The token that names the set. */
  readonly head: Place;
  /** What describes the Pods: `spec.tikv`, or a group's `spec.template.spec`. */
  readonly pods: MapNode;
  /** The `spec` around it, whose settings hold where `pods` has none. */
  readonly spec: MapNode;
  readonly scheduling: Scheduling;
  readonly container: Container;
  /** As the instances have it, and also where their number is not known. */
  readonly config: MapNode | undefined;
  /** TiFlash alone. */
  readonly learnerConfig: MapNode | undefined;
}

/** The amounts that the server's container gets, as they are written. In TiDB Operator v2 one value may be both. */
export interface Container {
  readonly requests: Amounts;
  readonly limits: Amounts;
}

export type Amounts = Readonly<Record<'cpu' | 'memory', ScalarNode | undefined>>;

/** What a manifest asks of Kubernetes' scheduler for the Pods of a set. */
export interface Scheduling {
  /** The Node labels that the Pods are spread over, and none may be broken. */
  readonly spread: readonly Spread[];
  /** The Pods avoid one another in another way: anti-affinity, or tidb-scheduler. */
  readonly apart: boolean;
  /** A required anti-affinity picks these Pods, so no two of them share a Node. */
  readonly mustBeApart: boolean;
  /** What the Pods avoid one another by, where anti-affinity picks them. */
  readonly avoided?: readonly TopologyKey[];
  /** They do so by a wish alone, which Kubernetes drops where Nodes are short. */
  readonly wish?: Place;
  /** Anti-affinity whose selector picks none of these Pods, where nothing else keeps them apart. */
  readonly stray?: Place;
  /** The zones that they may run in, where the manifest names them. */
  readonly zones?: Zones;
}

/** The Node label that makes the places. */
export interface TopologyKey {
  readonly topologyKey: string;
  readonly at: Place;
}

export interface Spread extends TopologyKey {
  /** By how many Pods two places may differ. */
  readonly maxSkew: number;
}

export interface Zones {
  readonly at: Place;
  readonly values: readonly Zone[];
  /** The Pods are spread over them evenly, or by the weights, and not as the scheduler likes. */
  readonly even: boolean;
}

export interface Zone {
  readonly name: string;
  readonly at: Place;
  readonly weight: number;
}
