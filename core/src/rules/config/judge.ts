/** What the rules on configuration keys share: maps judged once, severity by reaction, words. */

import type { Severity } from '../../base/findings/finding';
import { type ConfigMap, configMapsOf } from '../../input/config/maps';
import { hasRelease, isBeforeCatalogue, type Setting, settingsOf } from '../../input/config/setting';
import type { ConfigComponent } from '../../input/schemas/config/catalogue';
import { refusesUnknown } from '../../input/schemas/config/reactions';
import type { Rule, Violation } from '../rule';
import { sweeper } from '../sweep';

const sweepMaps = sweeper<ConfigMap>();

/** A rule that looks at one map at a time. */
export function eachMap(judge: (config: ConfigMap) => Iterable<Violation>): Rule['check'] {
  const judged = sweepMaps(judge);
  return (cluster) => judged(configMapsOf(cluster));
}

/** A rule that looks at one known setting at a time. */
export function eachSetting(
  judge: (setting: Setting, config: ConfigMap) => Violation | undefined,
): Rule['check'] {
  return eachMap((config) => settingsOf(config).flatMap((setting) => judge(setting, config) ?? []));
}

/**
 * A rule on values. TiKV does not read the value of a key that its version lacks, and other rules report the key. What a version
 * before the catalogue takes is not known.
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

/** What becomes of a key that this version does not have: an error where the program refuses it. */
export function unknownSeverity(config: ConfigMap, key: string): Severity {
  return refusesUnknown(config, key) ? 'error' : 'warning';
}

/** A finding that depends on a version that nobody said is a guess. */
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
