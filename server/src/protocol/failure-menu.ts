/** What *Simulate Failure…* asks, in the language of the document. */
import type { DomainsAnswer, DomainsParams, Run } from './requests';

export interface MenuParams extends DomainsParams {
  /** The failure on show, whose parts the menu then has in `down`. */
  readonly shown?: Run | undefined;
}

/** The whole answer of `regionwise/domains`. */
export interface MenuAnswer extends DomainsAnswer {
  /** Absent where nothing can be simulated. */
  readonly menu?: FailureMenu;
}

export interface FailureMenu {
  /** Each thing that can fail, once, coarse to fine. */
  readonly parts: readonly FailurePart[];
  /** The parts that are down in the failure on show. */
  readonly down: readonly Pick<FailurePart, 'path' | 'label' | 'nodes' | 'cluster'>[];
  /** The first is the usual one. */
  readonly kinds: readonly FailureKind[];
  readonly words: Readonly<Record<MenuWord, string>>;
}

export type MenuWord =
  | 'whichCluster'
  | 'whatFails'
  | 'whatElse'
  | 'down'
  | 'bringBack'
  | 'several'
  | 'whichParts'
  | 'tickOne'
  | 'nothingElse'
  | 'how'
  | 'asTyped'
  | 'scenarios'
  | 'scenariosDetail';

export interface FailurePart {
  /** As `--fail` takes it. */
  readonly path: string;
  /** As people name it: `Zone z1`, `h1 (10.0.1.3)`, `TiKV 10.0.1.3:20161`. */
  readonly label: string;
  /** What falls with it, and where a machine stands: `1 TiKV · 1 PD · z1`. */
  readonly detail: string;
  /** The heading that it is listed under: `Zones`, `Machines`. */
  readonly group: string;
  /** The ids of the nodes that fail with it. */
  readonly nodes: readonly string[];
  readonly hasStores: boolean;
  /** TiFlash's bucket on S3, which fails in only one way. */
  readonly isBucket?: true;
  /** Which cluster, where the document has several. */
  readonly cluster?: string;
}

export interface FailureKind {
  /** As `--how` takes it. */
  readonly how: string;
  readonly label: string;
  readonly detail: string;
  /** Only the disks of TiKV and TiFlash are simulated. */
  readonly needsStores: boolean;
}

/** The kinds of failure that can happen to each of the parts. */
export function kindsFor({ kinds }: FailureMenu, parts: readonly FailurePart[]): FailureKind[] {
  if (parts.some(({ isBucket }) => isBucket)) return kinds.slice(0, 1);
  return kinds.filter(({ needsStores }) => !needsStores || parts.every(({ hasStores }) => hasStores));
}

/** The clusters to choose from first, since parts that fail together belong to one. None where the document has one. */
export function clustersIn({ parts }: FailureMenu): string[] {
  return [...new Set(parts.flatMap(({ cluster }) => cluster ?? []))];
}
