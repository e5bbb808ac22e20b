import { message, tr } from '../../../../base/messages/message';
import { printDuration } from '../../../../base/units/print';
import { setPdSetting } from '../../../actions/pd-settings';
import type { Case } from '../advice';

const messages = {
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
