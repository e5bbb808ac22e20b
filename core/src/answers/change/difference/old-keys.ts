/** Extracts from a change the settings that an upgrade makes obsolete. A separate step drops them before the upgrade. */

import { applyEdits, removePair } from '../../../base/text/edit/edit';
import { valueAt } from '../../../base/text/json/value';
import { parseTomlText } from '../../../base/text/toml/toml';
import { configEntries } from '../../../input/formats/keys';
import type { Difference } from '../../../model/difference/difference';
import { type KubernetesObjects, objectKey } from '../../../model/difference/kubectl-objects';
import { fullPath, type ManifestChange } from '../../../model/difference/manifests';
import type { SettingChange } from '../../../model/difference/settings';

/** Returns true if the change drops a key that exists in today's version but not in the wanted version. */
export function isObsoleteKey({ before, after }: Difference, change: SettingChange): boolean {
  const [oldPresence, newPresence] = [before, after].map(({ version }) =>
    change.catalogueEntry?.presence(version.value),
  );
  return change.after === undefined && oldPresence === 'present' && newPresence === 'removed';
}

/** Returns a difference that only drops `settings`, all of one role. `objects` are the manifests deployed at that step. */
export function onlyDropping(
  difference: Difference,
  settings: SettingChange[],
  objects: KubernetesObjects,
): Difference {
  const role = settings[0]?.role;
  const configChanges = difference.manifests.filter(
    ({ what, sets }) => what === 'config' && sets[0]?.role === role,
  );
  // If the role has no other changed settings, its configuration can be written as wanted.
  const coversRole = difference.settings.every(
    (setting) => setting.role !== role || settings.includes(setting),
  );
  const keys = settings.map(({ key }) => key);
  const manifests = coversRole
    ? configChanges
    : configChanges.flatMap((change) => changeWithoutKeys(change, keys, objects));
  return { ...difference, settings, fields: [], manifests };
}

/**
 * Returns a change that removes only `keys` from the deployed TOML configuration, so that other settings can wait for
 * the upgrade. Returns none if the configuration is a YAML map. TiDB Operator accepts only a fixed list of fields in a
 * map, and none of them must wait, so a map is written in one go.
 */
function changeWithoutKeys(
  change: ManifestChange,
  keys: readonly string[],
  objects: KubernetesObjects,
): ManifestChange[] {
  const text = valueAt(objects.get(objectKey(change.manifest)), fullPath(change));
  if (typeof text !== 'string') return [];
  const value = keys.reduce(withoutKey, text);
  return value === text ? [] : [{ ...change, value }];
}

function withoutKey(toml: string, dropped: string): string {
  const entry = configEntries(parseTomlText(toml).root).find(({ key }) => key === dropped);
  return entry === undefined ? toml : applyEdits(toml, removePair(entry.map, entry.pair));
}
