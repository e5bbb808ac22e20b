/** Builds the title and the sentence for the deciding limit, which is the limit that the present nodes reach first. */

import { message, tr } from '../../../base/messages/message';
import type { Unrendered } from '../../../base/messages/rendered';
import { printShare } from '../../../base/units/print';
import { diskLimitsOf } from '../../disks/account/limits';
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

const sentences = {
  now: tr('{title}: {use} today, over the limit of {limit}.'),
  stopped: tr('{title}: the repair needs {use} today, but PD stops filling a disk at {full}.'),
  later: tr('{title}: {use} today, over {limit} from {month}.'),
  filled: tr('{title}: at its limit of {limit}. Other disks take the rest.'),
  filledUntil: tr('{title}: at its limit of {limit}. Other disks take the rest until {month}.'),
  never: tr('{title}: {use} today, with a limit of {limit}.'),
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
  const resourceTitle = message(
    titles[resource === 'disk-space' ? 'disk' : resource === 'regions' ? 'regions' : 'other'],
    {
      name: componentNames[component],
      resource: message(resourceNames[resource]),
    },
  );
  const level = levelOfFailure(failure);
  const afterFailureTemplate =
    level === undefined ? titles.afterFailure : level === 'machine' ? titles.afterMachine : titles.afterLoss;
  const title =
    failure === undefined
      ? resourceTitle
      : message(afterFailureTemplate, { title: resourceTitle, level: scopeName(levelName(level ?? '')) });
  // PD stops a repair when a disk reaches `low-space-ratio`, so the disk never gets fuller than that. The sentence
  // therefore says that the repair "needs" the higher figure.
  const lowSpaceRatio = diskLimitsOf(subject).lowSpace;
  const isRepairStopped = resource === 'disk-space' && failure !== undefined && use > lowSpaceRatio;
  const todayTemplate = isRepairStopped ? sentences.stopped : sentences.now;
  const isFilled =
    resource === 'disk-space' &&
    failure !== undefined &&
    use === limit &&
    repairWayOf(subject) === 'anywhere';
  const [never, later] = isFilled
    ? [sentences.filled, sentences.filledUntil]
    : [sentences.never, sentences.later];
  const sentence = message(month === null ? never : month === 0 ? todayTemplate : later, {
    title,
    use: printShare(use),
    limit: printShare(limit),
    full: printShare(lowSpaceRatio),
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
