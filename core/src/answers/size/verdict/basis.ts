/** Works out the arithmetic of a count: the total demand, the use with this count, and the use with fewer nodes. */

import { message } from '../../../base/messages/message';
import { paragraph } from '../../../base/messages/punctuation';
import type { Unrendered } from '../../../base/messages/rendered';
import type { Description } from '../../../model/description/describe';
import type { Basis } from '../../../model/results/size-result';
import { componentNames, countedName } from '../../../model/sizing/components';
import { statedFillOf } from '../../../model/sizing/measured/stated-fill';
import { fleetUses, isTooHigh, losesOnlyNode, sameLoadIn } from '../arithmetic/fleet-use';
import { demandSum, printSizeOf, useSum } from '../arithmetic/sums';
import {
  comparingSentence,
  countedNodes,
  jumpSentences,
  repairOnlySentences,
  restoreSentences,
  tableWords,
  topicOf,
  useHeadings,
  useSentences,
} from '../arithmetic/table';
import { countersOf } from '../count-nodes';
import type { Counts } from '../node-sets';
import type { Order } from '../order';
import { orderedCountsOf } from './accepted-orders';

/** Returns the arithmetic of an order's count in `month`, or null if no resource decides it by mean shares. */
export function basisOf(
  described: Description,
  order: Order,
  month: number,
  today: string | undefined,
): Unrendered<Basis> | null {
  const { component, because: resource, present, each } = order;
  const counter = countersOf(described, described.demand).find((one) => one.component === component);
  if (counter === undefined || resource === null || resource === 'failures' || order.costsQuorum) return null;
  const { search } = counter;
  const usesWith = (counts: Counts) =>
    fleetUses(described, search.fleetWith(counts), month).filter(
      ({ worst }) => worst.component === component && worst.resource === resource,
    );
  const ordered = orderedCountsOf(described, counter, month);
  const smaller = search.fewer(ordered, component);
  const fewer = smaller && usesWith(smaller).find(isTooHigh);
  const own = fewer && sameLoadIn(usesWith(ordered), fewer);
  if (!own || !fewer) return null;
  const todays = present > 0 && present < fewer.count ? sameLoadIn(usesWith(search.today), own) : undefined;
  const rows = [...(todays ? [todays] : []), fewer, own];
  const name = componentNames[component];
  const stated = resource === 'disk-space' && component === 'tikv' && statedFillOf(described.demand.subject);
  const size = resource === 'cpu' ? each.cores : resource === 'disk-space' && !stated && each.diskBytes;
  // A screen has room for one worked example.
  const example = rows.filter((row) => useSum(row)?.isPlain === false).slice(0, 1);
  const notes = [
    ...restoreSentences([todays ?? fewer, own], countedNodes),
    ...useSentences(example, countedNodes),
    ...(todays ? jumpSentences(todays, fewer) : []),
    ...(order.short && !stated ? repairOnlySentences(fewer) : []),
  ];
  return {
    resource,
    month,
    total: stated ? own.total / stated.diskBytes : own.total,
    use: own.use,
    ...(own.isMean && { isMean: true }),
    limit: own.worst.limit,
    fewer: { count: fewer.count, use: fewer.use },
    title: message(tableWords.why, {
      count: own.count,
      name: countedName(component, own.count),
      resource: topicOf(own, month, today),
    }),
    sentence: comparingSentence([todays ?? fewer, own], countedNodes, month, today),
    sum: demandSum(own, month),
    headings: [
      size ? message(tableWords.sized, { name, size: printSizeOf(own, size) }) : name,
      ...useHeadings(rows),
    ],
    rows: rows.map((row) => ({
      count: row.count,
      allUp: row.allUp,
      use: row.use,
      ...(losesOnlyNode(row, own) && { leavesNoNode: true }),
    })),
    ...(notes.length > 0 && { note: paragraph(notes) }),
  };
}
