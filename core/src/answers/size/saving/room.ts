/** Tells from the counts alone which machines may be spare. No file is edited, and no loss is judged. */

import { groupBy } from '../../../base/collections/maps';
import { rebuildingAll } from '../../../model/capacity/losses/repair-way';
import type { Description } from '../../../model/description/describe';
import type { Node } from '../../../model/description/nodes';
import { unreadForCounts } from '../../conditions/unread';
import { nodesToRemove, shrinkingSteps } from '../choice/resizing';
import { proposedOrdersOf } from '../needs';
import type { Order } from '../order';
import { guessesOf } from '../verdict/order-trouble';

/** A saving leaves at least this many nodes of a component. */
const leastNodes = 3;

/** A saving must free this share of TiKV's or TiDB's machines. Less is an ordinary reserve. */
const leastShare = 0.25;

const components = ['tikv', 'tidb'] as const;

/** A component that leaves some machines. */
export interface Reduction {
  readonly component: (typeof components)[number];
  readonly machines: number;
}

/** Returns the largest cuts that the high estimates allow. Empty if they free too little, or if the counts rest on a guess. */
export function largestCuts(described: Description, horizon: number): Reduction[] {
  const { workload, plan, shapes } = described.demand.subject;
  if (!workload.knowsData || workload.isAssumedEmpty || !workload.knowsQueries || unreadForCounts(plan))
    return [];
  if (components.every((component) => shapes[component].count <= leastNodes)) return [];
  const orders = proposedOrdersOf(described, horizon);
  if (orders.some(({ short, outOfService }) => short || outOfService)) return [];
  const spareOf = ({ present, count }: Order, end: 'mid' | 'high') =>
    present - Math.max(leastNodes, count[end]);
  const cutsBy = (end: 'mid' | 'high') =>
    components.flatMap((component): Reduction[] => {
      const order = orders.find((one) => one.component === component);
      if (order === undefined || spareOf(order, 'mid') <= 0) return [];
      const steps = shrinkingSteps(described, component).filter(
        ({ nodeDelta }) => -nodeDelta <= spareOf(order, end),
      );
      return steps.length === 0 ? [] : [{ component, machines: steps.length }];
    });
  // The high counts take another search, so the middle ones are asked first.
  if (!freesEnough(described, cutsBy('mid'))) return [];
  // A saving keeps the room to rebuild all that must be survived. Those counts are no lower, so they are searched last.
  const stricter = rebuildingAll(described);
  if (stricter !== described) return largestCuts(stricter, horizon);
  const isGuessed = guessesOf(described).some(
    ({ component, resource }) =>
      (component === 'tikv' || component === 'tidb') && (resource === 'cpu' || resource === 'disk-space'),
  );
  const cuts = isGuessed ? [] : cutsBy('high');
  return freesEnough(described, cuts) ? cuts : [];
}

/** Returns the numbers of machines that a cut may remove, the largest first. Zones that are equal today must stay equal. */
export function evenCutsOf(described: Description, { component, machines }: Reduction): number[] {
  const areEqual = (counts: readonly number[]) => new Set(counts).size === 1;
  return shrinkingSteps(described, component)
    .slice(0, machines)
    .flatMap(({ counts }, index) => {
      const alikeToday = groupBy(counts, ([{ present }]) => present);
      const staysEqual = [...alikeToday.values()].every((nodeSets) =>
        areEqual(nodeSets.map(([, count]) => count)),
      );
      return staysEqual ? index + 1 : [];
    })
    .reverse();
}

/** Returns true if some cuts empty enough machines to be called a saving. */
export function freesEnough(described: Description, cuts: readonly Reduction[]): boolean {
  const freed = freedNodes(described, cuts);
  return cuts.some(({ component }) => {
    const isOwn = ({ role }: Node) => role === component;
    return machineCount(freed.filter(isOwn)) >= leastShare * machineCount(described.nodes.filter(isOwn));
  });
}

/** Returns the nodes of the machines that some cuts leave empty. A machine that still runs another role saves nothing. */
export function freedNodes(described: Description, cuts: readonly Reduction[]): Node[] {
  const removed = cuts.flatMap(({ component, machines }) =>
    nodesToRemove(described, shrinkingSteps(described, component)[machines - 1]?.counts ?? new Map()),
  );
  const ids = new Set(removed.map(({ id }) => id));
  const inUse = new Set(described.nodes.filter(({ id }) => !ids.has(id)).map(({ machine }) => machine));
  return removed.filter(({ machine }) => !inUse.has(machine));
}

export function machineCount(nodes: readonly Node[]): number {
  return new Set(nodes.map(({ machine }) => machine)).size;
}
