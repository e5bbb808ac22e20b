/** Builds the advice for stores that are stopped for planned maintenance. */

import { message, tr } from '../../../../base/messages/message';
import { printDuration } from '../../../../base/units/print';
import { pdCommand } from '../../../actions/pd-ctl';
import { evictLeaders } from '../../../actions/pd-scheduling';
import { setPdSetting } from '../../../actions/pd-settings';
import { longerDownTimeMs } from '../../../actions/planned-stop/down-time';
import type { Adviser } from '../advice';

const messages = {
  oneAtATime: tr(
    'For planned work, stop {stores} one at a time. Together they hold the majority of some Regions.',
  ),
  eachUp: tr(
    'Before you stop the next store, wait until the last one is Up, is not busy, and has had no pending or down peer for a minute.<cli> `regionwise maintenance` prints the commands for that.</cli>',
  ),
  raiseDownTime: tr(
    'For planned work, raise max-store-down-time first, so that PD does not rebuild the replicas.',
  ),
  evict: tr('Move the leaders off {stores} before the work, so that no request waits for an election.'),
  endEviction: tr('Remove evict-leader-scheduler once the stores have caught up.'),
  setBack: tr('Set it back to {down} afterwards, because it also delays real repairs.'),
};

/**
 * Advises raising `max-store-down-time`, so that PD does not rebuild the copies of the stopped stores. Source:
 * docs.pingcap.com, pd-configuration-file.
 */
export const adviseLongerDownTime: Adviser = ({ trouble, listNames }) => {
  // `away` is set only if the maintenance (`forMs`) outlasts the current setting (`downMs`).
  const { away } = trouble;
  if (away === undefined) return [];
  const { stores = [] } = away;
  const minutes = (longerDownTimeMs(away.forMs, away.downMs) ?? away.downMs) / 60_000;
  return [
    {
      title: message(messages.raiseDownTime),
      commands: [setPdSetting('schedule.max-store-down-time', `${minutes}m`)],
      // The warning that is shown with the step.
      unless: message(messages.setBack, { down: printDuration(away.downMs) }),
    },
    ...(stores.length === 0 || trouble.together?.length
      ? []
      : [
          {
            title: message(messages.evict, { stores: listNames(stores) }),
            commands: stores.map((address) => evictLeaders({ address })),
            unless: message(messages.endEviction),
          },
        ]),
  ];
};

/** Advises stopping stores one at a time, if their simultaneous absence caused the outage. */
export const adviseStoppingOneByOne: Adviser = ({ trouble, listNames }) => {
  const { together: simultaneouslyStopped = [] } = trouble;
  if (simultaneouslyStopped.length < 2) return [];
  const title = message(messages.oneAtATime, { stores: listNames(simultaneouslyStopped) });
  return [{ title, commands: [pdCommand('store')], unless: message(messages.eachUp) }];
};
