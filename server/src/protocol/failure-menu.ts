/**
 * This module defines the menu of *Simulate Failure…*. Its texts are in the language of the document. A *part* is
 * something that can fail, such as a zone, a link, a machine or a process.
 */
import type { DomainsAnswer, DomainsParams, Run } from './requests';
import { isLink } from './run-name';

export interface MenuParams extends DomainsParams {
  /** The parameters of the simulation that the client displays. The menu lists that simulation's failed parts as down. */
  readonly shown?: Run | undefined;
}

/** The answer of `regionwise/domains`, including the menu. */
export interface MenuAnswer extends DomainsAnswer {
  /** The menu, or undefined if nothing can be simulated. */
  readonly menu?: FailureMenu;
}

export interface FailureMenu {
  /** The parts that can fail, coarse to fine, each listed once. */
  readonly parts: readonly FailurePart[];
  /** The parts that are down in the currently displayed failure. */
  readonly down: readonly Pick<FailurePart, 'path' | 'label' | 'nodes' | 'cluster'>[];
  /** The kinds of failure. The first is the default. */
  readonly kinds: readonly FailureKind[];
  /** The translated prompts and labels of the menu. */
  readonly words: Readonly<Record<MenuWord, string>>;
}

export type MenuWord =
  | 'whichCluster'
  | 'whatFails'
  | 'whatElse'
  | 'down'
  | 'bringBack'
  | 'several'
  | 'severalOrKind'
  | 'otherKinds'
  | 'whichParts'
  | 'tickOne'
  | 'nothingElse'
  | 'how'
  | 'asTyped'
  | 'scenarios'
  | 'scenariosDetail';

export interface FailurePart {
  /** The part in the syntax of `--fail`. */
  readonly path: string;
  /** The display name, such as `Zone z1`, `h1 (10.0.1.3)` or `TiKV 10.0.1.3:20161`. */
  readonly label: string;
  /** The nodes that fail with the part and, for a machine, its location: `1 TiKV · 1 PD · z1`. */
  readonly detail: string;
  /** The heading under which the part is listed, such as `Zones` or `Machines`. */
  readonly group: string;
  /** The ids of the nodes that fail with the part. A link has only its own path here. */
  readonly nodes: readonly string[];
  /** For a link, the nodes at each of its ends. */
  readonly ends?: readonly (readonly string[])[];
  /** True if TiKV or TiFlash is among these nodes. */
  readonly hasStores: boolean;
  /** True for TiFlash's bucket on S3, which has only one kind of failure. */
  readonly isBucket?: true;
  /** The id of the part's cluster, if the document has several. */
  readonly cluster?: string;
}

export interface FailureKind {
  /** The value for `--how`. */
  readonly how: string;
  readonly label: string;
  readonly detail: string;
  /**
   * True if the kind applies only to parts with stores. That holds for disk faults, because only the disks of TiKV
   * and TiFlash are simulated.
   */
  readonly needsStores: boolean;
}

/** Returns the kinds of failure that apply to all of the parts. Links alone are a partition, and beside nodes they take any kind. */
export function kindsFor(
  { kinds }: Pick<FailureMenu, 'kinds'>,
  parts: readonly FailurePart[],
): FailureKind[] {
  const nodes = parts.filter(({ path }) => !isLink(path));
  if (nodes.length === 0) return kinds.filter(({ how }) => how === 'partition');
  if (nodes.some(({ isBucket }) => isBucket)) return kinds.slice(0, 1);
  return kinds.filter(({ needsStores }) => !needsStores || nodes.every(({ hasStores }) => hasStores));
}

/**
 * Returns the ids of the document's clusters, or an empty list if it has only one. A failure affects a single cluster,
 * so the user must choose one first.
 */
export function clustersIn({ parts }: FailureMenu): string[] {
  return [...new Set(parts.flatMap(({ cluster }) => cluster ?? []))];
}
