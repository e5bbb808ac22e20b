/** Provides what the rules on configuration keys share: cached iteration over maps, severities and program names. */

import type { Severity } from '../../base/findings/finding';
import { type ConfigMap, configMapsOf } from '../../input/config/maps';
import { hasRelease, isBeforeCatalogue, type Setting, settingsOf } from '../../input/config/setting';
import type { ConfigComponent } from '../../input/schemas/config/catalogue';
import { refusesUnknown } from '../../input/schemas/config/reactions';
import { perItemChecks } from '../per-item-checks';
import type { Rule, Violation } from '../rule';

const sweepMaps = perItemChecks<ConfigMap>();

/** Returns a check that calls `judge` on each configuration map, and caches the results of unchanged maps. */
export function eachMap(judge: (config: ConfigMap) => Iterable<Violation>): Rule['check'] {
  const judged = sweepMaps(judge);
  return (cluster) => judged(configMapsOf(cluster));
}

/** Returns a check that calls `judge` on each known setting. */
export function eachSetting(
  judge: (setting: Setting, config: ConfigMap) => Violation | undefined,
): Rule['check'] {
  return eachMap((config) => settingsOf(config).flatMap((setting) => judge(setting, config) ?? []));
}

/**
 * Returns a check that calls `judge` on each value. It skips TiKV keys that the version lacks, because TiKV ignores
 * their values and other rules report the keys. It also skips versions that are older than the catalogue of keys.
 */
export function eachValue(judge: Parameters<typeof eachSetting>[0]): Rule['check'] {
  return eachSetting((setting, config) => {
    const isUnread =
      config.component === 'tikv' &&
      !config.guessed &&
      hasRelease(config) &&
      setting.key.presence(config.version) !== 'present';
    return isUnread || isBeforeCatalogue(config) ? undefined : judge(setting, config);
  });
}

/** Returns the severity of a key that this version lacks: an error if the program rejects it, and otherwise a warning. */
export function unknownSeverity(config: ConfigMap, key: string): Severity {
  return refusesUnknown(config, key) ? 'error' : 'warning';
}

/** Lowers an error or a warning to information if the version that it depends on is only assumed. */
export function byVersion(config: ConfigMap, severity: Severity): Severity {
  return config.guessed && (severity === 'error' || severity === 'warning') ? 'information' : severity;
}

const names: Readonly<Record<ConfigComponent, string>> = {
  pd: 'PD',
  tidb: 'TiDB',
  tikv: 'TiKV',
  tiflash: 'TiFlash',
  'tiflash-learner': 'TiFlash Proxy',
  tiproxy: 'TiProxy',
  ticdc: 'TiCDC',
};

export function programName(component: ConfigComponent): string {
  return names[component];
}
