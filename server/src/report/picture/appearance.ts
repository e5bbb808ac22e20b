/** Defines what a tab adds to the picture of a cluster: the states of the nodes, the fill of the disks, and buttons. */

import {
  instancesIn,
  type Picture,
  type PictureZone,
  type SiteReach,
  type TopologyInstance,
  type TopologyNode,
  type ZoneRemark,
} from '#core/model';
import type { FailureButtons } from '../choice';
import type { Markup } from '../markup';

/** The states that a drawing shows. `low` means that the store runs but is low on space, so PD adds no data to it. */
export const nodeStates = ['failed', 'cutOff', 'impaired', 'outside', 'low', 'overloaded'] as const;

export type NodeAppearance = (typeof nodeStates)[number];

/** The appearance of the instances in a drawing. */
export interface DrawingAppearance {
  /** Returns the used share of a store's disk, or undefined if it is unknown. */
  readonly fillOf?: (instance: TopologyInstance) => number | undefined;
  /** Returns that share before a failure. What has come since is amber. */
  readonly fillBeforeOf?: (instance: TopologyInstance) => number | undefined;
  /** The used share of each TiDB's CPU. */
  readonly cpu?: number | undefined;
  /** True for a moment of a simulation, which outdates the waits and the places of the leaders. */
  readonly isSimulated?: true;
  readonly stateOf?: (instance: TopologyInstance) => NodeAppearance | undefined;
  /** The states that the legend explains. */
  readonly states?: readonly NodeAppearance[];
  /** Returns the notes that an instance's tooltip shows after its name. */
  readonly notesOf?: (instance: TopologyInstance) => readonly string[];
  /**
   * True if the states are real rather than simulated. A node that is down then stays down when the user clicks another
   * part.
   */
  readonly showsRealState?: true;
  /** Returns true for an instance that a proposal adds. */
  readonly isNew?: (instance: TopologyInstance) => boolean;
  /** Returns a node's further attributes, and the words that replace its figure. */
  readonly tagOf?: (
    instance: TopologyInstance,
  ) => { readonly attributes: Markup; readonly text: string | undefined } | undefined;
  /** True if `tagOf` has words, for which the nodes need room. */
  readonly hasTags?: boolean;
  /** Returns a zone's remark, in place of that of the healthy cluster. */
  readonly remarkOf?: (zone: PictureZone) => ZoneRemark | undefined;
  /** Returns what a zone gets besides its nodes: attributes, and markup beside its name. */
  readonly extrasOf?: (zone: TopologyNode) => ZoneExtras | undefined;
  /** Returns the attributes that make a text of the picture a button. */
  readonly buttonOf?: (text: PictureText) => Markup | undefined;
  /** The names of the links that are cut. */
  readonly cutLinks?: ReadonlySet<string> | undefined;
  /** The names of the links that have a dead end. */
  readonly deadLinks?: readonly string[];
  /** What the TiDB of each zone can do while the network is cut. */
  readonly reaches?: ReadonlyMap<TopologyNode, readonly SiteReach[]> | undefined;
  /** True if `buttonOf` has a button for the application. */
  readonly canPlaceApplication?: true;
  readonly bucketState?: NodeAppearance | undefined;
}

/** A text that names no node: a link or the application. */
export interface PictureText {
  readonly kind: 'link' | 'application';
  /** The name of the link. */
  readonly subject?: string | undefined;
}

export interface ZoneExtras {
  readonly attributes: Markup;
  readonly head: Markup;
}

/** Creates the HTML attributes that make a part clickable. */
export type PartButtons = Pick<FailureButtons, 'attributesFor'>;

/** Stands for the fill of a disk that cannot hold its data. */
export const overfull = '> 100 %';

/** Returns a share in whole per cent. A disk with any data is never drawn as empty. */
export function percentOf(share: number): number {
  return share <= 0 ? 0 : Math.max(1, Math.round(share * 100));
}

/** Returns `low` for a disk that has reached PD's limit. */
export function stateOfFill(share: number | undefined, { diskLimit }: Picture): NodeAppearance | undefined {
  return share !== undefined && share >= (diskLimit ?? 1) ? 'low' : undefined;
}

/** Returns the nodes that a figure of the load is about: those of a role or a component, perhaps in one domain, or a single one. */
export function idsOfScope(
  {
    scope,
    component,
    within = scope,
  }: { readonly scope: string; readonly component?: string; readonly within?: string },
  topology: TopologyNode,
): string[] {
  const domainsIn = (node: TopologyNode): TopologyNode[] =>
    node.kind === 'label' && node.domains.some((path) => path.toLowerCase() === within.toLowerCase())
      ? [node]
      : node.children.flatMap(domainsIn);
  const domains = domainsIn(topology);
  const isMeant = ({ id, role, tiflashMode }: TopologyInstance) => {
    const own = tiflashMode ? `${role}-${tiflashMode}` : role;
    return (
      id === scope || (own === (component ?? scope) && (domains.length > 0 || [role, own].includes(scope)))
    );
  };
  return (domains.length > 0 ? domains : [topology])
    .flatMap(instancesIn)
    .flatMap((one) => (isMeant(one) ? one.id : []));
}

export function isStore({ role }: TopologyInstance): boolean {
  return role === 'tikv' || role === 'tiflash';
}

export function classOf({ role, tiflashMode }: TopologyInstance): string {
  return tiflashMode === undefined ? role : `${role} ${tiflashMode}`;
}
