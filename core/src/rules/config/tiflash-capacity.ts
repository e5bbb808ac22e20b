/**
 * Builds the fix for a single size under a misspelt TiFlash capacity key. TiFlash expects a list of bytes, and does
 * not start without a list of directories of the same length. Source: TiFlash, StorageConfigParser.cpp.
 */

import { tr } from '../../base/messages/message';
import { editsOverlap, setValue } from '../../base/text/edit/edit';
import { setTomlValue } from '../../base/text/edit/toml-edit';
import { asScalar } from '../../base/text/tree/walk';
import type { ConfigMap } from '../../input/config/maps';
import { sizeBytes } from '../../input/config/value';
import { type ConfigEntry, configEntries } from '../../input/formats/keys';
import { tomlHostOf } from '../../input/formats/operator/config/config';
import { choiceFix } from '../messages';
import type { Fix } from '../rule';
import { renameEdits } from './renamed';

const title = tr('Replace {key} with {to}: [{bytes}]');

/** Returns the key of the directories that `to` limits, if `to` is a list of capacities and the entry has a single value. */
export function dirsOfCapacity(
  to: string,
  { value }: ConfigEntry,
  { component }: ConfigMap,
): string | undefined {
  const isList = component === 'tiflash' && /^storage\.(?:main|latest)\.capacity$/.test(to);
  return isList && value?.kind === 'scalar' ? to.replace(/capacity$/, 'dir') : undefined;
}

/** Returns the fix that renames the key and writes a list. There is none unless the map has exactly one directory. */
export function capacityFixes(
  entry: ConfigEntry,
  to: string,
  dirsKey: string,
  config: ConfigMap,
): readonly Fix[] {
  const dirs = configEntries(config.map).find(({ key }) => key === dirsKey)?.value;
  const bytes = sizeBytes(asScalar(entry.value)?.text ?? '', config);
  const renamed = renameEdits(entry, to, config);
  if (dirs?.kind !== 'sequence' || dirs.items.length !== 1 || bytes === undefined) return [];
  const host = tomlHostOf(config.map);
  const listed =
    host === undefined
      ? setValue(entry.map, entry.pair, [bytes])
      : setTomlValue(host, entry.key.split('.'), [bytes]);
  const clash = listed.some((one) => renamed.some((other) => editsOverlap(one, other)));
  if (renamed.length === 0 || listed.length === 0 || clash) return [];
  return choiceFix(title, { key: entry.key, to, bytes }, [...renamed, ...listed]);
}
