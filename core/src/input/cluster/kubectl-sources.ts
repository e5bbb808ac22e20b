/** Defines which of kubectl's lists describe a cluster, and what they leave open. */

/** Two lists of equal rank that contradict each other. */
export interface Dispute {
  readonly paths: readonly [string, string];
  /** The Pods or Nodes on which they differ. */
  readonly names: readonly string[];
}

export interface KubectlSources {
  /** The files whose Pods count, and those whose Nodes count. */
  readonly podPaths: readonly string[];
  readonly nodePaths: readonly string[];
  readonly disputes: readonly Dispute[];
  /** The ids of the manifest's Pods that no list has. */
  readonly missingPods: readonly string[];
  /** The ids of the Pods whose Node is missing from the list of Nodes. */
  readonly strayPods: readonly string[];
  /** The namespaces in which the cluster's Pods are listed, if the manifest names none of them. */
  readonly otherNamespaces: readonly string[];
  /** The keys that the manifest needs, and that a table of Nodes has no column for. */
  readonly unshownKeys: readonly string[];
}
