/**
 * Finds the nodes that do not answer. A dump shows only stores or only PD members, so the state of the other nodes is
 * inferred from their machine.
 */

import { groupBy } from '../../../base/collections/maps';
import { spareMembers } from '../../../base/facts/majority';
import { absentNodes } from '../../../model/description/absent-nodes';
import type { Node } from '../../../model/description/nodes';
import { holdsRegions } from '../../../model/description/stores';
import type { Difference } from '../difference/difference';
import type { Side } from '../sides';

export interface DeadNodes {
  /** The nodes that a dump or a comment shows as not answering. */
  readonly shown: readonly Node[];
  /** The nodes that the change removes, on machines with a dead node and no known live node. They count as down. */
  readonly presumed: readonly Node[];
  /** The other nodes on machines with a dead node and no known live node. The change relies on them. */
  readonly doubtful: readonly Node[];
}

export function deadNodesOf({ cluster, description }: Side, { removed }: Difference): DeadNodes {
  const { nodes, dumps } = description;
  const shown = [...absentNodes(description).silent];
  if (shown.length === 0) return { shown, presumed: [], doubtful: [] };
  const isSeen = (node: Node) =>
    cluster.shown?.seenRoles.has(node.role) === true ||
    (node.role === 'pd' ? dumps.includes('health') : holdsRegions(node) && dumps.includes('store'));
  const unseen = [...groupBy(nodes, ({ machine }) => machine).values()].flatMap((own) => {
    const others = own.filter((node) => !shown.includes(node));
    return others.length < own.length && !others.some(isSeen) ? others : [];
  });
  const givenUp = unseen.filter(({ id }) => removed.some((one) => one.id === id));
  const members = (some: readonly Node[]) => some.filter(({ role }) => role === 'pd').length;
  // PD answered the request for the dump, so a majority of its members is alive.
  const mayBeDead = members([...shown, ...givenUp]) <= spareMembers(members(nodes));
  const presumed = givenUp.filter(({ role }) => role !== 'pd' || mayBeDead);
  return { shown, presumed, doubtful: unseen.filter((node) => !presumed.includes(node)) };
}
