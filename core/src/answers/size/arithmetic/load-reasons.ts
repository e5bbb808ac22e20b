/** Works out how a remedy brings each load within its limit: the use as it is, with fewer new nodes, and with the remedy. */

import { groupBy } from '../../../base/collections/maps';
import { message, tr } from '../../../base/messages/message';
import type { Unrendered } from '../../../base/messages/rendered';
import { printShare } from '../../../base/units/print';
import { keepsRepairRoom } from '../../../input/formats/plan/plan';
import { placedFleetOf } from '../../../model/capacity/assumed-domains';
import type { Description } from '../../../model/description/describe';
import type { Reason } from '../../../model/results/remedy';
import type { Component } from '../../../model/results/resource';
import { countedName } from '../../../model/sizing/components';
import { countersOf } from '../count-nodes';
import { type FleetUse, fleetUses, isTooHigh, losesOnlyNode, sameLoadIn } from './fleet-use';
import { demandSum, hasAmounts, printAmountOf } from './sums';
import {
  comparingSentence,
  countedNodes,
  judgedCell,
  jumpSentences,
  tableWords,
  topicOf,
  useHeadings,
  useSentences,
} from './table';

const messages = {
  whyChange: tr('What this changes for {name}: {resource}'),
  nodes: tr('Nodes'),
  asItIs: tr('today’s setup'),
  change: tr('this change'),
  changed: tr('{name} (with this change)'),
  otherTotal: tr('On the present nodes, the same workload takes {total}.'),
  noRoom: tr('With this change, no room is kept for a repair. So only the use with all nodes up counts.'),
};

const capacityOf = ({ worst }: FleetUse) => worst.items?.capacity ?? 0;

/**
 * Returns the reasons for going from the cluster `from` to `to`. A component gets one for its tightest load, for the
 * load that decides its new count, and for each short resource that its nodes get more of.
 */
export function loadReasons(
  from: Description,
  to: Description,
  month: number,
  today: string | undefined,
): Unrendered<Reason>[] {
  const usesAfter = fleetUses(to, placedFleetOf(to), month);
  const pairs = fleetUses(from, placedFleetOf(from), month).flatMap((before) => {
    const after = sameLoadIn(usesAfter, before);
    return after && hasAmounts(after) ? { before, after } : [];
  });
  return [...groupBy(pairs, ({ after }) => after.worst.component)].flatMap(([component, loads]) => {
    const [tightest] = loads;
    if (!isTooHigh(tightest.before)) return [];
    const present = tightest.before.count;
    const tooFew = tightest.after.count > present ? shortWithFewer(to, component, month) : [];
    const deciding = loads.find(({ after }) => sameLoadIn(tooFew, after));
    return loads.flatMap(({ before, after }) => {
      const isUpgraded = isTooHigh(before) && capacityOf(after) > capacityOf(before);
      if (after !== tightest.after && after !== deciding?.after && !isUpgraded) return [];
      if (after.count === present && after.use >= before.use) return [];
      const fewer = sameLoadIn(tooFew, after);
      const isNewRow =
        fewer &&
        !isTooHigh(after) &&
        (fewer.count > present || (fewer.count === present && fewer.use < 0.99 * before.use));
      return reasonOf(before, isNewRow ? fewer : undefined, after, month, today);
    });
  });
}

/** Returns the uses that are too high with the next smaller count of a component. */
function shortWithFewer(cluster: Description, component: Component, month: number): FleetUse[] {
  const search = countersOf(cluster, cluster.demand).find((one) => one.component === component)?.search;
  const counts = search?.fewer(search.today, component);
  return search && counts ? fleetUses(cluster, search.fleetWith(counts), month).filter(isTooHigh) : [];
}

function reasonOf(
  before: FleetUse,
  fewer: FleetUse | undefined,
  after: FleetUse,
  month: number,
  today: string | undefined,
): Unrendered<Reason> {
  const { component, resource } = after.worst;
  const rows = [before, ...(fewer ? [fewer] : []), after];
  const hasSize = resource === 'cpu' || resource === 'disk-space' || resource === 'memory';
  const isLarger = hasSize && capacityOf(after) > capacityOf(before);
  const sizeOf = (row: FleetUse) => printAmountOf(row, capacityOf(row));
  const labelOf = (row: FleetUse) => {
    const name = isLarger
      ? message(tableWords.sized, { name: countedNodes(row), size: sizeOf(row) })
      : countedNodes(row);
    if (row === before) return message(tableWords.present, { name });
    return row.count === before.count && !isLarger ? message(messages.changed, { name }) : name;
  };
  const nodesOf = (row: FleetUse) => {
    if (isLarger) return message(tableWords.sized, { name: countedNodes(row), size: sizeOf(row) });
    return after.count === before.count
      ? message(row === before ? messages.asItIs : messages.change)
      : countedNodes(row);
  };
  const name = countedName(component, after.count);
  const keepsRoom = ({ cluster }: FleetUse) => keepsRepairRoom(cluster.demand.subject.plan);
  const givesUpRoom = resource === 'disk-space' && keepsRoom(before) && !keepsRoom(after);
  return {
    title: message(isLarger || after.count > before.count ? tableWords.why : messages.whyChange, {
      count: after.count,
      name: isLarger ? message(tableWords.sized, { name, size: sizeOf(after) }) : name,
      resource: topicOf(after, month, today),
    }),
    resource,
    sentence: comparingSentence([before, after], nodesOf, month, today),
    sum: demandSum(after, month),
    headings: [message(messages.nodes), ...useHeadings(givesUpRoom ? [after] : rows)],
    rows: rows.map((row) => {
      const { text, isEnough } = judgedCell(row.use, row.worst.limit, losesOnlyNode(row, after));
      return { cells: [labelOf(row), printShare(row.allUp), text], isEnough };
    }),
    notes: [
      ...useSentences(rows, labelOf),
      ...(Math.abs(before.total / after.total - 1) > 0.02
        ? [message(messages.otherTotal, { total: printAmountOf(before, before.total) })]
        : []),
      ...jumpSentences(before, after),
      ...(givesUpRoom ? [message(messages.noRoom)] : []),
    ],
  };
}
