/**
 * Defines a cluster as its files describe it, whichever tool deploys it. A `Sourced` value carries its origin and the
 * place where a file states it.
 */

import type { MachineType } from '../../base/facts/clouds/machine-type';
import type { Role } from '../../base/facts/roles';
import type { Message } from '../../base/messages/message';
import type { MapNode, Place, SequenceNode, YamlNode } from '../../base/text/tree/node';
import type { KubernetesNode } from '../../engines/scheduler/model';
import type { KubectlSources } from './kubectl-sources';
import type { Label } from './label';
import type { Placement } from './placement';
import type { PodSet } from './pod-set';
import type { RunningState, RunningStore, UnmatchedOutput } from './running';
import type { PastedFacts } from './shown';
import type { Sourced } from './source';
import type { SurviveObjective } from './survive-objective';
import type { TiflashStatement } from './tiflash-statements';
import type { ClusterVariables } from './variables';

/** The kind of a file, as detected from its content. */
export type DocumentKind =
  | 'tiup'
  | 'tiup-meta'
  | 'tiup-scale-out'
  | 'tidbcluster'
  | 'operator-v2'
  | 'kustomization'
  | 'plan'
  | 'scenario'
  | 'settings'
  | 'pd-json'
  | 'sql'
  | 'server-config'
  | 'none';

export type { Label, Role };

/** A limit that a setting puts on a process. `key` names that setting. */
export interface Throttle extends Sourced<number> {
  readonly key: string;
}

/**
 * The limits on a process that are no hardware: the cores that its threads use, and its disk's bytes a second. `write`
 * is the lowest limit on writes. `allWrites` is that of systemd, the only one that also holds snapshots back.
 */
export type Throttles = Partial<Readonly<Record<'cores' | 'read' | 'write' | 'allWrites', Throttle>>>;

/** The sizes to which TiFlash's settings limit its directories. */
export interface DirCapacities {
  /** The bytes that each directory may take. They are infinite for one that may fill its disk. */
  readonly byDir: ReadonlyMap<string, number>;
  /** The value of `storage.main.capacity`. */
  readonly at: SequenceNode;
}

export interface StatedDiskSpeed {
  readonly iops?: Sourced<number>;
  readonly bytesPerSecond?: Sourced<number>;
}

/** The hardware that the topology or the plan states, in bytes and cores. A field is undefined if neither states it. */
export interface Resources {
  /** The instance type of the machine, from the plan or from the label of a Kubernetes Node. */
  readonly machineType?: Sourced<MachineType>;
  /** The name that the plan gives as `type`, if no cloud is known to have it. Such a machine has no list price. */
  readonly unknownType?: string;
  readonly dirCapacities?: DirCapacities;
  readonly throttles?: Throttles;
  readonly cpuCores?: Sourced<number>;
  readonly memoryBytes?: Sourced<number>;
  /** Set only while another size of memory is tried: the factor for the cache and the limit that TiKV's settings state. */
  readonly memoryFactor?: number;
  /** The cores and the memory that a Pod requests. Its Kubernetes Node has at least this much, and the Pod may use more. */
  readonly requestedCores?: Sourced<number>;
  readonly requestedMemoryBytes?: Sourced<number>;
  /** The size of the disk. If several stores share the disk, this store's part. */
  readonly diskBytes?: Sourced<number>;
  /**
   * Set if TiFlash's first disk is small enough to limit the capacity, because that disk must hold a tenth of the data.
   * `allBytes` is the total size of TiFlash's disks, and the usable size, `diskBytes`, is then smaller.
   */
  readonly smallFirstDisk?: { readonly path: string; readonly sizeBytes: number; readonly allBytes: number };
  /** The operations and bytes per second of the store's part of the disk. They are within the limits of `volume`. */
  readonly diskIops?: Sourced<number>;
  readonly diskBytesPerSecond?: Sourced<number>;
  /** Set for a store on a volume of a known type: its parts of the speeds that the plan states, and of the machine's limits. */
  readonly volume?: { readonly stated: StatedDiskSpeed; readonly limit: StatedDiskSpeed };
  /** The id of a disk that several stores of a machine share. Only a plan states it. */
  readonly sharedDisk?: string;
  /** The NUMA nodes, cores and memory of the whole machine. Only a plan states them. */
  readonly numaNodes?: Sourced<number>;
  readonly machineCores?: Sourced<number>;
  readonly machineMemoryBytes?: Sourced<number>;
  /**
   * The size of the whole data disk. Undefined for TiFlash on a machine with several disks, since TiFlash may use all
   * of them.
   */
  readonly machineDiskBytes?: number;
}

/** The resources that the processes of other clusters use on a machine. */
export interface Tenants {
  /** The cores that those processes use under the workloads of their plans. */
  readonly busyCores: number;
  /** The number of their TiKV stores, and the total size of those stores' block caches. */
  readonly stores: number;
  readonly cacheBytes: number;
  /** The memory that those processes need when idle, and the sum of their memory limits. */
  readonly memoryBytes: number;
  readonly memoryLimitBytes: number;
}

/** How a TiFlash runs: with storage and compute in one process, or as a Write Node or a Compute Node. */
export type TiFlashMode = 'coupled' | 'write' | 'compute';

/** One process of the cluster. */
export interface Instance {
  readonly role: Role;
  /** The section that lists the instance, such as `tikv_servers` or `spec.tikv`. */
  readonly section?: string;
  /** The id in commands and results: `ADDR:PORT`, or the Pod's name on Kubernetes. Unique in the cluster. */
  readonly id: string;
  /** The namespace of a Pod whose TidbCluster joins the cluster from another namespace. */
  readonly namespace?: string;
  /** The machine's address as written. Undefined on Kubernetes, because a manifest names no machine. */
  readonly host: Sourced<string> | undefined;
  /** The port in the instance's id, such as `port`, `client_port` or `tcp_port`. */
  readonly port: Sourced<number> | undefined;
  /** The member name of a PD. Undefined for other roles. */
  readonly name?: Sourced<string>;
  readonly labels: readonly Label[];
  /**
   * The location that the plan or kubectl gives a store or a Pod. It decides what fails together, even if PD does
   * not know these labels.
   */
  readonly plannedDomains?: readonly Label[];
  /** Labels in a section that the component does not read, such as TiFlash's under `config`. They have no effect. */
  readonly misplacedLabels: readonly Label[];
  readonly tiflashMode?: TiFlashMode;
  /** The place of `offline: true`, which TiUP's `scale-in` writes on a store. `shownStateOf` decides what it means. */
  readonly offlineMark?: Place | undefined;
  /** The directories of TiFlash's `storage` lists, joined by commas. They replace `data_dir`. */
  readonly storageDirs?: string | undefined;
  /** The directory that TiUP derives from `global.data_dir`, if that is an absolute path. */
  readonly inheritedDataDir?: string | undefined;
  readonly resources: Resources;
  /** The place of the instance's whole list item. */
  readonly place: Place;
  /** The token to underline in a finding on the whole instance, such as the host's value. */
  readonly head: Place;
  /**
   * The instance's YAML node and its configuration maps, for rules that check keys. `learnerConfig` is TiFlash's
   * `learner_config`.
   */
  readonly node: YamlNode | undefined;
  readonly config: YamlNode | undefined;
  readonly learnerConfig?: YamlNode | undefined;
}

/** PD's effective replication settings. */
export interface Replication {
  readonly maxReplicas: Sourced<number>;
  /** The levels from coarse to fine. `locationLabelPlaces` has the place of each level. */
  readonly locationLabels: Sourced<readonly string[]>;
  readonly locationLabelPlaces: readonly Place[];
  readonly isolationLevel: Sourced<string>;
  /** The YAML node of `isolation-level`, for the rule that requires one name and not a list. */
  readonly isolationLevelNode?: YamlNode;
  readonly maxStoreDownTimeMs: Sourced<number>;
  readonly lowSpaceRatio: Sourced<number>;
  readonly enablePlacementRules: Sourced<boolean>;
  readonly strictlyMatchLabel: Sourced<boolean>;
  /** The settings whose values PD rejects, each with the default that is used instead. */
  readonly refused: readonly RefusedSetting[];
}

/** A setting with the value that the file has (`written`), and the default that is used instead (`counted`). */
export interface RefusedSetting {
  readonly key: string;
  readonly written: string;
  readonly counted: string;
}

/** A section of the file, such as `tikv_servers` or `spec.tikv`. Lenses are shown on sections. */
export interface FileSection {
  readonly role: Role;
  readonly name: string;
  /** The place of the section's key. `place` covers the whole section. */
  readonly key: Place;
  readonly place: Place;
}

/** The Kubernetes details of a cluster: its namespace, the cluster whose PD it joins, and its Pods. */
export interface KubernetesIdentity {
  /** Empty if the manifest leaves the namespace to `kubectl`. */
  readonly namespace: string;
  readonly joins?: { readonly namespace: string; readonly name: Sourced<string> };
  readonly podSets: readonly PodSet[];
  /** The output of `kubectl get nodes`. */
  readonly nodes?: readonly KubernetesNode[] | undefined;
  /** The name of each Pod's Node from `kubectl get pods`, by the Pod's id. */
  readonly nodeOfPod?: ReadonlyMap<string, string> | undefined;
  /** What else kubectl shows of each Pod, by the Pod's id. */
  readonly listedPods?: ReadonlyMap<string, ListedPod> | undefined;
  /** The files that gave all this, and what they leave open. */
  readonly sources?: KubectlSources | undefined;
  /** The zones of the plan. Without `nodes`, each of them is assumed to have enough Nodes. */
  readonly sites?: readonly string[];
  /** The TidbMonitors and similar objects that watch the cluster. Only the `change` command fills this field. */
  readonly monitors?: readonly MapNode[];
  /** The StorageClasses in the folder of the cluster's manifest. */
  readonly storageClasses?: readonly MapNode[];
  /** The PodDisruptionBudgets among the cluster's files, whichever Pods they cover. */
  readonly budgets?: readonly MapNode[];
  /** The Pods of the cluster's TidbMonitors. They are not nodes of the cluster, and only sizing counts them. */
  readonly prometheus?: readonly MonitorPods[];
}

export interface ListedPod {
  /** The Pod's real name. With TiDB Operator v2, its id has a number in the place of the random suffix. */
  readonly name: string;
  /** The labels of its Node. Unless `nodes` has that Node, they may be only some of them. */
  readonly nodeLabels: Readonly<Record<string, string>> | undefined;
}

export interface MonitorPods {
  readonly set: PodSet;
  readonly section: FileSection;
  readonly instances: readonly Instance[];
}

/** Another manifest whose Pods were joined to the cluster. */
export interface ClusterPart {
  readonly root: YamlNode | undefined;
  readonly path: string;
}

/** The kustomization, or the object of Flux or Argo CD, that renders a cluster. */
export interface ClusterOverlay {
  /** The file in which it is written, and the folder of that file. The working folder is `.`. */
  readonly path: string;
  readonly folder: string;
  /** That file, and the patches and resources that it lists in its folder. */
  readonly ownFiles: readonly string[];
  /** The manifests that the cluster is made of, the nearest first. */
  readonly bases: readonly string[];
}

/** How TiUP logs in to a machine that is not yet part of the cluster. */
export interface SshLogin {
  readonly user?: string;
  /** The path of the private key, as a shell word. */
  readonly identityFile?: string;
  readonly hasPassword?: true;
}

/** A cluster as its files describe it. */
export interface Cluster extends ClusterVariables {
  readonly kind: DocumentKind;
  readonly path: string;
  readonly name: string;
  /** The cluster's name in TiUP, if a comment or a flag gives it. A topology has no key for the name. */
  readonly tiupName?: string | undefined;
  /** Undefined if the file does not tell it. */
  readonly sshLogin?: SshLogin | undefined;
  /** The ids of nodes that the cluster once had, from the comment `# regionwise: formerly=…`. */
  readonly formerNodes?: readonly string[];
  readonly version: Sourced<string>;
  readonly instances: readonly Instance[];
  readonly replication: Replication;
  readonly sections: readonly FileSection[];
  /**
   * The root YAML map, for rules on keys that this type omits. A scale-out file has the root of the topology that it
   * extends, because that topology's settings apply.
   */
  readonly root: YamlNode | undefined;
  /** The root YAML map of a scale-out file itself. More new nodes are added there. */
  readonly scaleOutRoot?: YamlNode | undefined;
  /** True for a part of a cluster, such as a patch or a scale-out file without its topology. Cluster-wide rules skip it. */
  readonly fragment: boolean;
  /** True for a fragment that a `kustomization.yaml` lists as a patch, or that an overlay in its own folder changes. */
  readonly isPatch?: true;
  /** Set if an overlay renders the cluster. Its `path` is then that of a file which exists only in memory. */
  readonly overlay?: ClusterOverlay;
  /** The object of Flux or Argo CD among the files that deploys the cluster's manifests. */
  readonly deployedBy?: MapNode;
  /** True if the cluster reaches Kubernetes only through overlays. */
  readonly isBase?: true;
  /** The sections that are missing for a whole cluster. Applies to fragments, and to files that list only stores. */
  readonly missing: readonly string[];
  readonly place: Place;
  /** The failure that the cluster must survive, from its plan. */
  readonly survive?: SurviveObjective;
  /** The labels of zones or racks that look like slips, without those whose finding the user has silenced. */
  readonly suspectLabels?: readonly Label[];
  /** True if the Pods' zones are placeholders, because the manifest spreads them over zones that no file names. */
  readonly hasUnnamedZones?: true;
  /** The roles whose Pods are assumed to be in the most even placement, although a worse one is allowed. */
  readonly unevenRoles?: readonly Role[];
  /** Undefined unless the cluster runs on Kubernetes. */
  readonly kubernetes?: KubernetesIdentity;
  readonly parts?: readonly ClusterPart[];
  /** The resources that other clusters use on shared machines, by the machine's address. */
  readonly tenants?: ReadonlyMap<string, Tenants>;
  /** The placement rules and policies from the files beside the cluster. */
  readonly placement?: Placement;
  /** The statements about TiFlash replicas from the SQL files beside the cluster, in the order of the files. */
  readonly tiflashStatements?: readonly TiflashStatement[];
  /** The running state from the dumps. */
  readonly running?: Running;
  /**
   * The node states from command output other than dumps, such as `tiup cluster display`. They are read from files
   * beside the cluster, or from comments written by `import`.
   */
  readonly shown?: PastedFacts | undefined;
  /** Output that came with the cluster, but is not used because none of its stores matches a node. */
  readonly unmatchedOutput?: UnmatchedOutput;
  /** Why the earlier lists of its stores give no growth. */
  readonly whyNoGrowth?: Message;
  /**
   * The path of the topology that this cluster changes. A scale-out file has one, and so has a second topology with the
   * comment `# regionwise: base=FILE`.
   */
  readonly base?: string;
  /** Set if this cluster is a proposal: what it takes over from the cluster that runs today. */
  readonly proposed?: ProposalLink;
  /**
   * Set if a proposal removes stores: the labels that each of their subnets suggests today. They are empty for a subnet
   * that suggests none.
   */
  readonly formerSubnets?: ReadonlyMap<string, ReadonlyMap<string, string>>;
  /** The stand-ins that the edits of a proposal have added. Any other stand-in is a machine on order. */
  readonly proposedMachines?: ReadonlySet<string>;
  /** By store id, the bytes that anything but the store uses on its disk, by the plan or a dump that no longer applies. */
  readonly otherBytes?: ReadonlyMap<string, number>;
  /** Set if the plan has got the disk sizes of a dump: by each such size in bytes, the size that the user had written. */
  readonly writtenDisks?: ReadonlyMap<number, number>;
}

/** The link from a proposed cluster to today's, on which the plan's measurements and the dumps were made. */
export interface ProposalLink {
  /** The proposed cluster without the facts from today's dumps. */
  readonly written: Cluster;
  /** Today's cluster as it runs. */
  readonly today: Cluster;
  /** The mean number of copies that a Region has today, on TiKV and on TiFlash. */
  readonly copies: number;
  readonly tiflashCopies: number;
  /** The same file with its dumps, if the proposal consists of that file's stores that do not run yet. */
  readonly deployed?: Cluster;
  /** Set if the proposal has other tables or another amount of data than those that were measured. */
  readonly dataChange?: DataChange;
}

/** The factors from today's amounts to those of a proposal. */
export interface DataChange {
  /** The data before compression. */
  readonly data: number;
  /** The used space of the stores. */
  readonly stored: number;
  readonly regions: number;
  /** The amount under `workload` in the proposal's plan. */
  readonly amount: number;
}

/** The running state of a cluster, matched with the instances of its file. */
export interface Running {
  readonly state: RunningState;
  /** The cluster as the file and the plan describe it, without the dumps. */
  readonly written: Cluster;
  /** PD's record of each instance that PD lists as a store. */
  readonly storeOf: ReadonlyMap<Instance, RunningStore>;
  /** The stores of the file that PD does not list or has removed. They hold no Regions. */
  readonly absent: ReadonlySet<Instance>;
  /** The stores that PD lists and the file does not. They are added to the cluster's `instances`. */
  readonly unlisted: ReadonlySet<Instance>;
}

/** Returns whether an instance is a TiKV. Only TiKV stores hold voters. */
export function isTiKV(instance: Instance): boolean {
  return instance.role === 'tikv';
}

/** Returns whether an instance is a TiKV or a TiFlash. */
export function isStore({ role }: { readonly role: string }): boolean {
  return role === 'tikv' || role === 'tiflash';
}
