/** Pairs each setting of a configuration map with its definition in the catalogue, which lists all known keys. */

import { remembered } from '../../base/collections/remembered';
import { atLeast, oldestKnown, parseVersion } from '../../base/facts/versions';
import { type ConfigEntry, configEntries } from '../formats/keys';
import { type ConfigKey, configKey } from '../schemas/config/catalogue';
import type { ConfigMap } from './maps';

export interface Setting {
  /** The key and the value as the file has them. */
  readonly entry: ConfigEntry;
  /** The catalogue's definition of the key. */
  readonly key: ConfigKey;
}

/** Matches the keys that have dedicated rules, which check more than the catalogue knows. */
const keysWithDedicatedRules =
  /^(?:server\.labels$|labels$|replication\.(?:location-labels|isolation-level|max-replicas)$|flash\.(?:disaggregated_mode|service_addr)$|storage\.s3(?:\.|$))/;

/** Returns the settings with a known key, except those that have dedicated rules. */
export const settingsOf = remembered((config: ConfigMap): readonly Setting[] =>
  allSettingsOf(config).filter(({ entry }) => !keysWithDedicatedRules.test(entry.key)),
);

/** Returns the settings with a known key, except those inside maps that accept any key. */
export function allSettingsOf(config: ConfigMap): readonly Setting[] {
  const settings: Setting[] = [];
  for (const entry of configEntries(config.map)) {
    const key = configKey(config.component, entry.key);
    if (key === undefined || isInFreeFormMap(config, entry.key)) continue;
    settings.push({ entry, key });
  }
  return settings;
}

/** Returns whether a key is inside a map that accepts any key, such as labels, schedulers or store limits. */
export function isInFreeFormMap(config: ConfigMap, key: string): boolean {
  for (let dot = key.lastIndexOf('.'); dot > 0; dot = key.lastIndexOf('.', dot - 1)) {
    if (configKey(config.component, key.slice(0, dot))?.type === 'object') return true;
  }
  return false;
}

/**
 * Returns whether the version is older than the catalogue, so that its keys and values may differ. This is never true
 * for TiProxy, whose version numbers are not those of the cluster.
 */
export function isBeforeCatalogue({ component, version }: Pick<ConfigMap, 'component' | 'version'>): boolean {
  return component !== 'tiproxy' && !atLeast(version, oldestKnown);
}

/** Returns whether the version is a release number, so that version-dependent checks can run. */
export function hasRelease(config: ConfigMap): boolean {
  return parseVersion(config.version) !== undefined;
}
