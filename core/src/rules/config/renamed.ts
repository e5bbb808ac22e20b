/** Builds the fix that renames a deprecated or removed key to its replacement. */

import type { Edit } from '../../base/findings/finding';
import { tr } from '../../base/messages/message';
import { appendYaml, editsOverlap, removePair, replaceScalar } from '../../base/text/edit/edit';
import { renameTomlKey, setTomlValue } from '../../base/text/edit/toml-edit';
import { booleanOf } from '../../base/text/tree/scalar';
import { asScalar } from '../../base/text/tree/walk';
import type { ConfigMap } from '../../input/config/maps';
import type { Setting } from '../../input/config/setting';
import { sizeBytes } from '../../input/config/value';
import { type ConfigEntry, configEntries } from '../../input/formats/keys';
import { tomlHostOf } from '../../input/formats/operator/config/config';
import { type ConfigKey, configKey } from '../../input/schemas/config/catalogue';
import { isKeptInMap } from '../../input/schemas/operator/config-fields';
import { choiceFix, safeFix } from '../messages';
import type { Fix } from '../rule';

const titles = {
  rename: tr('Rename {key} to {to}'),
  replace: tr('Replace {key} with {to}: {value}'),
};

/** Returns true if the map also sets the key's replacement. */
export function isReplaced({ key }: Setting, config: ConfigMap): boolean {
  return configEntries(config.map).some((other) => other.key === key.replacedBy);
}

/**
 * Returns a fix that renames a key to its replacement, if the version has the new key and the map does not set it.
 * The value is converted if the new key has another unit or the opposite sense.
 */
export function renameFixes(setting: Setting, config: ConfigMap): readonly Fix[] {
  const { entry, key } = setting;
  const to = key.replacedBy;
  const next = to === undefined ? undefined : configKey(config.component, to);
  if (to === undefined || next?.presence(config.version) !== 'present' || isReplaced(setting, config))
    return [];
  if (keepsValue(key, next)) {
    const renamed = renameEdits(entry, to, config);
    const edits = renamed.length > 0 ? renamed : moveEdits(entry, to, undefined, config);
    return safeFix(titles.rename, { key: entry.key, to }, edits);
  }
  const value = convertedValue(setting, next, config);
  if (value === undefined) return [];
  const edits = moveEdits(entry, to, value, config);
  return choiceFix(titles.replace, { key: entry.key, to, value: `${value}` }, edits);
}

function isTurnedRound(old: ConfigKey, next: ConfigKey): boolean {
  const disables = ({ key }: ConfigKey) => /(?:^|[.-])disable-/.test(key);
  return disables(old) !== disables(next);
}

function keepsValue(old: ConfigKey, next: ConfigKey): boolean {
  const isSameType = next.type === old.type || (old.type === 'string' && next.type === 'enum');
  // `log.slow-threshold` is also in milliseconds, but the catalogue has that unit only for its replacement.
  const isSameUnit = next.unit === old.unit || (old.unit === undefined && next.unit === 'ms');
  // A limit on one part that was replaced by a limit on the whole cannot keep its value.
  return isSameType && isSameUnit && !isTurnedRound(old, next) && !/block-cache|_size_limit/.test(old.key);
}

/** Returns the value for the new key: the negation of an inverted switch, or a size as a number of MiB. */
function convertedValue(
  { entry, key }: Setting,
  next: ConfigKey,
  config: ConfigMap,
): boolean | number | undefined {
  const text = asScalar(entry.value)?.text ?? '';
  const isSet = booleanOf(text);
  if (next.type === 'bool' && isTurnedRound(key, next)) return isSet === undefined ? undefined : !isSet;
  if (key.type !== 'size' || next.unit !== 'MB') return undefined;
  const mib = (sizeBytes(text, config) ?? Number.NaN) / 2 ** 20;
  return Number.isInteger(mib) ? mib : undefined;
}

/** Returns edits that move a setting out of its section to the dotted key `to`. Without `value`, the old one is kept. */
function moveEdits(
  entry: ConfigEntry,
  to: string,
  value: boolean | number | undefined,
  config: ConfigMap,
): readonly Edit[] {
  const { pair, map } = entry;
  const old = pair.value;
  const host = tomlHostOf(config.map);
  if (old?.kind !== 'scalar' || old.template) return [];
  const renamed = renameEdits(entry, to, config);
  if (renamed.length > 0 && value !== undefined) {
    const changed =
      host === undefined ? replaceScalar(old, value) : setTomlValue(host, entry.key.split('.'), value);
    const clash = changed.some((one) => renamed.some((other) => editsOverlap(one, other)));
    return changed.length === 0 || clash ? [] : [...renamed, ...changed];
  }
  const top = config.map.pairs.find(
    ({ block, from, to }) => block === pair.block && from <= pair.from && pair.to <= to,
  );
  const written = value ?? old.block.text.slice(old.from, old.to);
  if (config.deployer !== 'tiup' || top === undefined || top.value !== map || `${written}`.includes('\n'))
    return [];
  const line = `${to}: ${written}`;
  if (map.pairs.length === 1)
    return [{ at: { block: top.block, from: top.from, to: map.flow ? top.to : old.to }, newText: line }];
  const [removed, added] = [removePair(map, pair), appendYaml(config.map, [[line]])];
  return removed.length === 0 || added.length === 0 ? [] : [...removed, ...added];
}

/** Returns edits that rename a setting in place, or none if its map cannot hold the new key. */
export function renameEdits(
  { key, above, pair }: ConfigEntry,
  to: string,
  config: ConfigMap,
): readonly Edit[] {
  const prefix = above === '' ? '' : `${above}.`;
  const host = tomlHostOf(config.map);
  if (host !== undefined) return renameTomlKey(host, key.split('.'), to.split('.'));
  const name = to.slice(prefix.length);
  // In a manifest's map, a dot does not separate sections, and TiDB Operator drops keys that it does not know.
  const isLost = config.deployer === 'operator' && (name.includes('.') || !isKeptInMap(config.component, to));
  if (!to.startsWith(prefix) || isLost) return [];
  return [{ at: pair.key, newText: name }];
}
