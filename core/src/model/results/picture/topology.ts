/** Defines a cluster's tree of nested failure domains, for the diagram in the report. */

import { remembered } from '../../../base/collections/remembered';
import type { Role } from '../../../base/facts/roles';
import type { Position } from '../../../base/text/tree/lines';

export type TopologyKind =
  /** The whole cluster. */
  | 'cluster'
  /** The domain of a location label. */
  | 'label'
  /** One machine, identified by its address. */
  | 'machine'
  /** The instances without a location from labels or from the plan. */
  | 'unplaced'
  /** Pods, whose machines Kubernetes chooses later. */
  | 'unscheduled';

/** One box of the diagram: a node of the tree, not a process. The processes are its `instances`. */
export interface TopologyNode {
  readonly kind: TopologyKind;
  /** The label's key, for the kind `label`. */
  readonly level: string;
  /** The label's value, or the address. Empty for kinds that need no name. */
  readonly name: string;
  /** The names of this domain in results, such as `zone=z1/host=h1` and `machine=10.0.0.1`. */
  readonly domains: readonly string[];
  readonly children: readonly TopologyNode[];
  readonly instances: readonly TopologyInstance[];
}

export interface TopologyInstance {
  readonly role: Role;
  readonly id: string;
  /** Set for a TiFlash node that has its data in S3. */
  readonly tiflashMode?: 'write' | 'compute';
  /**
   * The names that results use for the loss of this instance alone: `store=10.0.0.1:20160`, `pd=pd-1`. A Pod counts as
   * a machine, so it also has the name `machine=ID`.
   */
  readonly domains: readonly string[];
  /** The position of the instance in the file `path`. */
  readonly at: Position;
  readonly path: string;
}

/** Returns all instances below a node. A drawing numbers them in this order. */
export const instancesIn: (node: TopologyNode) => readonly TopologyInstance[] = remembered(
  ({ instances, children }: TopologyNode) => [...instances, ...children.flatMap(instancesIn)],
);
