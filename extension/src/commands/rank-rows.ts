/** Orders the rows of *Simulate Failure…* for what the user has typed, because Enter takes the first. */

import type { FailurePart } from '../../../server/src/protocol/failure-menu';
import { isLink } from '../../../server/src/protocol/run-name';

interface Row {
  readonly label: string;
  readonly description?: string;
  readonly part?: Pick<FailurePart, 'path'>;
}

/**
 * Returns first the rows that have this name, then those whose name contains it, then the machines in a place of this
 * name, and then the links, whose names repeat those of their zones. Equal rows keep their order.
 */
export function rankedRows<Ranked extends Row>(rows: readonly Ranked[], typed: string): Ranked[] {
  const wanted = typed.trim().toLowerCase();
  const rankOf = ({ label, description = '', part }: Row) => {
    const [name, detail] = [label.toLowerCase(), description.toLowerCase()];
    if (part && isLink(part.path)) return name.includes(wanted) || detail.includes(wanted) ? 3 : 5;
    if (name.includes(wanted)) return name.split(/[\s()…]+/).includes(wanted) ? 0 : 1;
    return part && detail.includes(wanted) ? 2 : 4;
  };
  return rows.toSorted((a, b) => rankOf(a) - rankOf(b));
}
