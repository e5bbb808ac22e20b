/**
 * Writes the step that enables or disables DR auto-sync, or changes the settings of its two data centers. Source:
 * docs.pingcap.com, two-data-centers-in-one-city-deployment.
 */

import { tr } from '../../../base/messages/message';
import { isPersistedByPd } from '../../../model/difference/settings';
import type { Phase } from '../runbook';
import { setInPd, setInPdStep } from './pd-settings';

const modeKey = 'replication-mode.replication-mode';

const newValuesInSync = tr(
  'pd-ctl config show replication-mode has the new values, and PD’s /pd/api/v1/replication_mode/status has the state sync.',
);
const wasInSync = tr('PD’s /pd/api/v1/replication_mode/status has the state sync.');
const majorityModeShown = tr('pd-ctl config show replication-mode has majority.');

export const replicationMode: Phase = (runbook) => {
  const changes = runbook.difference.settings.filter(
    (one) => isPersistedByPd(one) && one.key.startsWith('replication-mode.'),
  );
  const [wasOn, isOn] = [runbook.sides.today, runbook.sides.wanted].map(
    ({ described }) => described.requests.drAutoSync !== undefined,
  );
  const modeChanges = changes.filter(({ key }) => key === modeKey);
  // PD ignores the data center settings while DR auto-sync is off, so deleting them then needs no command.
  const dataCenterChanges = changes.filter(
    ({ key, after }) => key !== modeKey && (isOn || after !== undefined),
  );
  const kind = {
    ...setInPdStep,
    before: wasOn && isOn ? [wasInSync] : [],
    waitFor: isOn ? newValuesInSync : majorityModeShown,
  };
  // If DR auto-sync was off, the rollback restores only the settings that had a value.
  const restored = changes.filter(({ key }) => wasOn || runbook.state.pdSettings.get(key));
  // The data centers are set before the mode is switched on, and changed after it is switched off.
  setInPd(
    runbook,
    kind,
    isOn ? [...dataCenterChanges, ...modeChanges] : [...modeChanges, ...dataCenterChanges],
    restored,
  );
};
