/** Defines what a page shows of an option of `compare` besides its figures. It is not part of the JSON. */

import type { StoreLabel } from '../../../engines/placement/model/store';
import type { TopologyNode } from '../topology';

export interface OptionSheet {
  readonly topology: TopologyNode;
  /** The ids of the nodes that today's cluster lacks. */
  readonly addedIds: ReadonlySet<string>;
  /** What today's cluster has and the option lacks, such as `z3, with 5 machines`. */
  readonly removed: readonly string[];
  /** The used fraction of each store's disk, by the store's id. A store is missing if that is unknown. */
  readonly fills: ReadonlyMap<string, number>;
  /** The domain in which rules keep the leaders, and the far city that they keep them out of. */
  readonly leader?: StoreLabel | undefined;
  readonly far?: StoreLabel | undefined;
}
