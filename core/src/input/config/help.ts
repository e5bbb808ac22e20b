/**
 * Collects the facts about a configuration key for hovers and completion. They come from the settings catalogue,
 * which lists the known keys of every release. The editor code turns the facts into text.
 */

import { present } from '../../base/collections/present';
import { parseVersion } from '../../base/facts/versions';
import type { Template } from '../../base/messages/message';
import type { SettingClass } from '../schemas/changes/change-class';
import { settingClass } from '../schemas/changes/settings';
import {
  allowedWords,
  type ConfigComponent,
  type ConfigDefault,
  type ConfigKey,
  type ConfigType,
  configKey,
  configKeys,
  type Presence,
} from '../schemas/config/catalogue';
import { catalogueText } from '../schemas/config/chinese';
import { boundsText } from './bounds';

export interface ConfigHelp {
  readonly component: ConfigComponent;
  readonly key: string;
  readonly type: ConfigType;
  /** What the setting does. Undefined if the catalogue has only its name. */
  readonly meaning?: Template;
  /** The default in this version. Null if the server computes the default at start-up. */
  readonly fallback: ConfigDefault;
  /** Describes how the server computes the default, if it does. */
  readonly derived?: Template;
  readonly unit?: Template;
  /** The bounds as text, such as `1 … 16384`. */
  readonly bounds?: Template;
  /** The valid values of an enumerated setting. */
  readonly allowed?: readonly string[];
  /** The release that introduced the key. */
  readonly since?: string;
  /** The release that deprecated the key. */
  readonly deprecated?: string;
  /** The release that removed the key. */
  readonly removed?: string;
  readonly replacedBy?: Template;
  /** Whether this version has the key. Undefined if the version is unknown. */
  readonly presence?: Presence;
  /** How a change of the setting takes effect. Omitted for completion candidates, to keep completion fast. */
  readonly change?: SettingClass | undefined;
  /** True if PD reads the setting from the file only when the cluster is created. */
  readonly persisted: boolean;
  /** True if the key is undocumented and meant for developers. */
  readonly hidden: boolean;
}

/** Returns the help for a key in a version, or undefined if the key is not in the catalogue. */
export function configHelp(
  component: ConfigComponent,
  path: string,
  version: string,
): ConfigHelp | undefined {
  const key = configKey(component, path);
  return key === undefined ? undefined : { ...helpOf(key, version), change: settingClass(component, path) };
}

/** Returns the keys to offer below `section` ('' for all). Hidden, deprecated and unavailable keys are omitted. */
export function configCandidates(
  component: ConfigComponent,
  section: string,
  version: string,
): readonly ConfigHelp[] {
  const prefix = section === '' ? '' : `${section}.`;
  const componentKeys = [...configKeys(component).values()];
  // TiFlash's learner is an embedded TiKV, so it also has TiKV's keys.
  const inheritedKeys = component === 'tiflash-learner' ? [...configKeys('tikv').values()] : [];
  const isVersionKnown = parseVersion(version) !== undefined;
  const offeredKeys = [
    ...componentKeys,
    ...inheritedKeys.filter(({ key }) => !configKeys(component).has(key)),
  ].filter(
    (key) =>
      key.key.startsWith(prefix) &&
      !key.hidden &&
      key.deprecated(version) === undefined &&
      (!isVersionKnown || key.presence(version) === 'present'),
  );
  return [...new Set(offeredKeys)].map((key) => helpOf(key, version));
}

function helpOf(key: ConfigKey, version: string): ConfigHelp {
  const templateOf = (english: string | undefined) =>
    english === undefined ? undefined : catalogueText(english);
  const isBounded = key.min !== undefined || key.max !== undefined;
  return present<ConfigHelp>({
    component: key.component,
    key: key.key,
    type: key.type,
    meaning: templateOf(key.meaning),
    fallback: key.defaultIn(version),
    derived: templateOf(key.derived),
    unit: templateOf(key.unit),
    bounds: isBounded ? boundsText(key) : undefined,
    allowed: allowedWords(key, version),
    since: key.since,
    // Also report a deprecation in a later release, because it matters for an upgrade. Passing '' searches all
    // releases.
    deprecated: key.deprecated(version) ?? key.deprecated(''),
    removed: key.removed,
    replacedBy: templateOf(key.replacedBy),
    presence: parseVersion(version) && key.presence(version),
    persisted: key.persisted,
    hidden: key.hidden,
  });
}
