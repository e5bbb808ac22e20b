/** Defines what the hard filters of kube-scheduler read of a Pod and of a Node. */

export type KubernetesLabels = ReadonlyMap<string, string>;

/** The label whose value differs on every Node. */
export const hostnameKey = 'kubernetes.io/hostname';

/** One expression of a selector. In a node selector, the key `metadata.name` stands for the Node's name. */
export interface Requirement {
  readonly key: string;
  readonly operator: string;
  readonly values: readonly string[];
}

/** Alternative terms. A Node is allowed if it meets all requirements of one term. */
export type AllowedNodes = readonly (readonly Requirement[])[];

export interface Taint {
  readonly key: string;
  readonly value: string;
  readonly effect: string;
}

/** An empty key or effect matches every taint's. The operator is `Exists`, or else `Equal`. */
export interface Toleration extends Taint {
  readonly operator: string;
}

/** A Kubernetes Node. A field that the input does not show is absent, and then refuses no Pod. */
export interface KubernetesNode {
  readonly name: string;
  readonly labels: KubernetesLabels;
  readonly taints?: readonly Taint[] | undefined;
  /** The allocatable resources. */
  readonly cpuCores?: number | undefined;
  readonly memoryBytes?: number | undefined;
  /** Set if the Node takes no new Pod. It still counts as a domain of a spread. */
  readonly closed?: 'cordoned' | 'not-ready' | undefined;
}

/** Selects Pods, and names the Node label whose values are the domains. */
export interface PodTerm {
  readonly topologyKey: string;
  /** A missing selector selects no Pod, and an empty one selects all. */
  readonly selector: readonly Requirement[] | undefined;
  /** Undefined for all namespaces. */
  readonly namespaces: readonly string[] | undefined;
}

/** A topology spread constraint with `DoNotSchedule`. */
export interface SpreadTerm extends PodTerm {
  readonly maxSkew: number;
  readonly minDomains?: number | undefined;
  /** `nodeAffinityPolicy: Ignore`. Nodes outside the node selector then count too. */
  readonly ignoresNodeAffinity?: boolean;
  /** `nodeTaintsPolicy: Honor`. Nodes with a taint that the Pod does not tolerate then do not count. */
  readonly honorsTaints?: boolean;
}

/** The hard constraints of a Pod. Preferences are left out, because they prove nothing. */
export interface Pod {
  readonly namespace: string;
  readonly labels: KubernetesLabels;
  /** What the node selector and the required node affinity allow together. */
  readonly allowedNodes: AllowedNodes;
  readonly tolerations: readonly Toleration[];
  /** The requests of all containers. */
  readonly cpuCores: number;
  readonly memoryBytes: number;
  readonly affinity: readonly PodTerm[];
  readonly antiAffinity: readonly PodTerm[];
  readonly spread: readonly SpreadTerm[];
  /** The zone or the Node of an existing volume. */
  readonly volume?: readonly Requirement[];
}

/** `count` Nodes that differ from `node` only in their names. Each of them runs `pods`. */
export interface KubernetesNodeGroup {
  readonly node: KubernetesNode;
  readonly count: number;
  readonly pods: readonly Pod[];
  /** The listed Nodes from which the group was formed. */
  readonly equals?: readonly KubernetesNode[];
}

/** The filters in the order in which a Node meets them. `no-label` is a spread over a label that the Node lacks. */
export const filterNames = [
  'node-selector',
  'volume',
  'closed',
  'taint',
  'no-label',
  'cpu',
  'memory',
  'anti-affinity',
  'affinity',
  'spread',
] as const;

export interface SchedulingRefusal {
  readonly filter: (typeof filterNames)[number];
  /** The constraint that refuses. An anti-affinity may be that of a Pod that runs already. */
  readonly term?: PodTerm;
  readonly taint?: Taint;
  /** For a spread: the Nodes of the domain with the fewest Pods. Empty if there are fewer domains than `minDomains`. */
  readonly emptiest?: readonly KubernetesNodeGroup[];
}
