/** What pasted output, a schema or a running cluster says. Each source gives a part; what it does not say is absent. */

import type { Message } from '../../base/messages/message';
import type { Result } from '../../base/result';
import type { Role } from '../cluster/cluster';
import type { RunningStoreState } from '../cluster/running';
import type { DumpKind } from '../formats/pd/kind';
import type { Script } from './schema/script';

export interface Inventory {
  /** As TiUP or Kubernetes knows the cluster. */
  readonly name?: string;
  /** Present where the nodes are Pods; empty where their namespace is not known. */
  readonly namespace?: string;
  /** Of TiDB, with its `v`. */
  readonly version?: string;
  readonly hasTls?: boolean;
  /** Those of TiUP's section `monitored`. */
  readonly exporterPorts?: Ports;
  readonly nodes?: readonly ImportedNode[];
  /** The labels of Kubernetes Nodes, by their names. */
  readonly machines?: ReadonlyMap<string, Labels>;
  /** Their sizes. */
  readonly tables?: readonly ImportedTable[];
  /** Statements about tables. They have their meaning only after those of the files before. */
  readonly script?: Script;
  /** Files for `state/`, as pd-ctl prints them. */
  readonly dumps?: readonly ImportedDump[];
  readonly measured?: readonly Measurement[];
  readonly warnings?: readonly Message[];
}

export type Labels = Readonly<Record<string, string>>;

/** By TiUP's keys, such as `status_port`. */
export type Ports = Readonly<Record<string, number>>;

/** A TidbCluster. Its namespace is empty where no source names it. */
export interface PodOwner {
  readonly name: string;
  readonly namespace: string;
}

export interface ImportedNode {
  readonly component: Role;
  /** `HOST:PORT` as the source has it, or the name of a Pod. TiFlash may go by its port 9000 or 3930. */
  readonly address: string;
  /** Its other ports. */
  readonly ports?: Ports;
  /** The less likely reading of TiFlash's ports, whose order depends on TiUP's version. */
  readonly portsOtherwise?: Ports;
  /** Of a PD member. */
  readonly name?: string;
  /** The PD member that leads. */
  readonly isLeader?: true;
  readonly tiflashMode?: 'write' | 'compute';
  /** The Kubernetes Node of a Pod. */
  readonly machine?: string;
  /** Of a Pod, once the sources are merged: its TidbCluster, and the failure domains of its Node. */
  readonly owner?: PodOwner;
  readonly place?: Labels;
  readonly labels?: Labels;
  /** In the source's own word: `Up`, `Pending Offline`, `CrashLoopBackOff`. */
  readonly state?: string;
  /** The state in a dump that the import keeps. */
  readonly dumpedState?: RunningStoreState;
  readonly dataDir?: string;
  readonly deployDir?: string;
  /** Of its machine. */
  readonly physicalCores?: number;
  /** The logical cores and the bytes that the process may use. */
  readonly cores?: number;
  readonly memoryBytes?: number;
  /** The size of its data disk. */
  readonly diskBytes?: number;
  /** All disks of its machine, where nothing marks the data disk. */
  readonly disks?: readonly { readonly path: string; readonly bytes: number }[];
}

export interface ImportedTable {
  /** `database.table` where the source names the database. */
  readonly name: string;
  readonly rows?: number;
  readonly rowBytes?: number;
  /** Data and indexes, as the source reports them. */
  readonly dataBytes?: number;
  /** Secondary indexes. */
  readonly indexes?: number;
  /** A word of the plan's `workload.tables[].primary`. */
  readonly primary?: string;
  readonly clustered?: boolean;
  readonly partitions?: number;
  /** Its TiFlash replicas, if it has any. */
  readonly tiflash?: number;
  /** The name of its placement policy. */
  readonly policy?: string;
  /** Who counted the bytes: InnoDB counts pages, and TiDB's statistics count values. */
  readonly countedBy?: 'innodb' | 'tidb';
}

export interface ImportedDump {
  readonly kind: DumpKind;
  /** JSON. A list of Regions comes in parts, to be written one after another. */
  readonly text: string | Iterable<string>;
  /** Made from other output, which tells less. PD's own dump of the kind outranks it. */
  readonly isDerived?: true;
}

/** A value for the plan. */
export interface Measurement {
  /** Its path in the plan, such as `workload.qps`. */
  readonly key: string;
  /** As the plan writes it, with its unit. */
  readonly value: string;
  /** Where it is from and when, for the comment beside it. */
  readonly source: Message;
}

/** What a reader found in a text; undefined if the text is of another kind. `line` locates a problem, counting from 1. */
export type Read = (Result<readonly Inventory[]> & { readonly line?: number }) | undefined;
