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

/** Work takes longer than planned: PD waits half as long again. */
const margin = 1.5;
const tenMinutesMs = 600_000;

/** Source: docs.pingcap.com, pd-configuration-file, max-store-down-time: PD replaces the copies of a store after it. */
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

/** Stores that were away together and came back would have caused no outage if they had stopped in turn. */
export const oneByOne: Case = ({ trouble, names }) => {
  const { together = [] } = trouble;
  if (together.length < 2) return [];
  const title = message(messages.apart, { stores: names(together) });
  return [{ title, commands: [pdCommand('store')], unless: message(messages.eachUp) }];
};
