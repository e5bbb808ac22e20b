/** Words the deciding limit, which is the limit that the present nodes reach first. */

import { type Message, message, tr } from '../../../base/messages/message';
import type { Unrendered } from '../../../base/messages/rendered';
import { printShare } from '../../../base/units/print';
import { levelName } from '../../results/names';
import { type DecidingLimit, resourceNames } from '../../results/resource';
import { componentNames, scopeName } from '../../sizing/components';
import type { Demand } from '../../sizing/demand';
import type { Deciding } from './deciding';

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
  never: tr('{title}: {use} today, with a limit of {limit}.'),
};

const counted = tr('month {month}');

/** Returns the limit as it appears in a result. `use` is today's fraction, and `when` is the limit's calendar month. */
export function toDecidingLimit(
  { usage: { component, resource, failure, limit }, month }: Deciding,
  use: number,
  { subject }: Demand,
  when?: { readonly date: string | null; readonly name: Message },
): Unrendered<DecidingLimit> {
  const what = message(
    titles[resource === 'disk-space' ? 'disk' : resource === 'regions' ? 'regions' : 'other'],
    {
      name: componentNames[component],
      resource: message(resourceNames[resource]),
    },
  );
  const level = /([^/=]+)=[^=]*$/.exec(failure ?? '')?.[1];
  const after =
    level === undefined ? titles.afterFailure : level === 'machine' ? titles.afterMachine : titles.afterLoss;
  const title =
    failure === undefined ? what : message(after, { title: what, level: scopeName(levelName(level ?? '')) });
  // A simulation shows no repair beyond PD's low-space-ratio, so a higher share is only what the repair would need.
  const full = subject.cluster.replication.lowSpaceRatio.value;
  const isStopped = resource === 'disk-space' && failure !== undefined && use > full;
  const now = isStopped ? sentences.stopped : sentences.now;
  const sentence = message(month === null ? sentences.never : month === 0 ? now : sentences.later, {
    title,
    use: printShare(use),
    limit: printShare(limit),
    full: printShare(full),
    month: when?.name ?? message(counted, { month: month ?? 0 }),
  });
  return {
    component,
    resource,
    failure: failure ?? null,
    limit,
    month,
    date: when?.date ?? null,
    title,
    sentence,
  };
}
