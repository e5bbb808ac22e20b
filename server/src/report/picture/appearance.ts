/** Defines what a tab adds to the picture of a cluster: the states of the nodes, the fill of the disks, and buttons. */

import type { PictureZone, SiteReach, TopologyInstance, TopologyNode } from '#core/model';
import type { FailureButtons } from '../choice';
import type { Markup } from '../markup';

/** The states that a drawing shows. `low` means that the store runs but is low on space, so PD adds no data to it. */
export const nodeStates = ['failed', 'cutOff', 'impaired', 'outside', 'low'] as const;

export type NodeState = (typeof nodeStates)[number];

/** The number of fill levels of a square. The page's security policy forbids inline styles, so each level is a CSS rule. */
export const fillSteps = 20;

/** The appearance of the instances in a drawing. */
export interface DrawingAppearance {
  /** The key of the message below the drawing, which says what the squares show. */
  readonly caption: 'squares' | 'filled' | 'average';
  /** Returns the fill level, from 0 to `fillSteps`, or undefined if it is unknown. */
  readonly fillOf: (instance: TopologyInstance) => number | undefined;
  readonly stateOf?: (instance: TopologyInstance) => NodeState | undefined;
  /** The states that the legend explains. */
  readonly states?: readonly NodeState[];
  /** Returns the notes that an instance's tooltip shows after its name. */
  readonly notesOf?: (instance: TopologyInstance) => readonly string[];
  /**
   * True if the states are real rather than simulated. A node that is down then stays down when the user clicks another
   * part.
   */
  readonly showsRealState?: true;
  /** Returns true for an instance that a proposal adds. */
  readonly isNew?: (instance: TopologyInstance) => boolean;
  /** Returns a zone's remarks, in place of those of the healthy cluster. */
  readonly remarksOf?: (zone: PictureZone) => readonly string[] | undefined;
  /** Returns what a zone gets besides its nodes: attributes, and markup beside its name. */
  readonly extrasOf?: (zone: TopologyNode) => ZoneExtras | undefined;
  /** Returns the attributes that make a text of the picture a button. */
  readonly buttonOf?: (text: PictureText) => Markup | undefined;
  /** The names of the links that are cut. */
  readonly cutLinks?: ReadonlySet<string> | undefined;
  /** What the TiDB of each zone can do while the network is cut. */
  readonly reaches?: ReadonlyMap<TopologyNode, readonly SiteReach[]> | undefined;
  /** The heading, in place of the default one. */
  readonly title?: Markup;
  readonly bucketState?: NodeState | undefined;
}

/** A text that names no node: the head of a row, a link or the application. */
export interface PictureText {
  readonly kind: 'role' | 'link' | 'application';
  /** The key of the row, or the name of the link. */
  readonly subject?: string | undefined;
}

export interface ZoneExtras {
  readonly attributes: Markup;
  readonly head: Markup;
}

/** Creates the HTML attributes that make a part clickable. */
export type PartButtons = Pick<FailureButtons, 'attributesFor'>;

/** Converts the used fraction of a disk to a fill level. A disk with any data has at least level 1. */
export function fillLevelOf(share: number): number {
  return share <= 0 ? 0 : Math.min(fillSteps, Math.max(1, Math.round(share * fillSteps)));
}

export function isStore({ role }: TopologyInstance): boolean {
  return role === 'tikv' || role === 'tiflash';
}

export function classOf({ role, tiflashMode }: TopologyInstance): string {
  return tiflashMode === undefined ? role : `${role} ${tiflashMode}`;
}
