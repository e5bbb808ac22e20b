/**
 * Provides what the rules on configuration keys share: cached iteration over the settings, severities and program
 * names. A configuration map holds the settings of one component, either for one instance or for all of them.
 */

import type { Severity } from '../../base/findings/finding';
import { type ConfigMap, configMapsOf } from '../../input/config/maps';
import { hasRelease, isBeforeCatalogue, type Setting, settingsOf } from '../../input/config/setting';
import type { ConfigComponent } from '../../input/schemas/config/catalogue';
import { refusesUnknown } from '../../input/schemas/config/reactions';
import { perItemChecks } from '../per-item-checks';
import type { Rule, Violation } from '../rule';

const registerMapCheck = perItemChecks<ConfigMap>();

/** Returns a rule's `check` that calls `checkMap` on each configuration map. The results of unchanged maps are cached. */
export function eachConfigMap(checkMap: (config: ConfigMap) => Iterable<Violation>): Rule['check'] {
  const checkAllMaps = registerMapCheck(checkMap);
  return (cluster) => checkAllMaps(configMapsOf(cluster));
}

/** Returns a rule's `check` that calls `checkSetting` on each setting whose key exists in some version. */
export function eachSetting(
  checkSetting: (setting: Setting, config: ConfigMap) => Violation | undefined,
): Rule['check'] {
  return eachConfigMap((config) =>
    settingsOf(config).flatMap((setting) => checkSetting(setting, config) ?? []),
  );
}

/**
 * Returns a rule's `check` for the values of settings. It is like `eachSetting`, with two exceptions. It skips a TiKV
 * key that the cluster's version lacks, because TiKV ignores its value and other rules report the key. It also skips
 * all settings if the version is older than our catalogue of keys.
 */
export function eachValue(checkValue: Parameters<typeof eachSetting>[0]): Rule['check'] {
  return eachSetting((setting, config) => {
    // Whether TiKV lacks a key is certain only if a file states the version as a release number.
    const isIgnoredByTiKV =
      config.component === 'tikv' &&
      !config.guessed &&
      hasRelease(config) &&
      setting.key.presence(config.version) !== 'present';
    return isIgnoredByTiKV || isBeforeCatalogue(config) ? undefined : checkValue(setting, config);
  });
}

/**
 * Returns the severity for a key that the cluster's version lacks: an error if the program rejects it, and otherwise a
 * warning.
 */
export function unknownKeySeverity(config: ConfigMap, key: string): Severity {
  return refusesUnknown(config, key) ? 'error' : 'warning';
}

/**
 * Lowers an error or a warning to information if no file states the version, because the finding then rests on a
 * guess.
 */
export function loweredIfVersionGuessed(config: ConfigMap, severity: Severity): Severity {
  return config.guessed && (severity === 'error' || severity === 'warning') ? 'information' : severity;
}

const programNames: Readonly<Record<ConfigComponent, string>> = {
  pd: 'PD',
  tidb: 'TiDB',
  tikv: 'TiKV',
  tiflash: 'TiFlash',
  'tiflash-learner': 'TiFlash Proxy',
  tiproxy: 'TiProxy',
  ticdc: 'TiCDC',
};

export function programName(component: ConfigComponent): string {
  return programNames[component];
}
