/** Builds the fix that adds the nodes that the `size` command asks for. */

import type { Order } from '../../answers/size/order';
import { sum } from '../../base/collections/sum';
import type { Fix } from '../../base/findings/finding';
import { message, tr } from '../../base/messages/message';
import { addNodes } from '../../edits/add-nodes';
import type { Cluster } from '../../input/cluster/cluster';
import type { Description } from '../../model/description/describe';
import { componentNames, roleOf } from '../../model/sizing/components';

const title = tr('Add {nodes} to the topology');

/** The most nodes that the fix adds. A larger number suggests a typo or calls for a new design. */
const maxAddedNodes = 100;

/** `count` nodes are needed, and `present` nodes exist. `short` is null if the existing nodes are enough. */
type Needed = Pick<Order, 'component' | 'add' | 'short' | 'because' | 'count' | 'present' | 'costsQuorum'>;

/**
 * Returns the fix, or undefined if no node is missing, new stores would cost a quorum, or the files cannot be edited.
 * The new nodes have stand-ins that none of `clusters` uses. The editor also offers the fix on the topology's sections that get new
 * nodes, such as `tikv_servers`.
 */
export function moreNodesFix(
  described: Description,
  needs: readonly Needed[],
  clusters: readonly Cluster[],
): Fix | undefined {
  // `because`, the reason for the count, is null if a formula in the plan dictates the count. Such a count has not been
  // checked, so skip it.
  const orders = needs.filter(({ short, because }) => short !== null && because !== null);
  if (orders.some(({ costsQuorum }) => costsQuorum)) return undefined;
  const missingCount = ({ count, present }: Needed) => count.mid - present;
  if (orders.length === 0 || sum(orders.map(missingCount)) > maxAddedNodes) return undefined;
  const usedAddresses = clusters.flatMap(({ instances }) =>
    instances.flatMap(({ host }) => host?.value ?? []),
  );
  const edits = addNodes(described, orders, { usedAddresses });
  if (edits === undefined) return undefined;
  const nodesText = orders
    .map((order) => `${missingCount(order)} ${componentNames[order.component]}`)
    .join(', ');
  const sections = described.demand.subject.cluster.sections.filter(({ role }) =>
    orders.some(({ component }) => roleOf(component) === role),
  );
  return {
    title: message(title, { nodes: nodesText }),
    safe: false,
    edits,
    alsoAt: sections.map(({ key }) => key),
  };
}
