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
 * Returns true if a setting changes as part of the switch, which requires that all kept stores change their version.
 * A cluster without TiDB cannot switch, because other clients wrote its data.
 */
export function isOfApiSwitch({ role, key }: SettingChange, { before, kept, settings }: Difference): boolean {
  if (role !== 'tikv' || (key !== 'storage.api-version' && key !== 'storage.enable-ttl')) return false;
  const switched = new Set(settings.filter(isApiVersion).flatMap(({ instances }) => instances));
  const stores = kept.filter(isTiKV);
  const hasTiDB = before.instances.some(({ role }) => role === 'tidb');
  return hasTiDB && stores.length > 0 && stores.every((store) => switched.has(store));
}

/** Returns the preconditions of the step that restarts stores with these settings. */
export function apiConditions(settings: readonly SettingChange[]): Message[] {
  return settings.some(isApiVersion) ? [message(messages.before)] : [];
}

/** Returns the rollback text for a step with these settings, or undefined if the step does not switch the API version. */
export function apiUndo(settings: readonly SettingChange[]): Template | undefined {
  return settings.some(isApiVersion) ? messages.undo : undefined;
}

/** Returns the precondition of the switch as an assumption of the verdict, because no file or dump shows it. */
export function apiAssumptions({ settings }: Difference): Assumption[] {
  return settings.some(isApiVersion) ? [{ sources: [], clause: message(messages.assumed) }] : [];
}

/**
 * Returns true if the API version really changes. If TiKV's version is unknown, an explicit default is listed as
 * changed.
 */
function isApiVersion({ role, key, before = '1', after = '1' }: SettingChange): boolean {
  return role === 'tikv' && key === 'storage.api-version' && before !== after;
}
