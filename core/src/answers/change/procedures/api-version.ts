/**
 * The switch of TiKV between API V1 and V2. A store scans its data when it starts with the other version, and refuses only if it finds
 * a key that TiDB did not write (TiKV: check_api_version). It compares `enable-ttl` only between two files of version 1
 * (check_critical_cfg_with), so that setting can change in the same restart.
 */

import { type Message, message, type Template, tr } from '../../../base/messages/message';
import { isTiKV } from '../../../input/cluster/cluster';
import type { Assumption } from '../../../model/results/verdict';
import type { Difference } from '../difference/difference';
import type { SettingChange } from '../difference/settings';

const messages = {
  before: tr(
    'TiKV holds only TiDB’s data: no client of RawKV or TxnKV has written to it. A store that finds another key does not start.',
  ),
  undo: tr(
    'Do the same with the old values, but only while TiKV holds only TiDB’s data. After another client’s first write there is no rollback.',
  ),
  assumed: tr('TiKV holds only TiDB’s data'),
};

/**
 * Says whether a setting changes as a part of the switch. For that, all stores that stay must get the other version. A cluster without
 * TiDB cannot switch, because its data is of other clients.
 */
export function isOfApiSwitch({ role, key }: SettingChange, { before, kept, settings }: Difference): boolean {
  if (role !== 'tikv' || (key !== 'storage.api-version' && key !== 'storage.enable-ttl')) return false;
  const switched = new Set(settings.filter(isApiVersion).flatMap(({ instances }) => instances));
  const stores = kept.filter(isTiKV);
  const hasTiDB = before.instances.some(({ role }) => role === 'tidb');
  return hasTiDB && stores.length > 0 && stores.every((store) => switched.has(store));
}

/** Returns what must hold before the step that restarts stores with these settings. */
export function apiConditions(settings: readonly SettingChange[]): Message[] {
  return settings.some(isApiVersion) ? [message(messages.before)] : [];
}

/** Returns how that step is taken back, if it switches the version. */
export function apiUndo(settings: readonly SettingChange[]): Template | undefined {
  return settings.some(isApiVersion) ? messages.undo : undefined;
}

/** Returns the same condition for the verdict. No file or dump shows it. */
export function apiAssumptions({ settings }: Difference): Assumption[] {
  return settings.some(isApiVersion) ? [{ sources: [], clause: message(messages.assumed) }] : [];
}

/** Without a known version, a default that is written out counts as a change. It switches nothing. */
function isApiVersion({ role, key, before = '1', after = '1' }: SettingChange): boolean {
  return role === 'tikv' && key === 'storage.api-version' && before !== after;
}
