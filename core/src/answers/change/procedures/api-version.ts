/**
 * Handles the switch of TiKV between API V1 and V2, which a rolling restart can do. When a store starts with the
 * other API version, it scans its data and refuses to start only if it finds a key that TiDB did not write (TiKV:
 * check_api_version). `enable-ttl` may change in the same restart, because TiKV rejects a change of that setting only
 * if the API version is 1 before and after (check_critical_cfg_with).
 */

import { type Message, message, type Template, tr } from '../../../base/messages/message';
import { isTiKV } from '../../../input/cluster/cluster';
import type { Difference } from '../../../model/difference/difference';
import type { SettingChange } from '../../../model/difference/settings';
import type { Assumption } from '../../../model/results/verdict';

const messages = {
  precondition: tr(
    'TiKV holds only TiDB’s data: no client of RawKV or TxnKV has written to it. A store that finds another key does not start.',
  ),
  undo: tr(
    'Do the same with the old values, but only while TiKV holds only TiDB’s data. After another client’s first write there is no rollback.',
  ),
  assumed: tr('TiKV is assumed to hold only TiDB’s data, and none from a client of RawKV or TxnKV.'),
};

/**
 * Returns true if a setting is part of a valid switch of the API version. A switch is valid if every remaining store
 * takes part. A cluster without TiDB cannot switch, because other clients wrote its data.
 */
export function isPartOfApiSwitch(
  { role, key }: SettingChange,
  { before, kept, settings }: Difference,
): boolean {
  if (role !== 'tikv' || (key !== 'storage.api-version' && key !== 'storage.enable-ttl')) return false;
  const switched = new Set(settings.filter(changesApiVersion).flatMap(({ instances }) => instances));
  const stores = kept.filter(isTiKV);
  const hasTiDB = before.instances.some(({ role }) => role === 'tidb');
  return hasTiDB && stores.length > 0 && stores.every((store) => switched.has(store));
}

/** Returns the preconditions of the step that restarts stores with these settings. */
export function apiConditions(settings: readonly SettingChange[]): Message[] {
  return settings.some(changesApiVersion) ? [message(messages.precondition)] : [];
}

/** Returns the rollback text for a step with these settings, or undefined if the step does not switch the API version. */
export function apiUndo(settings: readonly SettingChange[]): Template | undefined {
  return settings.some(changesApiVersion) ? messages.undo : undefined;
}

/** Returns the precondition of the switch as an assumption of the verdict, because no file or dump shows it. */
export function apiAssumptions({ settings }: Difference): Assumption[] {
  return settings.some(changesApiVersion)
    ? [{ sources: [], shown: { topic: 'data:raw', text: message(messages.assumed) } }]
    : [];
}

/**
 * Returns true if the setting changes the API version. A missing value counts as 1, because the difference may list a
 * change from no value to an explicit 1.
 */
function changesApiVersion({ role, key, before = '1', after = '1' }: SettingChange): boolean {
  return role === 'tikv' && key === 'storage.api-version' && before !== after;
}
