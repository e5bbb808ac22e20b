/** Words what the table of a count and the table of a remedy have in common. */

import { localized, type Message, message, render, tr, type Wording } from '../../../base/messages/message';
import { asClause, paragraph } from '../../../base/messages/punctuation';
import { addDays } from '../../../base/units/day';
import { printDuration, printMostBytes, printNumber, printShare } from '../../../base/units/print';
import { printMonth } from '../../../base/units/print-day';
import { isBeyond } from '../../../model/capacity/usage';
import { bothRooms } from '../../../model/results/proposal/room-text';
import { type Resource, resourceNames } from '../../../model/results/resource';
import { dateAfter, monthName } from '../../../model/results/size/dates';
import { countedName } from '../../../model/sizing/components';
import { dataUnitOf } from '../../../model/sizing/data-unit';
import type { Forecast, ForecastSeries } from '../../../model/sizing/forecast/forecast';
import { peakDayOf } from '../../../model/sizing/forecast/growing';
import type { FleetUse } from './fleet-use';
import { useSum } from './sums';

export const tableWords = {
  why: tr('Why {count} {name}: {resource}'),
  sized: tr('{name} of {size}'),
  present: tr('{name} (present)'),
};

const messages = {
  counted: tr('{more} {name}'),
  inMonth: tr('{resource} in {when}'),
  allUp: tr('All up'),
  judged: tr('Against the limit'),
  repaired: tr('After a lost {lost} is repaired'),
  worstRepaired: tr('After the worst loss is repaired'),
  mean: tr('Mean after a lost {lost} is repaired'),
  worstMean: tr('Mean after the worst loss is repaired'),
  worst: tr('After the worst loss'),
  lost: tr('After one {lost} is lost'),
  within: tr('{use} (limit {limit})'),
  withinDisk: tr('{use} (at most {limit})'),
  noneLeft: tr('no node is left'),
  busiest: tr('{name}, all up: {sum}.'),
  busiestAfter: tr('{name}, after one {lost} is lost: {sum}.'),
  split: tr('Each node takes writes in proportion to its replicas. Reads go to the leaders.'),
  holds: tr('{count} TiKV hold {room}.'),
  jump: tr(
    '{count} TiKV keep no room for a repair, because PD has nowhere to rebuild. More stores need that room.',
  ),
};

/** Returns a row's nodes, such as `6 TiKV`. */
export function countedNodes({ count, worst }: FleetUse): Message {
  return message(messages.counted, { more: count, name: countedName(worst.component, count) });
}

/** Returns a topic with the month in which its demand is highest, such as `disk space in December 2027`. */
export function inMonth(
  topic: Message,
  series: ForecastSeries,
  horizon: number,
  today: string | undefined,
): Message {
  return message(messages.inMonth, { resource: topic, when: peakMonth(series, horizon, today) });
}

/** Returns the series with which the demand for a resource grows. */
export function seriesOf({ data, queries }: Forecast, resource: Resource): ForecastSeries {
  return resource === 'disk-space' || resource === 'regions' || resource === 'restore' ? data : queries;
}

function peakMonth(series: ForecastSeries, horizon: number, today: string | undefined): Wording {
  const day = peakDayOf(series, horizon);
  return day === undefined || today === undefined
    ? monthName({ month: horizon, date: dateAfter(today, horizon) })
    : printMonth(addDays(today, day));
}

/** Returns a row's resource, with the month if the demand grows until then. */
export function topicOf(
  { described, worst, total, totalToday }: FleetUse,
  month: number,
  today: string | undefined,
): Message {
  const resource = message(resourceNames[worst.resource]);
  return total > totalToday
    ? inMonth(resource, seriesOf(described.demand.forecast, worst.resource), month, today)
    : resource;
}

/** Returns the headings of the use with all nodes up, and of the use that is judged. */
export function useHeadings(rows: readonly FleetUse[]): Message[] {
  const [lost, otherLost] = new Set(rows.flatMap((row) => row.lost ?? []));
  const [afterLoss, afterWorst] =
    rows[0]?.worst.resource !== 'disk-space'
      ? [messages.lost, messages.worst]
      : rows.some(({ isMean }) => isMean)
        ? [messages.mean, messages.worstMean]
        : [messages.repaired, messages.worstRepaired];
  const judged = lost === undefined ? messages.judged : otherLost === undefined ? afterLoss : afterWorst;
  return [message(messages.allUp), message(judged, { lost: lost ?? '' })];
}

const comparisons = {
  inMonth: tr('In {when}, {clause}'),
  disks: tr('The fullest {name} would need {uses}.'),
  overfull: tr('The data does not fit on the disks with {nodes}.'),
  repaired: tr(
    'With {nodes}, the repair of a lost {lost} would need {use} of the space on a remaining disk.',
  ),
  repairedWithin: tr(
    'With {nodes}, the repair of a lost {lost} would need {use} of the space on a disk in the same {level}.',
  ),
  repairedMean: tr(
    'With {nodes}, the repair of a lost {lost} would need an average of {use} of the space on each remaining disk.',
  ),
  repairFits: tr('With {nodes}, it would need {use}, which is within the {limit} that data may fill.'),
  load: tr('The busiest {name} would need {uses}.'),
  afterLoss: tr('After the loss of one {lost}, the busiest {name} would need {uses}.'),
  ofResource: tr('{use} of its {resource}'),
  regions: tr('A store would hold {uses}.'),
  regionsRepaired: tr(
    'After a lost {lost} is repaired, the stores that can take its replicas would each hold {uses}.',
  ),
  ofRegions: tr('{use} Regions'),
  both: tr('{first}, and {second}'),
  before: tr('{use} with {nodes}'),
  limit: tr('The limit is {limit}.'),
  mostFill: tr('Only {limit} of a disk is available for data.'),
  restore: tr('A restore would take {first}, and {second}. The goal is {goal}.'),
};

/** Says in words how the use falls from the row `before` to the row `after`. `nameOf` names the nodes of a row. */
export function comparingSentence(
  [before, after]: readonly [FleetUse, FleetUse],
  nameOf: (row: FleetUse) => Wording,
  month: number,
  today: string | undefined,
): Message {
  const { described, worst, total, totalToday } = after;
  const { component, resource, limit } = worst;
  const series = seriesOf(described.demand.forecast, resource);
  const mostRegions = described.demand.sheet.value('peers_most')?.mid ?? 0;
  const printRegions = (share: number) => printNumber(Math.round(share * mostRegions));
  const sentenceOf = (rows: readonly FleetUse[]) => {
    const lost = rows[0]?.lost;
    // The table of the roles has today's share, which a second estimate would only blur.
    const isOverfull = resource === 'disk-space' && !lost && before.use > 1 && total <= totalToday;
    if (isOverfull && rows.length === 1 && rows[0] === before)
      return message(comparisons.overfull, { nodes: nameOf(before) });
    const [allUp, afterLoss] =
      resource === 'regions'
        ? [comparisons.regions, comparisons.regionsRepaired]
        : [resource === 'disk-space' ? comparisons.disks : comparisons.load, comparisons.afterLoss];
    const [first = '', second] = rows.map((row, index) => {
      const share = resource === 'regions' ? printRegions(row.use) : printShare(row.use, 'rough');
      // The first share says what it measures.
      const use =
        index > 0
          ? share
          : message(resource === 'regions' ? comparisons.ofRegions : comparisons.ofResource, {
              use: share,
              resource: message(resourceNames[resource]),
            });
      return message(comparisons.before, { use, nodes: nameOf(row) });
    });
    return message(lost ? afterLoss : allUp, {
      lost: lost ?? '',
      name: countedName(component, 1),
      uses: second ? message(comparisons.both, { first, second }) : first,
    });
  };
  const isRepair = ({ lost }: FleetUse) => resource === 'disk-space' && Boolean(lost);
  const alone = (row: FleetUse) => (isRepair(row) ? repairSentence(row, nameOf(row)) : sentenceOf([row]));
  const isPair = before.lost === after.lost;
  const args = { limit: (resource === 'regions' ? printRegions : printShare)(limit) };
  const isSameRepair = isPair && isRepair(after) && before.isMean === after.isMean;
  const [first = '', ...others] =
    resource === 'restore'
      ? restoreSentences([before, after], nameOf)
      : isSameRepair && !isBeyond(after.use, limit)
        ? [
            alone(before),
            message(comparisons.repairFits, {
              ...args,
              nodes: nameOf(after),
              use: printShare(after.use, 'rough'),
            }),
          ]
        : [
            ...(isPair && !isRepair(after) ? [sentenceOf([before, after])] : [before, after].map(alone)),
            message(resource === 'disk-space' ? comparisons.mostFill : comparisons.limit, args),
          ];
  const clause = localized((language) => asClause(render(first, language)));
  const dated =
    total > totalToday && message(comparisons.inMonth, { when: peakMonth(series, month, today), clause });
  return paragraph([dated || first, ...others]);
}

/** Says how much of the remaining disks the repair of a row's loss needs. */
function repairSentence({ lost = '', within, isMean, use }: FleetUse, nodes: Wording): Message {
  const repaired = within ? comparisons.repairedWithin : comparisons.repaired;
  const args = { nodes, lost, level: within ?? '', use: printShare(use, 'rough') };
  return message(isMean ? comparisons.repairedMean : repaired, args);
}

/** Gives the times of a restore for two rows, and its goal. It is empty for another resource. */
export function restoreSentences(
  rows: readonly [FleetUse, FleetUse],
  nameOf: (row: FleetUse) => Wording,
): Message[] {
  const [{ described, worst }] = rows;
  const { sheet, subject } = described.demand;
  const goalMs = subject.plan?.objectives.restore?.value.mid;
  if (worst.resource !== 'restore' || goalMs === undefined) return [];
  // The use is a share of the time that the goal leaves after the restore's start-up.
  const startMs = 1000 * (sheet.value('restore_start')?.mid ?? 0);
  const [first = '', second = ''] = rows.map((row) =>
    message(comparisons.before, {
      use: printDuration(startMs + row.use * (goalMs - startMs)),
      nodes: nameOf(row),
    }),
  );
  return [message(comparisons.restore, { first, second, goal: printDuration(goalMs) })];
}

/** Returns the cell of the use that is judged, and whether that use is within its limit. */
export function judgedCell(resource: Resource, use: number, limit: number, leavesNoNode: boolean) {
  const isEnough = !leavesNoNode && !isBeyond(use, limit);
  const text = isEnough
    ? message(resource === 'disk-space' ? messages.withinDisk : messages.within, {
        use: printShare(use),
        limit: printShare(limit),
      })
    : leavesNoNode
      ? message(messages.noneLeft)
      : printShare(use);
  return { text, isEnough };
}

/** Returns a sentence for each row, with the sum that gives the use of its busiest node. */
export function useSentences(rows: readonly FleetUse[], nameOf: (row: FleetUse) => Wording): Message[] {
  const sentences = rows.flatMap((row) => {
    const sum = useSum(row)?.text;
    const { lost = '' } = row;
    return sum
      ? message(lost ? messages.busiestAfter : messages.busiest, { name: nameOf(row), lost, sum })
      : [];
  });
  const isSplit = rows.some((row) => row.worst.component === 'tikv' && useSum(row)?.isSplit);
  return isSplit ? [...sentences, message(messages.split)] : sentences;
}

/** Explains why a few more stores do not help a cluster that has only one store for each copy. Otherwise it is empty. */
export function jumpSentences({ described, worst, lost, count }: FleetUse, larger: FleetUse): Message[] {
  const isJump =
    worst.component === 'tikv' &&
    worst.resource === 'disk-space' &&
    lost === undefined &&
    larger.lost !== undefined &&
    count <= described.demand.subject.replicas;
  return isJump ? [message(messages.jump, { count })] : [];
}

/**
 * Gives both limits of stores that hold no more than one for each replica would, because the others only buy the repair.
 * Otherwise it is empty.
 */
export function repairOnlySentences({
  described,
  worst,
  lost,
  count,
  total,
  allUp,
  use,
}: FleetUse): Message[] {
  if (worst.component !== 'tikv' || worst.resource !== 'disk-space' || lost === undefined) return [];
  if (Math.round((count * allUp) / use) > described.demand.subject.replicas) return [];
  const { family } = dataUnitOf(described.demand);
  const roomAt = (share: number) => (total * worst.limit) / share;
  const withRepair = { usedBytes: roomAt(use), innodbSize: null };
  const room = bothRooms(printMostBytes(roomAt(allUp), family), withRepair, { family, asData: false });
  return [message(messages.holds, { count, room })];
}
