/** Builds the advice for stores that are stopped on purpose and come back. */

import { message, tr } from '../../../../base/messages/message';
import { printDuration } from '../../../../base/units/print';
import { pdCommand } from '../../../actions/pd-ctl';
import { setPdSetting } from '../../../actions/pd-settings';
import type { Case } from '../advice';

const messages = {
  apart: tr(
    'For planned work, stop {stores} one at a time. Together they hold the majority of some Regions.',
  ),
  eachUp: tr('Wait until each is Up again and has no pending peers.'),
  wait: tr('For planned work, raise max-store-down-time first, so that PD does not copy the data.'),
  setBack: tr('Set it back to {down} afterwards, because it also delays real repairs.'),
};

/** The factor on the planned duration for which PD should wait, because work takes longer than planned. */
const margin = 1.5;
const tenMinutesMs = 600_000;

/**
 * Advises raising max-store-down-time, after which PD replaces a store's copies. Source: docs.pingcap.com,
 * pd-configuration-file.
 */
export const plannedWork: Case = ({ trouble }) => {
  const { away } = trouble;
  if (away === undefined) return [];
  const minutes = Math.ceil((away.forMs * margin) / tenMinutesMs) * 10;
  return [
    {
      title: message(messages.wait),
      commands: [setPdSetting('schedule.max-store-down-time', `${minutes}m`)],
      unless: message(messages.setBack, { down: printDuration(away.downMs) }),
    },
  ];
};

/** Advises stopping stores one at a time, if their simultaneous absence caused the outage. */
export const oneByOne: Case = ({ trouble, names }) => {
  const { together = [] } = trouble;
  if (together.length < 2) return [];
  const title = message(messages.apart, { stores: names(together) });
  return [{ title, commands: [pdCommand('store')], unless: message(messages.eachUp) }];
};
