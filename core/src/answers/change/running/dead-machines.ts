/**
 * Finds the nodes that do not answer. Dumps show only the states of stores and PD members. The state of any other node
 * is inferred from the nodes on the same machine.
 */

import { groupBy } from '../../../base/collections/maps';
import { spareMembers } from '../../../base/facts/majority';
import { absentNodes } from '../../../model/description/absent-nodes';
import type { Node } from '../../../model/description/nodes';
import { holdsRegions } from '../../../model/description/stores';
import type { Difference } from '../../../model/difference/difference';
import type { ChangeSide } from '../sides';

export interface DeadNodes {
  /** The nodes that are known to be down, from a dump or from a comment written by `import`. */
  readonly confirmed: readonly Node[];
  /**
   * The suspects that the change removes. They are treated as down. A node is a suspect if its machine has a confirmed
   * dead node, and none that is known to be alive.
   */
  readonly presumed: readonly Node[];
  /** The other suspects. The change relies on their being up. */
  readonly doubtful: readonly Node[];
}

export function deadNodesOf({ cluster, described }: ChangeSide, { removed }: Difference): DeadNodes {
  const { nodes, dumps } = described;
  const confirmed = [...absentNodes(described).silent];
  if (confirmed.length === 0) return { confirmed, presumed: [], doubtful: [] };
  // A node's state is known if an import or a dump covers its role.
  const isStateKnown = (node: Node) =>
    cluster.shown?.seenRoles.has(node.role) === true ||
    (node.role === 'pd' ? dumps.includes('health') : holdsRegions(node) && dumps.includes('store'));
  const suspects = [...groupBy(nodes, ({ machine }) => machine).values()].flatMap((nodesOfMachine) => {
    const others = nodesOfMachine.filter((node) => !confirmed.includes(node));
    return others.length < nodesOfMachine.length && !others.some(isStateKnown) ? others : [];
  });
  const removedSuspects = suspects.filter(({ id }) => removed.some((one) => one.id === id));
  const pdCount = (group: readonly Node[]) => group.filter(({ role }) => role === 'pd').length;
  // PD answered the request for the dump, so a majority of its members is alive. Members are presumed dead only if
  // that leaves a majority.
  const mayPdMembersBeDead = pdCount([...confirmed, ...removedSuspects]) <= spareMembers(pdCount(nodes));
  const presumed = removedSuspects.filter(({ role }) => role !== 'pd' || mayPdMembersBeDead);
  return { confirmed, presumed, doubtful: suspects.filter((node) => !presumed.includes(node)) };
}
