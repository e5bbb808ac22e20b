/** Pairs each setting of a configuration map with its key's entry in the catalogue. */

import { remembered } from '../../base/collections/remembered';
import { atLeast, oldestKnown, parseVersion } from '../../base/facts/versions';
import { type ConfigEntry, configEntries } from '../formats/keys';
import { type ConfigKey, configKey } from '../schemas/config/catalogue';
import type { ConfigMap } from './maps';

export interface Setting {
  readonly entry: ConfigEntry;
  readonly key: ConfigKey;
}

/** Matches the keys that other rule families check in more detail than the catalogue allows. */
const judgedElsewhere =
  /^(?:server\.labels$|labels$|replication\.(?:location-labels|isolation-level|max-replicas)$|flash\.(?:disaggregated_mode|service_addr)$|storage\.s3(?:\.|$))/;

/** Returns the settings with a known key, except those that another rule family checks. */
export const settingsOf = remembered((config: ConfigMap): readonly Setting[] =>
  allSettingsOf(config).filter(({ entry }) => !judgedElsewhere.test(entry.key)),
);

/** Returns the settings with a known key, except those inside maps that accept any key. */
export function allSettingsOf(config: ConfigMap): readonly Setting[] {
  const settings: Setting[] = [];
  for (const entry of configEntries(config.map)) {
    const key = configKey(config.component, entry.key);
    if (key === undefined || isFree(config, entry.key)) continue;
    settings.push({ entry, key });
  }
  return settings;
}

/** Returns whether a key is inside a map that accepts any key, such as labels, schedulers or store limits. */
export function isFree(config: ConfigMap, key: string): boolean {
  for (let dot = key.lastIndexOf('.'); dot > 0; dot = key.lastIndexOf('.', dot - 1)) {
    if (configKey(config.component, key.slice(0, dot))?.type === 'object') return true;
  }
  return false;
}

/** Returns whether the version predates the catalogue, so its keys and values may differ. TiProxy has its own versions. */
export function isBeforeCatalogue({ component, version }: Pick<ConfigMap, 'component' | 'version'>): boolean {
  return component !== 'tiproxy' && !atLeast(version, oldestKnown);
}

/** Returns whether the version is a release number, so that version-dependent checks can run. */
export function hasRelease(config: ConfigMap): boolean {
  return parseVersion(config.version) !== undefined;
}
