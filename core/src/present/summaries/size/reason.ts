/** Lists the statements of `size` that give the reason for its mark. */

import { lacksCapacity } from '../../../answers/conditions/shortage';
import { namesOf } from '../../../answers/size/holds/arithmetic';
import { printWholeQps } from '../../../answers/size/holds/holdings';
import {
  datedShortage,
  decidingLossOf,
  firstReasonOf,
  lacksRepairRoom,
  orderReasons,
} from '../../../answers/size/order';
import {
  localized,
  type Message,
  message,
  render,
  type Template,
  tr,
  type Wording,
} from '../../../base/messages/message';
import { listOf, paragraph } from '../../../base/messages/punctuation';
import { printDuration, printNumber } from '../../../base/units/print';
import type { ConditionName } from '../../../model/results/outcome';
import { resourceNames } from '../../../model/results/resource';
import type { Need, SizeResult } from '../../../model/results/size-result';
import { componentNames } from '../../../model/sizing/components';
import { dataAmount, dataRange, isRough } from '../../../model/sizing/data-unit';
import type { Statement } from '../../summary';
import { statementsOf } from '../parts';
import { reason, sentenceOf, why } from './heads';

const causes = {
  refusing: tr('TiKV’s disks are so full that it refuses writes.'),
  repairNow: tr('There is too little disk space for PD to repair a lost {lost}.'),
  repairLater: tr('From {when}, there is too little disk space for PD to repair a lost {lost}.'),
  now: tr('Today’s workload is over the limit for {name}’s {resource}, even if no node fails.'),
  later: tr('From {when}, {name} has too little {resource}.'),
  failedNow: tr(
    'A failure would leave {name} with too little {resource}, although there is enough with all nodes up.',
  ),
  failedLater: tr('From {when}, a failure would leave {name} with too little {resource}.'),
  redundancy: tr('{name} has too few nodes to keep working after a failure.'),
  none: tr('The workload needs {name}, but the cluster has none.'),
  single: tr('There is only one {name}, so losing its host can stop the cluster.'),
  formula: tr('The count of {name} comes from a formula in the plan file.'),
  regions: tr('{name} has more Regions than its stores can manage.'),
  regionsLater: tr('From {when}, {name} has more Regions than its stores can manage.'),
  delivery: tr('Delivery takes {time}.'),
  late: tr('Delivery takes {time}, so the order is already late.'),
};

const several = {
  now: tr('Today’s workload is over the limit for the {resource} of {names}, even if no node fails.'),
  later: tr('From {when}, {names} have too little {resource}.'),
  redundancy: tr('{names} have too few nodes to keep working after a failure.'),
};

const messages = {
  room: tr('The disks have room for a total of {most}'),
  dataLimit: tr('{name}’s {resource} allows a total of {most}'),
  regionLimit: tr('The number of Regions that {name} can manage allows a total of {most}'),
  qpsLimit: tr('{name}’s {resource} allows about {most} QPS'),
  about: tr('about {value}'),
  both: tr('{first}, and {second}'),
  range: tr('Depending on compression and other estimates, the nodes can hold {most}.'),
  noPlaces: tr(
    'The files do not say where every node is, so it is unknown which failures the cluster survives.',
  ),
  cost: tr('The cluster costs {cost} {currency} a month.'),
  unsizedCompute: tr(
    'The Compute Nodes were not sized, because the files do not describe the analytic queries. No other role was found to need more nodes.',
  ),
  noWorkload: tr('The files give no workload, so it is unknown whether that is enough.'),
  layout: tr(
    'There are too few nodes or replicas, or too many of them are in one place. The load is not the cause.',
  ),
  noTiflash: tr(
    'Such a loss leaves some data without a TiFlash replica, or no TiFlash node to run the queries.',
  ),
  noServers: tr(
    'The imported output does not show how many TiDB servers run, so their load was not checked.',
  ),
  restoreSpace: tr('A restore fails when a disk is full, so the goal in objectives.restore would be missed.'),
};

const assumedHardware = {
  cpu: tr('The files lack core counts, so the recommended numbers of cores are assumed.'),
  disk: tr('The files lack disk sizes, so the recommended size is assumed.'),
  both: tr('The files lack hardware sizes, so the machines that TiDB recommends are assumed.'),
};

/** The conditions that say whether a loss destroys data or stops the cluster, the gravest first. */
export const outageConditions: readonly ConditionName[] = [
  'quorums',
  'pd',
  'tidb',
  'tiproxy',
  'objectives.survive',
];

/** The reasons for a mark of `?` that a missing fact causes. */
const unknowns: Partial<Record<ConditionName, Template>> = {
  'disk-speed': tr('The files do not give the speed of the disks, so it is unknown whether they keep up.'),
  disks: tr('The files do not give the size of all disks, so it is unknown whether the data fits.'),
  machines: tr('The files do not give all the hardware, so it is unknown whether the nodes are enough.'),
  'query-load': tr('The files give neither the QPS nor the measured CPU, so the CPU was not checked.'),
  'tiflash-load': tr(
    'The files do not describe the analytic queries. No other role was found to need more nodes.',
  ),
};

/** Returns the needs of the first order, if the headline is about an order. */
export function firstShortages({ needs, outcome }: SizeResult): Need[] {
  const dayOf = ({ short }: Need) => Math.max(0, short?.daysToOrder ?? 0);
  const daysLeft = ({ short }: Need) => Math.max(0, short?.daysLeft ?? 0);
  const short = needs.filter((need) => need.short !== null).sort((a, b) => daysLeft(a) - daysLeft(b));
  const isHeadline = outcome.decidedBy === 'nodes' || outcome.status === 'unknown';
  return isHeadline ? short.filter((need) => dayOf(need) === Math.min(...short.map(dayOf))) : [];
}

/** Returns true if the headline says what a cluster without a workload holds and serves. */
export function isHoldingHeadline(result: SizeResult): boolean {
  return (
    result.holdings !== undefined &&
    result.outcome.decidedBy === 'nodes' &&
    firstShortages(result).length === 0
  );
}

/** Returns true if the headline says what a failure does, and not what the cluster needs. */
export function isFailureHeadline(result: SizeResult): boolean {
  const { decidedBy, status } = result.outcome;
  const isOfLoss = decidedBy === 'tiflash' || outageConditions.some((what) => what === decidedBy);
  return isOfLoss && status !== 'unknown';
}

/** Returns true if TiFlash is on S3, and nothing sizes the nodes that run its queries. */
export function lacksComputeLoad({ needs }: SizeResult): boolean {
  return needs.some(({ component, because }) => component === 'tiflash-compute' && because === null);
}

/** Returns true if the headline says that the files list no TiDB. */
export function lacksServers({ outcome, holdings, needs }: SizeResult): boolean {
  const isOpen = outcome.decidedBy === 'nodes' && outcome.status === 'unknown' && holdings === undefined;
  return (
    isOpen && !needs.some(({ component, present, short }) => short || (component === 'tidb' && present > 0))
  );
}

function isRestoreHeadline({ outcome }: SizeResult): boolean {
  return outcome.decidedBy === 'objectives.restore' && outcome.status !== 'unknown';
}

/** Returns true if the headline says that a restore takes too long. Only a small disk and the log's replay have a cure. */
export function isRestoreTimeHeadline(result: SizeResult): boolean {
  const isOfReplay =
    result.outcome.status === 'warning' && result.durations.some(({ what }) => what === 'replay');
  return isRestoreHeadline(result) && (isOfReplay || !result.cure);
}

export function reasonStatements(result: SizeResult): Statement[] {
  const { outcome, saving, noRemedy, today, costPerMonth, currency = 'USD' } = result;
  const { status, decidedBy } = outcome;
  const shortages = firstShortages(result);
  const isHolding = isHoldingHeadline(result);
  const lacksPlaces = outcome.conditions.some(
    ({ what, rests }) =>
      what === decidedBy &&
      outageConditions.includes(what) &&
      rests.some((key) => /^(hosts|sites)/.test(key)),
  );
  const unknown =
    status === 'unknown' &&
    shortages.length === 0 &&
    decidedBy &&
    (lacksPlaces
      ? messages.noPlaces
      : decidedBy === 'tiflash-load' && lacksComputeLoad(result)
        ? messages.unsizedCompute
        : unknowns[decidedBy]);
  const isOfLayout = isFailureHeadline(result) && !lacksCapacity(outcome);
  const layout = decidedBy === 'tiflash' ? messages.noTiflash : messages.layout;
  const lacksRestoreRoom = isRestoreHeadline(result) && !isRestoreTimeHeadline(result);
  // The advice to split the cluster is the only thing to do.
  const lacksTimestamps = result.uses.some(
    ({ resource, month }) => resource === 'timestamps' && month !== null,
  );
  const noRemedyPart = lacksTimestamps && decidedBy === 'machines' ? 'todo' : 'reason';
  return [
    ...reason('shortage', 'cause', true, causeOf(shortages, today)),
    ...statementsOf({ id: 'no-remedy', topic: 'option', part: noRemedyPart, rank: 'vital' }, noRemedy),
    ...reason('late', 'date:order', true, deliveryText(shortages[0])),
    ...reason('saving', 'cost', true, noRemedy === undefined && saving?.sentence),
    ...reason('no-workload', 'workload', true, isHolding && message(messages.noWorkload)),
    ...reason('assumed-hardware', 'hardware', true, isHolding && assumedHardwareText(result)),
    ...reason('unknown', decidedBy ?? 'cause', true, unknown && message(unknown)),
    ...reason('layout', 'cause', true, isOfLayout && message(layout)),
    ...reason('no-servers', 'cause', true, lacksServers(result) && message(messages.noServers)),
    ...reason('restore-space', 'cause', true, lacksRestoreRoom && message(messages.restoreSpace)),
    ...headroomStatements(result),
    ...reason(
      'cost',
      'cost',
      true,
      status === 'ok' &&
        !saving &&
        costPerMonth !== null &&
        message(messages.cost, { cost: printNumber(costPerMonth), currency }),
    ),
  ];
}

function deliveryText(need: Need | undefined): Message | undefined {
  const { daysLeft = 0, daysToOrder = 0 } = need?.short ?? {};
  const time = printDuration((daysLeft - daysToOrder) * 86_400_000);
  return daysToOrder < daysLeft
    ? message(daysToOrder < 0 ? causes.late : causes.delivery, { time })
    : undefined;
}

function assumedHardwareText({ holdings = [] }: SizeResult): Message | undefined {
  const assuming = holdings.filter(({ assumed }) => assumed.length > 0);
  if (assuming.length === 0) return undefined;
  const [only, other] = new Set(assuming.flatMap(({ unknown }) => unknown?.resource ?? []));
  return message(assumedHardware[only && !other ? only : 'both']);
}

/** Returns the condition of a role whose only node the cluster depends on, if `causeOf` says so for these needs. */
export function singlePointOf([first, ...others]: readonly Need[]): ConditionName | undefined {
  const lacksRedundancy = (need: Need) => firstReasonOf(need) === 'failures';
  if (first?.present !== 1 || !lacksRedundancy(first) || others.some(lacksRedundancy)) return undefined;
  return outageConditions.find((what) => what === first.component);
}

/** Returns one sentence for the components that are short for the same cause as the first. */
export function causeOf([first, ...others]: readonly Need[], today: string | undefined): Message | undefined {
  if (!first?.short) return undefined;
  const { short } = first;
  const { month, allUp, refusesWrites } = short;
  const because = firstReasonOf(first);
  const alike = others.filter(
    (need) => firstReasonOf(need) === because && need.short?.allUp === allUp && need.short.month === month,
  );
  const name = componentNames[first.component];
  const names = [name, ...alike.map(({ component }) => componentNames[component])];
  if (refusesWrites) return message(causes.refusing);
  if (because === null) return message(causes.formula, { name });
  if (because === 'failures') {
    if (names.length > 1) return message(several.redundancy, { names: listOf(names) });
    if (singlePointOf([first])) return message(causes.single, { name });
    return message(first.present === 0 ? causes.none : causes.redundancy, { name });
  }
  if (because === 'restore') return paragraph(orderReasons(first, today));
  const words = names.length > 1 ? several : causes;
  const [now, later] = lacksRepairRoom(first)
    ? [causes.repairNow, causes.repairLater]
    : because === 'regions'
      ? [causes.regions, causes.regionsLater]
      : allUp
        ? [words.now, words.later]
        : [causes.failedNow, causes.failedLater];
  const args = {
    name: listOf(names),
    names: listOf(names),
    resource: message(resourceNames[because]),
    lost: decidingLossOf(first),
  };
  return datedShortage(first.component, short, today, (when) =>
    message(month === 0 ? now : later, { ...args, when }),
  );
}

/** The headroom is the reason for a ✓, and for "the data fits". Nobody who has a problem to end acts on it. */
function headroomStatements(result: SizeResult): Statement[] {
  const { outcome, holdings, saving, dataUnit } = result;
  // Without a workload, the headline has these limits.
  if (holdings !== undefined) return [];
  const isOk = outcome.status === 'ok' && !saving;
  const doesFit = outcome.status === 'unknown' && outcome.decidedBy === 'query-load';
  // The limits are searched for only if they are shown.
  const range = localized((language) => {
    const { most } = result.headroom.data ?? {};
    return most?.mid && isRough(most)
      ? render(message(messages.range, { most: dataRange(most, dataUnit) }), language)
      : '';
  });
  const text = localized((language) => render(headroomText(result, isOk), language));
  return [
    ...(isOk ? reason : why)('headroom', 'headroom', isOk || doesFit, text),
    ...why('headroom-range', 'headroom:range', false, range),
  ];
}

/** Says how much data and how many QPS the nodes can take by the middle estimates. It is empty if neither is known. */
function headroomText({ headroom: { data, qps }, dataUnit }: SizeResult, knowsLoad: boolean): Wording {
  const clauses: Message[] = [];
  if (data !== null && data.most.mid > 0) {
    const isOfDisks = data.component === 'tikv' && data.resource === 'disk-space';
    const most = isRough(data.most)
      ? message(messages.about, { value: dataAmount(data.most.mid, dataUnit, 2) })
      : dataRange(data.most, dataUnit);
    const other = data.resource === 'regions' ? messages.regionLimit : messages.dataLimit;
    clauses.push(message(isOfDisks ? messages.room : other, { most, ...namesOf(data) }));
  }
  if (knowsLoad && qps !== null && qps.most.mid > 0)
    clauses.push(message(messages.qpsLimit, { most: printWholeQps(qps.most.mid), ...namesOf(qps) }));
  const [first, second] = clauses;
  return sentenceOf(first && second ? message(messages.both, { first, second }) : first) ?? '';
}
