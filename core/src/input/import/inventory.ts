/**
 * Defines the facts that an import collects from pasted output, a schema or a running cluster. Each source provides
 * some fields and leaves the others undefined.
 */

import type { Message } from '../../base/messages/message';
import type { Result } from '../../base/result';
import type { Interval } from '../../base/units/quantity';
import type { Role } from '../cluster/cluster';
import type { RunningStoreState } from '../cluster/running';
import type { DumpKind } from '../formats/pd/kind';
import type { MeasuredHistory } from './history/history';
import type { KubectlNode, Listing } from './kubectl/listing';
import type { ServerStatus } from './mysql/counters';
import type { SqlScript } from './schema/script';

/** What one source says about one cluster. */
export interface Inventory {
  /** The cluster's name in TiUP or Kubernetes. */
  readonly name?: string;
  /** Defined if the nodes are Pods. Empty if their namespace is unknown. */
  readonly namespace?: string;
  /** The version of TiDB, with a leading `v`. */
  readonly version?: string;
  readonly hasTls?: boolean;
  /** The ports of TiUP's section `monitored`. */
  readonly exporterPorts?: Ports;
  readonly nodes?: readonly ImportedNode[];
  /** True if Regionwise wrote this list of Pods for a proposal. It lacks the Pods that do not run yet. */
  readonly isCopy?: true;
  readonly kubernetesNodes?: readonly KubectlNode[];
  /** What one command of kubectl printed. `readPasted` turns all listings of a text into `nodes` and `kubernetesNodes`. */
  readonly listing?: Listing;
  /** The tables with their sizes. */
  readonly tables?: readonly ImportedTable[];
  /** The SQL statements about tables. They must be applied after the statements of earlier files. */
  readonly script?: SqlScript;
  /** The files that the import writes to the folder `state/`, in the format that pd-ctl prints. */
  readonly dumps?: readonly ImportedDump[];
  /** True if the output lists only some of the stores. */
  readonly isFiltered?: true;
  /** The columns that a table of stores lacks, and that a comparison of the stores needs. */
  readonly lackingColumns?: readonly string[];
  /** Outputs of MySQL's `SHOW GLOBAL STATUS`. A load follows only from those of all sources together. */
  readonly statuses?: readonly ServerStatus[];
  readonly measured?: readonly ImportedMeasurement[];
  readonly history?: MeasuredHistory;
  /** A sentence on a part of the text that was not read, and that may show a node that is down. */
  readonly gap?: Message;
  readonly warnings?: readonly Message[];
}

export type ImportedLabels = Readonly<Record<string, string>>;

/** Port numbers by TiUP's keys, such as `status_port`. */
export type Ports = Readonly<Record<string, number>>;

/** The TidbCluster that owns a Pod. The namespace is empty if no source names it. */
export interface PodOwner {
  readonly name: string;
  readonly namespace: string;
}

export interface ImportedNode {
  readonly component: Role;
  /** `HOST:PORT` as in the source, or the name of a Pod. TiFlash may be listed with its port 9000 or 3930. */
  readonly address: string;
  /** The node's other ports. */
  readonly ports?: Ports;
  /**
   * A second, less likely guess at `ports`. TiUP lists TiFlash's ports without names, in an order that depends on its
   * version.
   */
  readonly alternativePorts?: Ports;
  /** The name of a PD member. */
  readonly name?: string;
  /** True for the PD leader. */
  readonly isLeader?: true;
  readonly tiflashMode?: 'write' | 'compute';
  /** The Kubernetes Node of a Pod. */
  readonly machine?: string;
  /** The TidbCluster of a Pod. It is set when the sources are merged. */
  readonly owner?: PodOwner;
  /** The location of a Pod's Kubernetes Node. It is set when the sources are merged. */
  readonly machineLocation?: ImportedLabels;
  /** The labels of the store. */
  readonly labels?: ImportedLabels;
  /** The state as the source spells it, such as `Up`, `Pending Offline` or `CrashLoopBackOff`. */
  readonly state?: string;
  /** The store's state in a dump that the import writes to `state/`. */
  readonly dumpedState?: RunningStoreState;
  readonly dataDir?: string;
  readonly deployDir?: string;
  /** The physical cores of the node's machine. */
  readonly physicalCores?: number;
  /** The logical cores that the process may use. */
  readonly cores?: number;
  /** The memory that the process may use. */
  readonly memoryBytes?: number;
  /** The size of the node's data disk. */
  readonly diskBytes?: number;
  /** All disks of the node's machine, if the source does not identify the data disk. */
  readonly disks?: readonly { readonly path: string; readonly bytes: number }[];
}

export interface ImportedTable {
  /** The table's name, as `database.table` if the source names the database. */
  readonly name: string;
  readonly rows?: number;
  readonly rowBytes?: number;
  /** The size of the data and the indexes, as the source reports it. */
  readonly dataBytes?: number;
  /** The number of secondary indexes. */
  readonly indexes?: number;
  /** How the primary key is generated, such as `auto_increment`. It is a value of the plan's `workload.tables[].primary`. */
  readonly primary?: string;
  readonly clustered?: boolean;
  /** The type of an AUTO_INCREMENT key that is not one signed BIGINT column. */
  readonly keyType?: 'bigint_unsigned' | 'other';
  readonly partitions?: number;
  /** The number of TiFlash replicas, if the table has any. */
  readonly tiflash?: number;
  /** The name of the table's placement policy. */
  readonly policy?: string;
  /**
   * The compacted bytes of one copy of a row with its indexes, from a sample of rows. `mid` assumes one transaction a
   * row.
   */
  readonly diskPerRow?: Interval;
  /** The middle of `diskPerRow` right after a bulk load, in which all rows get one timestamp. */
  readonly diskPerLoadedRow?: number;
  /** The number of sampled rows, and the bytes that Regions count for one of them and for all its index entries. */
  readonly sample?: { readonly rows: number; readonly rowBytes: number; readonly indexBytes: number };
  /**
   * The bytes that Regions count for a row and its `entries` − 1 index entries, from TiDB's statistics and the schema.
   * `lacksColumns` is true if the statistics count no text although the table has some, so that its length is assumed.
   */
  readonly typicalRow?: {
    readonly bytes: Interval;
    readonly entries: number;
    readonly lacksColumns: boolean;
  };
  /** The source of the byte counts. InnoDB counts pages, and TiDB's statistics count values. */
  readonly countedBy?: 'innodb' | 'tidb';
}

export interface ImportedDump {
  readonly kind: DumpKind;
  /** The JSON text. A list of Regions is large, so it comes in chunks, which are written in order. */
  readonly text: string | Iterable<string>;
  /** True if the dump was built from other, less detailed output. PD's own dump of the same kind overrides it. */
  readonly isDerived?: true;
}

/** A measured value for the plan. */
export interface ImportedMeasurement {
  /** The path in the plan, such as `workload.qps`. */
  readonly key: string;
  /** The value as the plan writes it, with its unit. */
  readonly value: string;
  /** The source and time of the measurement, for the comment beside the value. */
  readonly source: Message;
  /** The reasons why the value may be wrong, as whole sentences. They follow the source in the comment. */
  readonly doubts?: readonly Message[];
}

/**
 * The result of reading a text: its inventories, or a problem with its `line`, counted from 1. Undefined if the text
 * is not in the format that the reader handles.
 */
export type InventoryResult = (Result<readonly Inventory[]> & { readonly line?: number }) | undefined;
