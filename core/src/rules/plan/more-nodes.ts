/** Builds the fix that adds the nodes that `size` asks for. */

import { addNodes } from '../../answers/size/add-nodes';
import type { Order } from '../../answers/size/order';
import { sum } from '../../base/collections/sum';
import type { Fix } from '../../base/findings/finding';
import { message, tr } from '../../base/messages/message';
import type { Cluster } from '../../input/cluster/cluster';
import type { Description } from '../../model/description/describe';
import { componentNames, roleOf } from '../../model/sizing/components';

const title = tr('Add {nodes} to the topology');

/** The most nodes that the fix adds. A larger number suggests a typo or calls for a new design. */
const nodesMost = 100;

type Needed = Pick<Order, 'component' | 'add' | 'short' | 'because' | 'count' | 'present'>;

/**
 * Returns the fix, or undefined if no node is missing or the files cannot be edited. The new nodes have example
 * addresses that none of `clusters` uses. The fix is also offered on the sections of those nodes.
 */
export function moreNodesFix(
  cluster: Description,
  needs: readonly Needed[],
  clusters: readonly Cluster[],
): Fix | undefined {
  // Skip counts that a formula of the plan sets, because they have not been checked.
  const orders = needs.filter(({ short, because }) => short !== null && because !== null);
  const more = ({ count, present }: Needed) => count.mid - present;
  if (orders.length === 0 || sum(orders.map(more)) > nodesMost) return undefined;
  const used = clusters.flatMap(({ instances }) => instances.flatMap(({ host }) => host?.value ?? []));
  const edits = addNodes(cluster, orders, used);
  if (edits === undefined) return undefined;
  const nodes = orders.map((order) => `${more(order)} ${componentNames[order.component]}`).join(', ');
  const sections = cluster.demand.subject.cluster.sections.filter(({ role }) =>
    orders.some(({ component }) => roleOf(component) === role),
  );
  return { title: message(title, { nodes }), safe: false, edits, alsoAt: sections.map(({ key }) => key) };
}
