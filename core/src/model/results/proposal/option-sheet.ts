/** Defines what a page shows of an option of `compare` besides its figures. It is not part of the JSON. */

import type { Picture } from '../picture/picture';

export interface OptionSheet {
  readonly picture: Picture;
  /** The ids of the nodes that today's cluster lacks. */
  readonly addedIds: ReadonlySet<string>;
  /** What today's cluster has and the option lacks, such as `z3, with 5 machines`. */
  readonly removed: readonly string[];
}
