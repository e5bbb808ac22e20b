/**
 * Defines the architecture picture of a cluster. Roles are rows, and zones are columns inside their cities. It has all
 * texts and no sizes, so that a page and an SVG can each lay it out.
 */

import type { TopologyInstance, TopologyNode } from './topology';

export interface Picture {
  readonly topology: TopologyNode;
  readonly rows: readonly PictureRow[];
  readonly cities: readonly PictureCity[];
  /** True if there are too many machines to name. Each zone then has one cell, with small squares for all roles. */
  readonly isDense: boolean;
  /** The text for the application. Undefined if the cluster has no TiDB. */
  readonly application: string | undefined;
  /** The text for the S3 bucket. Undefined if the cluster has no Write Nodes. */
  readonly bucket: string | undefined;
  /** The sentences that explain the zones and cities that PD ignores, each with its mark. */
  readonly warnings: readonly string[];
  /** The sentences that explain the marks of assumptions. */
  readonly notes: readonly string[];
}

export interface PictureRow {
  /** A component, such as `tiflash-write`, or `shared` for the machines with several. */
  readonly key: string;
  /** The name of the role. Empty for shared machines. */
  readonly name: string;
  readonly title: string;
  /** The lines below the title, such as the size of the machines. */
  readonly lines: readonly string[];
  /** The same lines for a simulation, in which the fill of the disks changes. */
  readonly linesWithoutFill: readonly string[];
}

/** A frame around zones. The zones that are in no city share a frame without a `node`. */
export interface PictureCity {
  readonly node: TopologyNode | undefined;
  /** True if PD ignores the city when it places replicas. */
  readonly isIgnored: boolean;
  /** The round trip between its zones, or an empty text. */
  readonly remark: string;
  /** The level whose round trip that is. */
  readonly level: 'zone' | 'region' | undefined;
  /** The lines of text on the link from the city before it. */
  readonly link: readonly string[] | undefined;
  readonly zones: readonly PictureZone[];
}

export interface PictureZone {
  readonly node: TopologyNode;
  readonly name: string;
  /** Its copies and leaders, as far as they are known. */
  readonly remarks: readonly string[];
  /** True if PD ignores the zone when it places replicas. */
  readonly isIgnored: boolean;
  readonly hasApplication: boolean;
  /** Its machines in each row. */
  readonly cells: readonly MachineGroup[];
}

/** Some machines of a zone or of a rack, which `node` is. */
export interface MachineGroup {
  readonly node: TopologyNode;
  readonly racks: readonly MachineGroup[];
  readonly machines: readonly PictureMachine[];
}

/** A machine or a Pod. */
export interface PictureMachine {
  readonly node: TopologyNode;
  /** A short name, such as `kv1` or `.1.11`. */
  readonly name: string;
  /** The key of its row. */
  readonly row: string;
  readonly instances: readonly TopologyInstance[];
}
