/** Lists the statements of `size` that give the reason for its mark. */

import { namesOf } from '../../../answers/size/holds/arithmetic';
import { decidingLossOf, firstReasonOf, lacksRepairRoom } from '../../../answers/size/order';
import { type Message, message, type Template, tr } from '../../../base/messages/message';
import { listOf, paragraph } from '../../../base/messages/punctuation';
import { printDuration, printNumber } from '../../../base/units/print';
import type { ConditionName } from '../../../model/results/outcome';
import { resourceNames } from '../../../model/results/resource';
import { deadlineName } from '../../../model/results/size/dates';
import type { Need, SizeResult } from '../../../model/results/size-result';
import { componentNames } from '../../../model/sizing/components';
import { dataRange } from '../../../model/sizing/data-unit';
import type { Statement } from '../../summary';
import { statementsOf } from '../parts';

const causes = {
  refusing: tr('TiKV’s disks are so full that it refuses writes.'),
  repairNow: tr('There is too little disk space for PD to repair a lost {lost}.'),
  repairLater: tr('From {when}, there is too little disk space for PD to repair a lost {lost}.'),
  now: tr('{name} has too little {resource}, even with all nodes up.'),
  later: tr('From {when}, {name} has too little {resource}.'),
  failedNow: tr('After a failure, {name} would have too little {resource}.'),
  failedLater: tr('From {when}, a failure would leave {name} with too little {resource}.'),
  redundancy: tr('{name} has too little redundancy to survive a failure.'),
  formula: tr('The count of {name} comes from a formula in the plan file.'),
  late: tr('Delivery takes {time}, so the order is already late.'),
};

const messages = {
  room: tr('There is room for {most}.'),
  dataLimit: tr('{name}’s {resource} allows {most}.'),
  qpsLimit: tr('{name}’s {resource} allows about {most} QPS.'),
  noWorkload: tr('The files give no workload, so this is the most that the nodes can take.'),
  assumedHardware: tr('Where they give no hardware, the machines that TiDB recommends are assumed.'),
};

/** The reasons for a mark of `?` that a missing fact causes. */
const unknowns: Partial<Record<ConditionName, Template>> = {
  disks: tr('The files do not give the size of all disks, so it is unknown whether the data fits.'),
  machines: tr('The files do not give all the hardware, so it is unknown whether the nodes are enough.'),
  'query-load': tr('The files give neither the QPS nor the measured CPU, so the CPU was not checked.'),
  'tiflash-load': tr('The files do not describe the analytic queries, so TiFlash’s CPU was not checked.'),
};

/** Returns the needs of the first order, if the headline is about an order. */
export function firstShortages({ needs, outcome }: SizeResult): Need[] {
  const dayOf = ({ short }: Need) => Math.max(0, short?.daysToOrder ?? 0);
  const short = needs.filter((need) => need.short !== null);
  const isHeadline = outcome.decidedBy === 'nodes' || outcome.status === 'unknown';
  return isHeadline ? short.filter((need) => dayOf(need) === Math.min(...short.map(dayOf))) : [];
}

export function reasonStatements(result: SizeResult): Statement[] {
  const { outcome, holdings, saving, noRemedy, today } = result;
  const reason = (
    id: string,
    topic: Statement['topic'],
    ...texts: (Message | string | false | undefined)[]
  ) => statementsOf({ id, topic, part: 'reason', rank: 'main' }, ...texts);
  const shortages = firstShortages(result);
  const { daysLeft = 0, daysToOrder = 0 } = shortages[0]?.short ?? {};
  const isHolding = holdings !== undefined && shortages.length === 0 && outcome.decidedBy === 'nodes';
  const unknown = outcome.status === 'unknown' && outcome.decidedBy && unknowns[outcome.decidedBy];
  return [
    ...reason('shortage', 'cause', shortages.length > 0 && causeOf(shortages, today)),
    ...statementsOf({ id: 'no-remedy', topic: 'option', part: 'reason', rank: 'vital' }, noRemedy),
    ...reason(
      'late',
      'date:order',
      daysToOrder < 0 &&
        daysToOrder < daysLeft &&
        message(causes.late, { time: printDuration((daysLeft - daysToOrder) * 86_400_000) }),
    ),
    ...reason('saving', 'cost', noRemedy === undefined && saving?.sentence),
    ...reason('no-workload', 'workload', isHolding && message(messages.noWorkload)),
    ...reason(
      'assumed-hardware',
      'hardware',
      isHolding && holdings.some(({ assumed }) => assumed.length > 0) && message(messages.assumedHardware),
    ),
    ...reason('unknown', outcome.decidedBy ?? 'cause', shortages.length === 0 && unknown && message(unknown)),
    ...headroomStatements(result),
  ];
}

/** Returns one sentence for the components that are short for the same cause as the first. */
function causeOf([first, ...others]: readonly Need[], today: string | undefined): Message | undefined {
  if (!first?.short) return undefined;
  const { month, allUp, daysLeft, refusesWrites } = first.short;
  const because = firstReasonOf(first);
  const alike = others.filter((need) => firstReasonOf(need) === because && need.short?.allUp === allUp);
  const name = componentNames[first.component];
  const names = [name, ...alike.map(({ component }) => componentNames[component])];
  const when = deadlineName(daysLeft, today);
  if (refusesWrites) return message(causes.refusing);
  if (because === null) return message(causes.formula, { name });
  if (because === 'failures')
    return names.length > 1
      ? message(several.redundancy, { names: listOf(names) })
      : message(causes.redundancy, { name });
  if (lacksRepairRoom(first))
    return message(month === 0 ? causes.repairNow : causes.repairLater, {
      when,
      lost: decidingLossOf(first),
    });
  const resource = message(resourceNames[because]);
  if (!allUp)
    return message(month === 0 ? causes.failedNow : causes.failedLater, {
      name: listOf(names),
      resource,
      when,
    });
  const words = names.length > 1 ? several : causes;
  return message(month === 0 ? words.now : words.later, { name, names: listOf(names), resource, when });
}

const several = {
  now: tr('{names} have too little {resource}, even with all nodes up.'),
  later: tr('From {when}, {names} have too little {resource}.'),
  redundancy: tr('{names} have too little redundancy to survive a failure.'),
};

/** The headroom is the reason for a tick. A user who has a shortage to end, or nodes to give back, does not act on it. */
function headroomStatements(result: SizeResult): Statement[] {
  const { outcome, holdings, additions, remedies, saving } = result;
  // Without a workload, the headline has these limits.
  if (holdings !== undefined) return [];
  const isActedOn = additions.length === 0 && remedies.length === 0 && !saving;
  return [
    {
      id: 'headroom',
      topic: 'headroom',
      part: outcome.status === 'ok' ? 'reason' : 'why',
      rank: isActedOn ? 'main' : 'detail',
      // The limits are searched for only if they are shown.
      get text() {
        return headroomText(result);
      },
    },
  ];
}

/** Says how much data and how many QPS the nodes can take. It is empty if neither is known. */
export function headroomText({ headroom: { data, qps }, dataUnit }: SizeResult): Message {
  const sentences: Message[] = [];
  if (data !== null && data.most.mid > 0) {
    const isOfDisks = data.component === 'tikv' && data.resource === 'disk-space';
    const args = { most: dataRange(data.most, dataUnit), ...namesOf(data) };
    sentences.push(message(isOfDisks ? messages.room : messages.dataLimit, args));
  }
  if (qps !== null && qps.most.mid > 0)
    sentences.push(
      message(messages.qpsLimit, { most: printNumber(Number(qps.most.mid.toPrecision(2))), ...namesOf(qps) }),
    );
  return paragraph(sentences);
}
