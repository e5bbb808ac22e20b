/** The fix that both deprecated and removed keys have: the new name of the same setting. */

import { configKey } from '../../base/facts/config/catalogue';
import type { Edit } from '../../base/findings/finding';
import { renameTomlKey } from '../../base/text/toml-edit';
import type { ConfigMap } from '../../input/config/maps';
import type { Setting } from '../../input/config/setting';
import { type ConfigEntry, configEntries } from '../../input/config/walk';
import { tomlHostOf } from '../../input/formats/operator/config';
import type { Fix } from '../rule';
import { safeFix } from '../say';

/**
 * Renames a key to the one that took its place, where the version has it, the value means the same there and
 * the file does not set it yet.
 */
export function renameFixes({ entry, key }: Setting, config: ConfigMap): readonly Fix[] {
  const to = key.replacedBy;
  if (to === undefined) return [];
  const next = configKey(config.component, to);
  if (next === undefined || next.type !== key.type || next.unit !== key.unit) return [];
  // A switch that turned round, or a limit of one part that became a limit of the whole, is no new name.
  if (!keepsMeaning(key.key, to) || next.presence(config.version) !== 'present') return [];
  if (configEntries(config.map).some((other) => other.key === to)) return [];
  const edits = renameEdits(entry, to, config);
  const title = { en: 'Rename {key} to {to}', 'zh-cn': '将 {key} 改为 {to}' };
  return edits.length === 0 ? [] : [safeFix(title, { key: entry.key, to }, edits)];
}

function keepsMeaning(from: string, to: string): boolean {
  const isSwitch = (key: string) => /(?:^|[.-])disable-/.test(key);
  return isSwitch(from) === isSwitch(to) && !from.includes('block-cache') && !from.includes('_size_limit');
}

/** Edits that give a setting another key; none where the place cannot hold it. */
export function renameEdits(
  { key, above, pair }: ConfigEntry,
  to: string,
  config: ConfigMap,
): readonly Edit[] {
  const prefix = above === '' ? '' : `${above}.`;
  const host = tomlHostOf(config.map);
  if (host !== undefined) return renameTomlKey(host, key.split('.'), to.split('.'));
  const name = to.slice(prefix.length);
  // TiDB Operator hands the maps of a manifest on as they are: there a dot does not stand for a section.
  if (!to.startsWith(prefix) || (config.deployer === 'operator' && name.includes('.'))) return [];
  return [{ at: pair.key, newText: name }];
}
