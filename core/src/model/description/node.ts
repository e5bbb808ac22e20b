/** Defines a node: a process with its machine and its failure domains. */

import type { Role } from '../../base/facts/roles';
import type { StoreLabel } from '../../engines/placement/model/store';
import type { TiFlashMode } from '../../input/cluster/cluster';

export interface Node {
  /** `ADDR:PORT`; on Kubernetes the Pod's name. Unique in the cluster. */
  readonly id: string;
  readonly role: Role;
  readonly tiflashMode?: TiFlashMode;
  /** The size of the cache of a TiFlash Compute Node. */
  readonly cacheBytes?: number;
  /** The member name for PD, otherwise the id. */
  readonly name: string;
  /** A key for the machine. Nodes with the same key fail together. */
  readonly machine: string;
  /**
   * The machine's address, spelled as in the file. On Kubernetes this is the Pod's name, because no machine is known
   * yet.
   */
  readonly machineName: string;
  /** The name of a Pod's Kubernetes Node, if kubectl shows it. */
  readonly kubernetesNode?: string;
  /** The machine's address. Absent for Pods, because Kubernetes chooses their machines later. */
  readonly address?: string;
  /** Set only for a Pod outside the cluster's own namespace. */
  readonly namespace?: string;
  /**
   * True if a dump, pasted command output or a comment in the file shows the node as Down or Disconnected. Every
   * answer counts it as failed.
   */
  readonly isDown: boolean;
  readonly labels: readonly StoreLabel[];
  /** The known failure domains of the node: label values by their key in lower case. */
  readonly domains: ReadonlyMap<string, string>;
  /** The name of a Pod's zone in Kubernetes' own labels. It means one place, under whatever other labels it stands. */
  readonly standardZone?: string;
  /** The keys of `domains` that the plan's `hosts` or the Kubernetes Nodes give. */
  readonly plannedKeys?: readonly string[];
  /**
   * `domains` plus the values that are guessed from other machines in the same subnet. Absent if nothing is guessed.
   * No verdict or advice may depend on a guess.
   */
  readonly likelyDomains?: ReadonlyMap<string, string>;
}
