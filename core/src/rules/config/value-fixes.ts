/** Builds fixes that change a setting's value, in YAML and in the TOML of a manifest. */

import type { Edit } from '../../base/findings/finding';
import { tr } from '../../base/messages/message';
import { insertKey, removePair, replaceScalar, setValue } from '../../base/text/edit/edit';
import { removeBranch } from '../../base/text/edit/remove-branch';
import { removeTomlKey, setTomlValue } from '../../base/text/edit/toml-edit';
import type { ScalarNode } from '../../base/text/tree/node';
import type { ConfigMap } from '../../input/config/maps';
import { needsDecimalPoint } from '../../input/config/pd-decoding';
import type { Setting } from '../../input/config/setting';
import type { Change } from '../../input/config/validation/check';
import { durationMs, isRust, sizeBytes } from '../../input/config/value';
import type { ConfigEntry } from '../../input/formats/keys';
import { tomlHostOf } from '../../input/formats/operator/config/config';
import type { ConfigType } from '../../input/schemas/config/catalogue';
import { choiceFix, safeFix } from '../messages';
import type { Fix } from '../rule';

const change = tr('Change it to {value}');

/** Returns a fix if the intended value is obvious: missing or extra quotes, or a plain value in place of a list. */
export function typeFixes(setting: Setting, config: ConfigMap): readonly Fix[] {
  const { value } = setting.entry;
  if (value?.kind !== 'scalar') return [];
  const text = value.text.trim();
  const meant = meantBy(text, setting.key.type);
  if (meant === undefined) return [];
  if (typeof meant === 'number' && needsDecimalPoint(setting.key, config)) {
    const newText = withPoint(meant);
    return safeFix(change, { value: newText }, [{ at: value, newText }]);
  }
  // Always quote a string, because YAML would read a string of digits as a number.
  const inYaml = (): readonly Edit[] =>
    typeof meant === 'string'
      ? [{ at: value, newText: JSON.stringify(meant) }]
      : valueEdits(setting.entry, value, meant);
  const edits = inToml(setting.entry, config, meant) ?? inYaml();
  return safeFix(change, { value: shown(meant) }, edits);
}

function withPoint(value: number): string {
  return Number.isInteger(value) ? value.toFixed(1) : String(value);
}

type Meant = boolean | number | string | string[];

function meantBy(text: string, type: ConfigType): Meant | undefined {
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

function shown(meant: Meant): string {
  if (Array.isArray(meant)) return `[${meant.join(', ')}]`;
  return typeof meant === 'string' ? JSON.stringify(meant) : String(meant);
}

function valueEdits({ map, pair }: ConfigEntry, node: ScalarNode, meant: Exclude<Meant, string>) {
  return Array.isArray(meant) ? setValue(map, pair, meant) : replaceScalar(node, meant);
}

/** Returns the edits that set a value in a manifest's TOML, or undefined if the configuration is YAML. */
function inToml({ key }: ConfigEntry, { map }: ConfigMap, value: Meant): readonly Edit[] | undefined {
  const host = tomlHostOf(map);
  return host === undefined ? undefined : setTomlValue(host, key.split('.'), value);
}

/** Returns a safe fix that respells the unit. For a duration without a unit, it returns a choice of units instead. */
export function unitFixes({ entry, key }: Setting, config: ConfigMap): readonly Fix[] {
  const { value } = entry;
  if (value?.kind !== 'scalar') return [];
  const text = value.text.replace(/\s+/g, '');
  const [, number = '', unit = ''] = /^(\d+(?:\.\d+)?)([A-Za-z]*)$/.exec(text) ?? [];
  const reads = key.type === 'size' ? sizeBytes : durationMs;
  const fits = (candidate: string) => number !== '' && reads(candidate, config) !== undefined;
  const edits = (newText: string): readonly Edit[] =>
    inToml(entry, config, newText) ?? [{ at: value, newText }];
  const same = (key.type === 'size' ? sizes(number, unit) : durations(number, unit, isRust(config))).find(
    fits,
  );
  if (same !== undefined) return safeFix(change, { value: same }, edits(same));
  if (unit !== '' || key.type === 'size') return [];
  const usualMs = durationMs(String(key.fallback(config.version)), config);
  return likelyDurations(number, usualMs, config)
    .filter(fits)
    .flatMap((each) => choiceFix(change, { value: each }, edits(each)));
}

/** The factor from the default beyond which a duration is unlikely to be intended. */
const unlikelyFactor = 20;

/** Returns the number with each plausible unit, the nearest to the default first. */
function likelyDurations(number: string, usualMs: number | undefined, config: ConfigMap): string[] {
  if (!usualMs || Number(number) === 0) return ['s', 'ms', 'm'].map((unit) => number + unit);
  const distance = (text: string) => Math.abs(Math.log((durationMs(text, config) ?? 0) / usualMs));
  return ['ms', 's', 'm', 'h']
    .map((unit) => number + unit)
    .sort((a, b) => distance(a) - distance(b))
    .filter((text, index) => index === 0 || distance(text) < Math.log(unlikelyFactor));
}

/** Returns spellings to try for a size whose unit may only have the wrong case, such as `1gb` or `1 Gib`. */
function sizes(number: string, unit: string): string[] {
  const capital = unit.toUpperCase();
  return [`${number}${unit}`, `${number}${capital.replace('IB', 'iB')}`];
}

function durations(number: string, unit: string, hasDays: boolean): string[] {
  const lower = unit.toLowerCase();
  const amount = Number(number);
  if (!hasDays && /^d(?:ays?)?$/.test(lower) && Number.isInteger(amount)) return [`${amount * 24}h`];
  if (!hasDays && /^w(?:eeks?)?$/.test(lower) && Number.isInteger(amount)) return [`${amount * 168}h`];
  const words: Readonly<Record<string, string>> = {
    sec: 's',
    secs: 's',
    min: 'm',
    mins: 'm',
    hour: 'h',
    hours: 'h',
  };
  return unit === '' ? [] : [`${number}${lower}`, `${number}${words[lower] ?? lower}`];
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
    const newText = withPoint(bound);
    return choiceFix(change, { value: newText }, [{ at: value, newText }]);
  }
  return choiceFix(change, { value: bound }, inToml(entry, config, bound) ?? replaceScalar(value, bound));
}

/**
 * Returns a fix that sets or removes a key. `entry` is the key's existing entry. Without one, the key is added to
 * `config`.
 */
export function changeFixes(
  { key, value }: Change,
  entry: ConfigEntry | undefined,
  config: ConfigMap,
): readonly Fix[] {
  if (value === undefined) return entry === undefined ? [] : removalFixes({ entry }, config);
  const host = tomlHostOf(config.map);
  const inYaml = () => {
    if (entry !== undefined) return entry.value?.kind === 'scalar' ? replaceScalar(entry.value, value) : [];
    // In a manifest's map, a dot does not separate sections, so a dotted key cannot be inserted.
    return config.deployer === 'tiup' ? insertKey(config.map, key, value) : [];
  };
  const edits = host === undefined ? inYaml() : setTomlValue(host, key.split('.'), value);
  return choiceFix(tr('Set {key} to {value}'), { key, value: String(value) }, edits);
}

/** Returns a fix that removes the setting, so that its default applies. */
export function removalFixes({ entry }: { readonly entry: ConfigEntry }, config: ConfigMap): readonly Fix[] {
  if (entry.value?.kind === 'map') return [];
  const host = tomlHostOf(config.map);
  const edits = host === undefined ? without(entry, config) : removeTomlKey(host, entry.key.split('.'));
  return choiceFix(tr('Remove {key}'), { key: entry.key }, edits);
}

/** Returns a fix that keeps one of two entries for the same key, and removes the other. */
export function keepFixes(kept: ConfigEntry, other: ConfigEntry, config: ConfigMap): readonly Fix[] {
  // There is no fix in TOML, where both entries have the same path.
  if (kept.value?.kind !== 'scalar' || other.value?.kind === 'map') return [];
  if (tomlHostOf(config.map) !== undefined) return [];
  const title = tr('Keep {value} and remove the other spelling');
  return choiceFix(title, { value: kept.value.text }, without(other, config));
}

/** Removes an entry. For TiUP, emptied parents go too. TiDB Operator treats an empty `config` differently from none. */
function without({ map, pair }: ConfigEntry, { deployer }: ConfigMap): readonly Edit[] {
  return deployer === 'tiup' ? removeBranch(map, pair) : removePair(map, pair);
}
