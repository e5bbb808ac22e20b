/**
 * Enables or disables DR auto-sync, or changes its sites. Source: docs.pingcap.com,
 * two-data-centers-in-one-city-deployment.
 */

import { tr } from '../../../base/messages/message';
import { isPersisted } from '../difference/settings';
import type { Phase } from '../runbook';
import { pdSetting, setInPd } from './pd-settings';

const modeKey = 'replication-mode.replication-mode';

const inSync = tr(
  'pd-ctl config show replication-mode has the new values, and PD’s /pd/api/v1/replication_mode/status has the state sync.',
);
const wasInSync = tr('PD’s /pd/api/v1/replication_mode/status has the state sync.');
const off = tr('pd-ctl config show replication-mode has majority.');

export const replicationMode: Phase = (book) => {
  const changes = book.difference.settings.filter(
    (one) => isPersisted(one) && one.key.startsWith('replication-mode.'),
  );
  const [wasOn, isOn] = [book.sides.today, book.sides.wanted].map(
    ({ description }) => description.requests.drAutoSync !== undefined,
  );
  const mode = changes.filter(({ key }) => key === modeKey);
  // PD ignores the sites while DR auto-sync is off.
  const sites = changes.filter(({ key, after }) => key !== modeKey && (isOn || after !== undefined));
  const kind = { ...pdSetting, before: wasOn && isOn ? [wasInSync] : [], waitFor: isOn ? inSync : off };
  const restored = changes.filter(({ key }) => wasOn || book.state.pdSettings.get(key));
  setInPd(book, kind, isOn ? [...sites, ...mode] : [...mode, ...sites], restored);
};
