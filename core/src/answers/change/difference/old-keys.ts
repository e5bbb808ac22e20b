/**
 * Handles the settings that an upgrade makes obsolete. They are dropped in a step of their own before the upgrade,
 * and this file extracts that part of a change.
 */

import { applyEdits, removePair } from '../../../base/text/edit/edit';
import { valueAt } from '../../../base/text/json/value';
import { parseTomlText } from '../../../base/text/toml/toml';
import { configEntries } from '../../../input/formats/keys';
import { type KubernetesObjects, objectKey } from '../../actions/kubectl-objects';
import type { Difference } from './difference';
import { fullPath, type ManifestChange } from './manifests';
import type { SettingChange } from './settings';

/** Returns true if the change drops a key that today's version has and the wanted version no longer has. */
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
 * Returns a change that removes `keys` from the deployed configuration, if that is TOML text. A configuration that is
 * a YAML map gets no such change. TiDB Operator accepts only a fixed list of fields in a map, so a map has no keys
 * that must wait for the upgrade, and can be written at once.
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
