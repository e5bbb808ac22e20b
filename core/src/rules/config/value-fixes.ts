/** Builds fixes that change a setting's value, in YAML and in the TOML of a manifest. */

import type { Edit } from '../../base/findings/finding';
import { message, tr } from '../../base/messages/message';
import { insertKey, removePair, replaceScalar, setValue } from '../../base/text/edit/edit';
import { removeBranch } from '../../base/text/edit/remove-branch';
import { removeTomlKey, setTomlValue } from '../../base/text/edit/toml-edit';
import type { ScalarNode } from '../../base/text/tree/node';
import type { ConfigMap } from '../../input/config/maps';
import { needsDecimalPoint } from '../../input/config/pd-decoding';
import type { Setting } from '../../input/config/setting';
import type { SettingTrial } from '../../input/config/validation/check';
import { durationMs, isRust, sizeBytes } from '../../input/config/value';
import type { ConfigEntry } from '../../input/formats/keys';
import { tomlSourceScalarOf } from '../../input/formats/operator/config/config';
import type { ConfigType } from '../../input/schemas/config/catalogue';
import { choiceFix, safeFix } from '../messages';
import type { Fix } from '../rule';
import { configFix } from './config-fix';

const changeTitle = tr('Change it to {value}');

/** Returns a fix if the intended value is obvious: missing or extra quotes, or a plain value in place of a list. */
export function typeFixes(setting: Setting, config: ConfigMap): readonly Fix[] {
  const { value } = setting.entry;
  if (value?.kind !== 'scalar') return [];
  const text = value.text.trim();
  const meant = parseAs(text, setting.key.type);
  if (meant === undefined) return [];
  if (typeof meant === 'number' && needsDecimalPoint(setting.key, config)) {
    const newText = withDecimalPoint(meant);
    return safeFix(changeTitle, { value: newText }, [{ at: value, newText }]);
  }
  // Always quote a string, because YAML would read a string of digits as a number.
  const yamlEdits = (): readonly Edit[] =>
    typeof meant === 'string'
      ? [{ at: value, newText: JSON.stringify(meant) }]
      : valueEdits(setting.entry, value, meant);
  const edits = tomlEdits(setting.entry, config, meant) ?? yamlEdits();
  return safeFix(changeTitle, { value: displayText(meant) }, edits);
}

function withDecimalPoint(value: number): string {
  return Number.isInteger(value) ? value.toFixed(1) : String(value);
}

type IntendedValue = boolean | number | string | string[];

/** Returns the text as a value of the given type, or undefined if it cannot be read as one. */
function parseAs(text: string, type: ConfigType): IntendedValue | undefined {
  switch (type) {
    case 'bool':
      return /^(?:true|false)$/i.test(text) ? text.toLowerCase() === 'true' : undefined;
    case 'int':
      return /^[0-9]{1,15}$/.test(text) ? Number(text) : undefined;
    case 'float':
    case 'int|float':
      return /^[0-9]{1,15}(?:\.[0-9]+)?$/.test(text) ? Number(text) : undefined;
    case 'string':
    case 'enum':
      return /^[\w.+-]+$/.test(text) ? text : undefined;
    case 'enum[]':
    case 'string[]': {
      const items = text.split(',').map((item) => item.trim());
      return items.every((item) => /^[\w./-]+$/.test(item)) ? items : undefined;
    }
    default:
      return undefined;
  }
}

function displayText(meant: IntendedValue): string {
  if (Array.isArray(meant)) return `[${meant.join(', ')}]`;
  return typeof meant === 'string' ? JSON.stringify(meant) : String(meant);
}

function valueEdits({ map, pair }: ConfigEntry, node: ScalarNode, meant: Exclude<IntendedValue, string>) {
  return Array.isArray(meant) ? setValue(map, pair, meant) : replaceScalar(node, meant);
}

/** Returns the edits that set a value in a manifest's TOML, or undefined if the configuration is YAML. */
function tomlEdits(
  { key }: ConfigEntry,
  { map }: ConfigMap,
  value: IntendedValue,
): readonly Edit[] | undefined {
  const tomlScalar = tomlSourceScalarOf(map);
  return tomlScalar === undefined ? undefined : setTomlValue(tomlScalar, key.split('.'), value);
}

/** Returns a safe fix that respells the unit. For a duration without a unit, it returns one fix for each plausible unit. */
export function unitFixes({ entry, key }: Setting, config: ConfigMap): readonly Fix[] {
  const { value } = entry;
  if (value?.kind !== 'scalar') return [];
  const text = value.text.replace(/\s+/g, '');
  const [, number = '', unit = ''] = /^(\d+(?:\.\d+)?)([A-Za-z]*)$/.exec(text) ?? [];
  const parse = key.type === 'size' ? sizeBytes : durationMs;
  const isReadable = (candidate: string) => number !== '' && parse(candidate, config) !== undefined;
  const editsFor = (newText: string): readonly Edit[] =>
    tomlEdits(entry, config, newText) ?? [{ at: value, newText }];
  // Programs in Rust, such as TiKV, have a unit for days. Programs in Go do not.
  const respelled = (
    key.type === 'size' ? sizeSpellings(number, unit) : durationSpellings(number, unit, isRust(config))
  ).find(isReadable);
  if (respelled !== undefined) return safeFix(changeTitle, { value: respelled }, editsFor(respelled));
  if (unit !== '' || key.type === 'size') return [];
  const defaultMs = durationMs(String(key.defaultIn(config.version)), config);
  return likelyDurations(number, defaultMs, config)
    .filter(isReadable)
    .flatMap((duration) => choiceFix(changeTitle, { value: duration }, editsFor(duration)));
}

/** A duration that is this many times longer or shorter than the default is unlikely to be intended. */
const unlikelyFactor = 20;

/** Returns the number with each plausible unit, the nearest to the default first. */
function likelyDurations(number: string, defaultMs: number | undefined, config: ConfigMap): string[] {
  if (!defaultMs || Number(number) === 0) return ['s', 'ms', 'm'].map((unit) => number + unit);
  const distance = (text: string) => Math.abs(Math.log((durationMs(text, config) ?? 0) / defaultMs));
  return ['ms', 's', 'm', 'h']
    .map((unit) => number + unit)
    .sort((a, b) => distance(a) - distance(b))
    .filter((text, index) => index === 0 || distance(text) < Math.log(unlikelyFactor));
}

/** Returns spellings to try for a size whose unit may only have the wrong case, such as `1gb` or `1 Gib`. */
function sizeSpellings(number: string, unit: string): string[] {
  const upperCaseUnit = unit.toUpperCase();
  return [`${number}${unit}`, `${number}${upperCaseUnit.replace('IB', 'iB')}`];
}

/**
 * Returns spellings to try for a duration. If the program has no unit for days, days and weeks are converted to
 * hours.
 */
function durationSpellings(number: string, unit: string, hasDays: boolean): string[] {
  const lower = unit.toLowerCase();
  const amount = Number(number);
  if (!hasDays && /^d(?:ays?)?$/.test(lower) && Number.isInteger(amount)) return [`${amount * 24}h`];
  if (!hasDays && /^w(?:eeks?)?$/.test(lower) && Number.isInteger(amount)) return [`${amount * 168}h`];
  const unitByWord: Readonly<Record<string, string>> = {
    sec: 's',
    secs: 's',
    min: 'm',
    mins: 'm',
    hour: 'h',
    hours: 'h',
  };
  return unit === '' ? [] : [`${number}${lower}`, `${number}${unitByWord[lower] ?? lower}`];
}

/** Returns a fix that sets the nearest value within the bounds. */
export function boundFixes({ entry, key }: Setting, config: ConfigMap, amount: number): readonly Fix[] {
  const { value } = entry;
  if (value?.kind !== 'scalar') return [];
  const { min, max } = key;
  const bound =
    typeof min === 'number' && amount < min ? min : typeof max === 'number' && amount > max ? max : undefined;
  if (bound === undefined) return [];
  if (needsDecimalPoint(key, config)) {
    const newText = withDecimalPoint(bound);
    return choiceFix(changeTitle, { value: newText }, [{ at: value, newText }]);
  }
  return choiceFix(
    changeTitle,
    { value: bound },
    tomlEdits(entry, config, bound) ?? replaceScalar(value, bound),
  );
}

/**
 * Returns a fix that sets or removes a key. `entry` is the key's existing entry. Without one, the key is added to
 * `config`.
 */
export function changeFixes(
  { key, value }: SettingTrial,
  entry: ConfigEntry | undefined,
  config: ConfigMap,
): readonly Fix[] {
  if (value === undefined) return entry === undefined ? [] : removalFixes({ entry }, config);
  const tomlScalar = tomlSourceScalarOf(config.map);
  const yamlEdits = () => {
    if (entry !== undefined) return entry.value?.kind === 'scalar' ? replaceScalar(entry.value, value) : [];
    // Only TiUP reads a dot as a section separator, so a dotted key cannot be inserted into a manifest's YAML.
    return config.deployer === 'tiup' ? insertKey(config.map, key, value) : [];
  };
  const title = message(tr('Set {key} to {value}'), { key, value: String(value) });
  return configFix(config, { title, safe: false }, () =>
    tomlScalar === undefined ? yamlEdits() : setTomlValue(tomlScalar, key.split('.'), value),
  );
}

/** Returns a fix that removes the setting, so that its default applies. */
export function removalFixes({ entry }: { readonly entry: ConfigEntry }, config: ConfigMap): readonly Fix[] {
  if (entry.value?.kind === 'map') return [];
  const tomlScalar = tomlSourceScalarOf(config.map);
  const title = message(tr('Remove {key}'), { key: entry.key });
  return configFix(config, { title, safe: false }, () =>
    tomlScalar === undefined ? removalEdits(entry, config) : removeTomlKey(tomlScalar, entry.key.split('.')),
  );
}

/** Returns a fix that keeps one of two entries for the same key, and removes the other. */
export function keepFixes(kept: ConfigEntry, other: ConfigEntry, config: ConfigMap): readonly Fix[] {
  if (kept.value?.kind !== 'scalar' || other.value?.kind === 'map') return [];
  // There is no fix for TOML, because its edits find an entry by its path, and both entries have the same path.
  if (tomlSourceScalarOf(config.map) !== undefined) return [];
  const title = tr('Keep {value} and remove the other spelling');
  return choiceFix(title, { value: kept.value.text }, removalEdits(other, config));
}

/**
 * Returns edits that remove an entry. For TiUP, they also remove the parents that become empty. In a manifest the
 * parents stay, because TiDB Operator treats an empty `config` differently from a missing one.
 */
function removalEdits({ map, pair }: ConfigEntry, { deployer }: ConfigMap): readonly Edit[] {
  return deployer === 'tiup' ? removeBranch(map, pair) : removePair(map, pair);
}
