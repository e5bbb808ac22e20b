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
  /** The links between up to four sites. */
  readonly lines: readonly PictureLine[];
  readonly linkTable: LinkTable | undefined;
  /** The sentence that says what the waits of the zones measure. Empty if there are none. */
  readonly waitsNote: string;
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
  readonly zones: readonly PictureZone[];
}

export interface PictureZone {
  readonly node: TopologyNode;
  readonly name: string;
  /** Its copies and leaders, as far as they are known. */
  readonly remarks: readonly string[];
  /** Whether it has leaders. Set only if the second of its remarks says so. */
  readonly leads?: boolean | undefined;
  /** True if PD ignores the zone when it places replicas. */
  readonly isIgnored: boolean;
  /** The names of the sites that it stands for. */
  readonly sites: readonly string[];
  /** True if the application uses a TiDB in it. */
  readonly hasApplication: boolean;
  /** What a read and a write from its TiDB wait on the network. Empty in a cluster with one site. */
  readonly waits: readonly string[];
  /** Its machines in each row. */
  readonly cells: readonly MachineGroup[];
}

export interface PictureLink {
  /** Its name in an edit, such as `east:west`. */
  readonly name: string;
  readonly title: string;
  /** Its round trip. */
  readonly time: string;
  /** Whether the round trip is assumed, and the use or the bandwidth. */
  readonly remarks: readonly string[];
  readonly isBusy: boolean;
  /** The names of the links whose cut includes this one: its own, and those that end at its regions. */
  readonly cutBy: readonly string[];
  /** The ids of the nodes at each end. */
  readonly nodeIds: readonly [readonly string[], readonly string[]];
}

/** The table that replaces the lines. Each site has its links to the sites before it. */
export interface LinkTable {
  readonly title: string;
  readonly rows: readonly { readonly site: string; readonly links: readonly PictureLink[] }[];
}

/** A link with the indexes of the columns at its ends. */
export interface PictureLine extends PictureLink {
  readonly left: number;
  readonly right: number;
  /** True if an end has several sites, so that the line needs its title. */
  readonly isShared: boolean;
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
