/**
 * Builds the fix for a misspelt TiFlash capacity key that is set to a single size. Renaming the key is not enough:
 * TiFlash expects a list of byte counts, one for each directory, and does not start otherwise. Source: TiFlash,
 * StorageConfigParser.cpp.
 */

import { tr } from '../../base/messages/message';
import { editsOverlap, setValue } from '../../base/text/edit/edit';
import { setTomlValue } from '../../base/text/edit/toml-edit';
import { asScalar } from '../../base/text/tree/walk';
import type { ConfigMap } from '../../input/config/maps';
import { sizeBytes } from '../../input/config/value';
import { type ConfigEntry, configEntries } from '../../input/formats/keys';
import { tomlSourceScalarOf } from '../../input/formats/operator/config/config';
import { choiceFix } from '../messages';
import type { Fix } from '../rule';
import { renameEdits } from './renamed';

const title = tr('Replace {key} with {to}: [{bytes}]');

/**
 * Returns the directory key for a capacity key: `storage.main.dir` for `storage.main.capacity`. Returns undefined if
 * `capacityKey` is not a TiFlash capacity key, or if the misspelt entry's value is not a scalar.
 */
export function dirsOfCapacity(
  capacityKey: string,
  { value }: ConfigEntry,
  { component }: ConfigMap,
): string | undefined {
  const isCapacityKey = component === 'tiflash' && /^storage\.(?:main|latest)\.capacity$/.test(capacityKey);
  return isCapacityKey && value?.kind === 'scalar' ? capacityKey.replace(/capacity$/, 'dir') : undefined;
}

/**
 * Returns the fix that renames the key and turns its value into a list. There is a fix only if `dirsKey` lists exactly
 * one directory.
 */
export function capacityFixes(
  entry: ConfigEntry,
  capacityKey: string,
  dirsKey: string,
  config: ConfigMap,
): readonly Fix[] {
  const dirs = configEntries(config.map).find(({ key }) => key === dirsKey)?.value;
  const bytes = sizeBytes(asScalar(entry.value)?.text ?? '', config);
  const keyEdits = renameEdits(entry, capacityKey, config);
  if (dirs?.kind !== 'sequence' || dirs.items.length !== 1 || bytes === undefined) return [];
  // A manifest may hold the configuration as TOML in a YAML scalar. `tomlScalar` is undefined for plain YAML.
  const tomlScalar = tomlSourceScalarOf(config.map);
  const valueEdits =
    tomlScalar === undefined
      ? setValue(entry.map, entry.pair, [bytes])
      : setTomlValue(tomlScalar, entry.key.split('.'), [bytes]);
  const hasOverlap = valueEdits.some((one) => keyEdits.some((other) => editsOverlap(one, other)));
  if (keyEdits.length === 0 || valueEdits.length === 0 || hasOverlap) return [];
  return choiceFix(title, { key: entry.key, to: capacityKey, bytes }, [...keyEdits, ...valueEdits]);
}
