/**
 * Defines the picture of a cluster: a card for each zone, inside its city. It has all texts and no sizes, so that a page
 * and an SVG can each lay it out.
 */

import type { TopologyInstance, TopologyNode } from './topology';

export interface Picture {
  readonly topology: TopologyNode;
  readonly cities: readonly PictureCity[];
  /** The stores are `roomy` with a thick bar, `compact` in one line, or `many` small cells without names. */
  readonly density: 'roomy' | 'compact' | 'many';
  /** A line for each role, with its count and its hardware. */
  readonly roles: readonly string[];
  /** The used share of each store's disk today, by the store's id. A store is missing if that is unknown. */
  readonly fills: Readonly<Partial<Record<string, number>>>;
  /** The used share of a disk at which PD stops adding replicas. */
  readonly diskLimit: number | undefined;
  /** Says where the application runs. Undefined if the cluster has no TiDB or no links. */
  readonly application: string | undefined;
  readonly links: readonly PictureLink[];
  /** The sentence that says what the waits of the zones measure. Empty if there are none. */
  readonly waitsNote: string;
  /** The text for the S3 bucket. Undefined if the cluster has no Write Nodes. */
  readonly bucket: string | undefined;
  /** The sentences that explain the zones and cities that PD ignores, each with its mark. */
  readonly warnings: readonly string[];
  /** The sentences that say which places are assumed. */
  readonly notes: readonly string[];
}

/** The zones of a city. Those that are in no city share one without a `node`. */
export interface PictureCity {
  readonly node: TopologyNode | undefined;
  /** True if PD ignores the city when it places replicas. */
  readonly isIgnored: boolean;
  /** The words after its name, such as `has the leaders`. */
  readonly remark: string;
  /** Set for the remote one of two cities. `text` says how far away it is. */
  readonly distance?: { readonly link: PictureLink; readonly text: string };
  readonly zones: readonly PictureZone[];
}

/** The one thing that a zone says beside its name. `short` replaces `text` in a narrow card. */
export interface ZoneRemark {
  readonly text: string;
  readonly short: string;
  /** Set if none of the zone's nodes runs. */
  readonly isDown?: true;
}

export interface PictureZone {
  readonly node: TopologyNode;
  readonly name: string;
  readonly remark: ZoneRemark;
  /** Its replicas and leaders in full, as far as they are known. */
  readonly details: readonly string[];
  /** True if PD ignores the zone when it places replicas. */
  readonly isIgnored: boolean;
  /** The names of the sites that it stands for. */
  readonly sites: readonly string[];
  /** True if the application uses a TiDB in it. */
  readonly hasApplication: boolean;
  /** What a read and a write from its TiDB wait on the network. Empty unless a distance is stated or long. */
  readonly waits: readonly string[];
  readonly group: MachineGroup;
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
  /** True for the few links that stand below the zones, because they are stated, long or busy. */
  readonly isShown: boolean;
  /** The names of the links whose cut includes this one: its own, and those that end at its regions. */
  readonly cutBy: readonly string[];
  /** The ids of the nodes at each end. */
  readonly nodeIds: readonly [readonly string[], readonly string[]];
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
  /** A short name, such as `kv1` or `10.0.1.11`. */
  readonly name: string;
  /** True if the name is a label or that of a Pod, and not only an address. */
  readonly isNamed: boolean;
  /** Its cores, its memory and its disks, as far as they are stated. Empty among `many` stores. */
  readonly hardware: string;
  readonly instances: readonly TopologyInstance[];
}
