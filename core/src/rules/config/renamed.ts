/** Builds the fix that renames a deprecated or removed key to its replacement. */

import type { Edit } from '../../base/findings/finding';
import { message, tr } from '../../base/messages/message';
import { appendYaml, editsOverlap, removePair, replaceScalar } from '../../base/text/edit/edit';
import { renameTomlKey, setTomlValue } from '../../base/text/edit/toml-edit';
import { booleanOf } from '../../base/text/tree/scalar';
import { asScalar } from '../../base/text/tree/walk';
import type { ConfigMap } from '../../input/config/maps';
import type { Setting } from '../../input/config/setting';
import { sizeBytes } from '../../input/config/value';
import { type ConfigEntry, configEntries } from '../../input/formats/keys';
import { tomlSourceScalarOf } from '../../input/formats/operator/config/config';
import { type ConfigKey, configKey } from '../../input/schemas/config/catalogue';
import { isKeptInMap } from '../../input/schemas/operator/config-fields';
import type { Fix } from '../rule';
import { configFix } from './config-fix';

const titles = {
  rename: tr('Rename {key} to {to}'),
  replace: tr('Replace {key} with {to}: {value}'),
};

/** Returns true if the map also sets the key's replacement. */
export function setsReplacement({ key }: Setting, config: ConfigMap): boolean {
  return configEntries(config.map).some((other) => other.key === key.replacedBy);
}

/**
 * Returns a fix that renames a key to its replacement. There is no fix if the cluster's version lacks the new key, or
 * if the new key is already set. The value is converted if the new key has another unit or the opposite meaning.
 */
export function renameFixes(setting: Setting, config: ConfigMap): readonly Fix[] {
  const { entry, key } = setting;
  const to = key.replacedBy;
  const newKey = to === undefined ? undefined : configKey(config.component, to);
  if (to === undefined || newKey?.presence(config.version) !== 'present' || setsReplacement(setting, config))
    return [];
  if (keepsValue(key, newKey)) {
    return configFix(config, { title: message(titles.rename, { key: entry.key, to }), safe: true }, () => {
      const renamed = renameEdits(entry, to, config);
      return renamed.length > 0 ? renamed : moveEdits(entry, to, undefined, config);
    });
  }
  const value = convertedValue(setting, newKey, config);
  if (value === undefined) return [];
  const title = message(titles.replace, { key: entry.key, to, value: `${value}` });
  return configFix(config, { title, safe: false }, () => moveEdits(entry, to, value, config));
}

/** Returns true if exactly one of the two keys is a `disable-…` switch, so that their values are opposite. */
function isInverted(oldKey: ConfigKey, newKey: ConfigKey): boolean {
  const disables = ({ key }: ConfigKey) => /(?:^|[.-])disable-/.test(key);
  return disables(oldKey) !== disables(newKey);
}

/** Returns true if the old key's value can be used for the new key as it is. */
function keepsValue(oldKey: ConfigKey, newKey: ConfigKey): boolean {
  const isSameType = newKey.type === oldKey.type || (oldKey.type === 'string' && newKey.type === 'enum');
  // A missing unit matches `ms` because of `log.slow-threshold`: it is in milliseconds like its replacement, but the
  // catalogue of keys does not say so.
  const isSameUnit = newKey.unit === oldKey.unit || (oldKey.unit === undefined && newKey.unit === 'ms');
  // An old key with `block-cache` or `_size_limit` in its name limits only one part, whereas its replacement limits the
  // total. So its value does not carry over.
  return (
    isSameType && isSameUnit && !isInverted(oldKey, newKey) && !/block-cache|_size_limit/.test(oldKey.key)
  );
}

/** Returns the value for the new key: the negation of an inverted switch, or a size as a number of MiB. */
function convertedValue(
  { entry, key }: Setting,
  newKey: ConfigKey,
  config: ConfigMap,
): boolean | number | undefined {
  const text = asScalar(entry.value)?.text ?? '';
  const switchValue = booleanOf(text);
  if (newKey.type === 'bool' && isInverted(key, newKey))
    return switchValue === undefined ? undefined : !switchValue;
  if (key.type !== 'size' || newKey.unit !== 'MB') return undefined;
  const mib = (sizeBytes(text, config) ?? Number.NaN) / 2 ** 20;
  return Number.isInteger(mib) ? mib : undefined;
}

/**
 * Returns edits that give a setting the dotted key `to`, and also a new `value` if one is passed. The key is renamed in
 * place if possible. Otherwise the setting moves to the top level of the configuration.
 */
function moveEdits(
  entry: ConfigEntry,
  to: string,
  value: boolean | number | undefined,
  config: ConfigMap,
): readonly Edit[] {
  const { pair, map } = entry;
  const oldValue = pair.value;
  // A manifest may hold the configuration as TOML in a YAML scalar. This is that scalar, or undefined for plain YAML.
  const tomlScalar = tomlSourceScalarOf(config.map);
  if (oldValue?.kind !== 'scalar' || oldValue.template) return [];
  const keyEdits = renameEdits(entry, to, config);
  if (keyEdits.length > 0 && value !== undefined) {
    const valueEdits =
      tomlScalar === undefined
        ? replaceScalar(oldValue, value)
        : setTomlValue(tomlScalar, entry.key.split('.'), value);
    const hasOverlap = valueEdits.some((edit) => keyEdits.some((keyEdit) => editsOverlap(edit, keyEdit)));
    return valueEdits.length === 0 || hasOverlap ? [] : [...keyEdits, ...valueEdits];
  }
  // Moving is supported only in TiUP files, for a one-line value that is directly inside a top-level section.
  const topLevelPair = config.map.pairs.find(
    ({ block, from, to }) => block === pair.block && from <= pair.from && pair.to <= to,
  );
  const newValue = value ?? oldValue.block.text.slice(oldValue.from, oldValue.to);
  if (
    config.deployer !== 'tiup' ||
    topLevelPair === undefined ||
    topLevelPair.value !== map ||
    `${newValue}`.includes('\n')
  )
    return [];
  const line = `${to}: ${newValue}`;
  // The setting is the only one in its section, so the new line replaces the whole section.
  if (map.pairs.length === 1)
    return [
      {
        at: {
          block: topLevelPair.block,
          from: topLevelPair.from,
          to: map.flow ? topLevelPair.to : oldValue.to,
        },
        newText: line,
      },
    ];
  const [removed, added] = [removePair(map, pair), appendYaml(config.map, [[line]])];
  return removed.length === 0 || added.length === 0 ? [] : [...removed, ...added];
}

/** Returns edits that rename a setting in place, or none if its map cannot hold the new key. */
export function renameEdits(
  { key, parentPath, pair }: ConfigEntry,
  to: string,
  config: ConfigMap,
): readonly Edit[] {
  const prefix = parentPath === '' ? '' : `${parentPath}.`;
  const tomlScalar = tomlSourceScalarOf(config.map);
  if (tomlScalar !== undefined) return renameTomlKey(tomlScalar, key.split('.'), to.split('.'));
  const name = to.slice(prefix.length);
  // In a manifest's map, a dot does not separate sections, and TiDB Operator drops keys that it does not know.
  const isDroppedByOperator =
    config.deployer === 'operator' && (name.includes('.') || !isKeptInMap(config.component, to));
  if (!to.startsWith(prefix) || isDroppedByOperator) return [];
  return [{ at: pair.key, newText: name }];
}
