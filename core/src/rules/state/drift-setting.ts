/** Reports settings whose value in the dump of PD's configuration differs from the file. */

import { ownsDefaultRule } from '../../answers/change/state';
import { tr } from '../../base/messages/message';
import type { MapNode, YamlNode } from '../../base/text/tree/node';
import { resolve } from '../../base/text/tree/walk';
import type { Cluster, Replication } from '../../input/cluster/cluster';
import { type ConfigMap, configMapsOf } from '../../input/config/maps';
import { sameValue, valueText } from '../../input/config/same';
import { allSettingsOf, type Setting } from '../../input/config/setting';
import { findPath } from '../../input/formats/keys';
import { standingsOf } from '../../model/description/facts';
import { choiceFix, related } from '../messages';
import type { Rule, Violation } from '../rule';
import { sectionKey } from '../settings';

/** The settings that place nothing once rules decide the copies. A change plan then leaves them alone in PD. */
const outrankedKeys = ['replication.max-replicas', 'replication.isolation-level'];

export const driftSetting: Rule = {
  code: 'state/drift-setting',
  severity: 'warning',
  title: tr('A setting of the running PD differs from the file'),
  check: function* (cluster) {
    const config = cluster.running?.state.config;
    if (cluster.running === undefined || config === undefined) return;
    // `written` is the cluster as the file describes it, without the dumps.
    const { written } = cluster.running;
    for (const map of configMapsOf(written)) {
      if (map.component !== 'pd') continue;
      for (const setting of allSettingsOf(map)) {
        const valueInPd = resolve(findPath(config, setting.entry.key)?.value);
        if (valueInPd === undefined || sameValue(setting, valueInPd, map)) continue;
        if (outrankedKeys.includes(setting.entry.key) && ownsDefaultRule(cluster)) continue;
        yield* differingSetting(setting, valueInPd, map);
      }
    }
    // An imported file may omit settings because they are unknown, not because they have their defaults.
    if (standingsOf(written).replicas !== 'unknown')
      yield* changedDefaults(cluster, written.replication, config);
  },
};

/**
 * Reports a setting whose values in the file and in PD differ. PD reads a `persisted` key from the file only at its
 * first start.
 */
function* differingSetting(
  { entry, key }: Setting,
  valueInPd: YamlNode,
  map: ConfigMap,
): Iterable<Violation> {
  const at = entry.value ?? entry.pair.key;
  const [textInPd, textInFile] = [valueText(valueInPd), valueText(entry.value)];
  if (textInPd === undefined || textInFile === undefined) return;
  const replacement = valueInPd.kind === 'scalar' && entry.value?.kind === 'scalar' ? textInPd : undefined;
  yield {
    at,
    template: key.persisted ? messages.persisted : messages.restart,
    severity: key.persisted ? 'warning' : 'information',
    args: {
      key: entry.key,
      found: textInPd === '' ? '""' : textInPd,
      wanted: textInFile,
      name: pdCtlName(entry.key),
    },
    related: [related(valueInPd, messages.inPd)],
    fixes:
      replacement === undefined || replacement === '' || map.deployer !== 'tiup'
        ? []
        : choiceFix(messages.usePdValue, { found: replacement }, [{ at, newText: replacement }]),
  };
}

/** Returns a key's name for `pd-ctl config set`, which omits the sections `replication` and `schedule`. */
function pdCtlName(key: string): string {
  return key.replace(/^(?:replication|schedule)\./, '');
}

/** The fields of `Replication` that are compared with their defaults, each with PD's key. */
const replicationKeys: readonly (readonly [keyof Replication, string])[] = [
  ['maxReplicas', 'replication.max-replicas'],
  ['locationLabels', 'replication.location-labels'],
  ['isolationLevel', 'replication.isolation-level'],
  ['strictlyMatchLabel', 'replication.strictly-match-label'],
  ['enablePlacementRules', 'replication.enable-placement-rules'],
  ['maxStoreDownTimeMs', 'schedule.max-store-down-time'],
  ['lowSpaceRatio', 'schedule.low-space-ratio'],
];

/** Reports settings that the file leaves at their defaults, but that were changed in the running PD (origin `state`). */
function* changedDefaults(cluster: Cluster, written: Replication, config: MapNode): Iterable<Violation> {
  for (const [field, key] of replicationKeys) {
    if (originOf(written[field]) !== 'default' || originOf(cluster.replication[field]) !== 'state') continue;
    const value = findPath(config, key)?.value;
    const textInPd = valueText(value);
    if (value === undefined || textInPd === undefined) continue;
    yield {
      at: sectionKey(cluster, 'pd'),
      severity: 'information',
      template: messages.unwritten,
      args: { key, found: textInPd },
      related: [related(value, messages.inPd)],
    };
  }
}

function originOf(setting: Replication[keyof Replication]): string | undefined {
  return setting !== undefined && 'origin' in setting ? setting.origin : undefined;
}

const messages = {
  persisted: tr(
    'PD uses {key} {found}, not the file’s {wanted}: it read the file only at its first start. Change PD with `pd-ctl config set {name} {wanted}`, or write PD’s value here.',
  ),
  restart: tr('PD runs with {key} {found}, not the file’s {wanted}: reload PD to apply the file.'),
  unwritten: tr(
    'PD uses {key} {found}, which the file does not have: it was set while the cluster ran. Write it here too.',
  ),
  inPd: tr('The value that PD uses.'),
  usePdValue: tr('Write PD’s value {found}'),
};
