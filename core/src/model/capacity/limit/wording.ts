/** Builds the title and the sentence for the deciding limit, which is the limit that the present nodes reach first. */

import { localized, message, render, tr } from '../../../base/messages/message';
import { asClause } from '../../../base/messages/punctuation';
import type { Unrendered } from '../../../base/messages/rendered';
import { printShare } from '../../../base/units/print';
import { diskLimitsOf, printLowSpace } from '../../disks/account/limits';
import { levelName } from '../../results/names';
import { type DecidingLimit, resourceNames } from '../../results/resource';
import { dateAfter, deadlineName } from '../../results/size/dates';
import { componentNames, scopeName } from '../../sizing/components';
import type { Demand } from '../../sizing/demand';
import { repairWayOf } from '../losses/repair-way';
import { type FirstReachedLimit, levelOfFailure } from './deciding';

const titles = {
  disk: tr('Fullest {name} disk'),
  other: tr('Use of {resource} on the busiest {name}'),
  regions: tr('Regions per {name} store'),
  afterLoss: tr('{title} after one {level} is lost'),
  afterMachine: tr('{title} after one machine is lost'),
  afterFailure: tr('{title} after a failure'),
};

const subjects = {
  disk: tr('The fullest {name} disk'),
  other: tr('The {resource} use of the busiest {name}'),
  regions: tr('A {name} store'),
  afterLoss: tr('If one {level} is lost today, {subject}'),
  afterMachine: tr('If one machine is lost today, {subject}'),
  afterFailure: tr('After a failure today, {subject}'),
  allUp: tr('Today, {subject}'),
};

const sentences = {
  now: tr('{subject} is at {use}, which is over the limit of {limit}.'),
  stopped: tr('{subject} needs {use} for the repair, but PD stops filling a disk at {full}.'),
  later: tr('{subject} is at {use}. It will be over the limit of {limit} from {month}.'),
  never: tr('{subject} is at {use}. The limit is {limit}.'),
};

/** The limit of the disks is the fill that leaves room for a repair, so the part that data may fill has another name. */
const diskSentences = {
  now: tr('{subject} is at {use}, but only {limit} is available for data.'),
  later: tr(
    '{subject} is at {use} after the repair. Data may fill {limit} of a disk, and the repair would need more than that from {month}.',
  ),
  filled: tr(
    '{subject} fills to {limit} during the repair, which is all that data may fill. The other disks have room for the remaining replicas.',
  ),
  filledUntil: tr(
    '{subject} fills to {limit} during the repair, which is all that data may fill. The other disks have room for the remaining replicas until {month}.',
  ),
  never: tr('{subject} is at {use} after the repair. Data may fill {limit} of a disk.'),
};

const regionsToday = tr('{subject} has {use} of the Regions that it can manage.');

const regionSentences = {
  now: regionsToday,
  later: tr('{subject} has {use} of the Regions that it can manage. It will have too many from {month}.'),
  never: regionsToday,
};

/**
 * Converts the limit to its form in a result. `use` is the fraction of the resource that is used today. `month` is the
 * number of months until the limit is reached, or null for never. Without `today`, the time is counted instead of named.
 */
export function toDecidingLimit(
  { usage: { component, resource, failure, limit }, month, daysLeft }: FirstReachedLimit,
  use: number,
  { subject }: Demand,
  today?: string,
): Unrendered<DecidingLimit> {
  const kind = resource === 'disk-space' ? 'disk' : resource === 'regions' ? 'regions' : 'other';
  const names = { name: componentNames[component], resource: message(resourceNames[resource]) };
  const [plainTitle, plainSubject] = [message(titles[kind], names), message(subjects[kind], names)];
  const level = levelOfFailure(failure);
  const after = level === undefined ? 'afterFailure' : level === 'machine' ? 'afterMachine' : 'afterLoss';
  const loss = {
    title: plainTitle,
    subject: localized((language) => asClause(render(plainSubject, language))),
    level: scopeName(levelName(level ?? '')),
  };
  const title = failure === undefined ? plainTitle : message(titles[after], loss);
  // PD stops a repair when a disk reaches `low-space-ratio`, so the disk never gets fuller than that. The sentence
  // therefore says that the repair "needs" the higher figure.
  const limits = diskLimitsOf(subject, 0, component);
  const isRepairStopped = resource === 'disk-space' && failure !== undefined && use > limits.lowSpace;
  const ofKind = { disk: diskSentences, regions: regionSentences, other: sentences }[kind];
  const own = kind === 'disk' && failure === undefined ? sentences : ofKind;
  const todayTemplate = isRepairStopped ? sentences.stopped : ofKind.now;
  const isFilled =
    resource === 'disk-space' &&
    failure !== undefined &&
    use === limit &&
    repairWayOf(subject) === 'anywhere';
  const [never, later] = isFilled
    ? [diskSentences.filled, diskSentences.filledUntil]
    : [own.never, own.later];
  const sentence = message(month === null ? never : month === 0 ? todayTemplate : later, {
    subject: message(subjects[failure === undefined ? 'allUp' : after], loss),
    // Tables print whole per cent. Near the limit, the decimal shows on which side the use is.
    use: printShare(use, failure === undefined && use < limit - 0.01 ? 'rough' : 'usual'),
    limit: printShare(limit),
    full: printLowSpace(limits),
    month: deadlineName(daysLeft ?? 0, today),
  });
  return {
    component,
    resource,
    failure: failure ?? null,
    limit,
    month,
    daysLeft,
    date: dateAfter(today, month),
    title,
    sentence,
  };
}
