/** Extracts the part of a change that drops the settings that the new version lacks. That part precedes the upgrade. */

import { applyEdits, removePair } from '../../../base/text/edit/edit';
import { valueAt } from '../../../base/text/json/value';
import { parseTomlText } from '../../../base/text/toml/toml';
import { configEntries } from '../../../input/formats/keys';
import { type Objects, objectKey } from '../../actions/kubectl-objects';
import type { Difference } from './difference';
import { fullPath, type ManifestChange } from './manifests';
import type { SettingChange } from './settings';

/** Returns true if the change drops a key that the upgrade removes. */
export function isOldKey({ before, after }: Difference, change: SettingChange): boolean {
  const [was, is] = [before, after].map(({ version }) => change.known?.presence(version.value));
  return change.after === undefined && was === 'present' && is === 'removed';
}

/** Returns a difference that only drops `settings`, all of one role. `objects` are the manifests deployed at that step. */
export function onlyDropping(
  difference: Difference,
  settings: SettingChange[],
  objects: Objects,
): Difference {
  const role = settings[0]?.role;
  const own = difference.manifests.filter(({ what, sets }) => what === 'config' && sets[0]?.role === role);
  const isAll = difference.settings.every((one) => one.role !== role || settings.includes(one));
  const keys = settings.map(({ key }) => key);
  const manifests = isAll ? own : own.flatMap((change) => dropping(change, keys, objects));
  return { ...difference, settings, fields: [], manifests };
}

/**
 * Returns the change that removes `keys` from a TOML configuration. A configuration written as a map is skipped: TiDB
 * Operator keeps only a fixed list of its fields, so it has no new keys that must wait for the upgrade.
 */
function dropping(change: ManifestChange, keys: readonly string[], objects: Objects): ManifestChange[] {
  const text = valueAt(objects.get(objectKey(change.manifest)), fullPath(change));
  if (typeof text !== 'string') return [];
  const value = keys.reduce(withoutKey, text);
  return value === text ? [] : [{ ...change, value }];
}

function withoutKey(toml: string, dropped: string): string {
  const entry = configEntries(parseTomlText(toml).root).find(({ key }) => key === dropped);
  return entry === undefined ? toml : applyEdits(toml, removePair(entry.map, entry.pair));
}
