/**
 * Reads PD's configuration for the engine. A dump's persisted settings take priority over the file, and the fallback
 * is the default of the cluster's version.
 */

import { atLeast } from '../../../base/facts/versions';
import type { MapNode } from '../../../base/text/tree/node';
import { booleanOf } from '../../../base/text/tree/scalar';
import { asMap, asScalar, entries, itemsAt, textAt } from '../../../base/text/tree/walk';
import { parseReadableSize } from '../../../base/units/bytes';
import { parseGoDuration } from '../../../base/units/duration';
import { type Config, defaultConfig, type RegionLimits } from '../../../engines/placement/model/config';
import type { Cluster } from '../../../input/cluster/cluster';
import { componentMaps } from '../../../input/config/component-maps';
import { regionSplitBytes } from '../../../input/config/region-size';
import { findPath } from '../../../input/formats/keys';
import { configKey } from '../../../input/schemas/config/catalogue';
import { knowsHaltScheduling } from '../../facts/pd-versions';

type Schedule = Config['schedule'];
type Value = number | boolean | string;
type Parse = (text: string) => Value | undefined;

const count: Parse = (text) => (/^\d+$/.test(text) ? Number(text) : undefined);
const ratio: Parse = (text) => (/^(?:\d+\.?\d*|\.\d+)$/.test(text) ? Number(text) : undefined);
const flag: Parse = (text) => booleanOf(text);
const oneOf =
  (...words: readonly string[]): Parse =>
  (text) =>
    words.includes(text) ? text : undefined;

/** For each field, PD's key below `schedule` and its parser. A value that PD would refuse counts as unset. */
export const scheduleRows = {
  maxSnapshotCount: ['max-snapshot-count', count],
  maxPendingPeerCount: ['max-pending-peer-count', count],
  maxMergeRegionSizeMib: ['max-merge-region-size', count],
  maxMergeRegionKeys: ['max-merge-region-keys', count],
  splitMergeIntervalMs: ['split-merge-interval', parseGoDuration],
  switchWitnessIntervalMs: ['switch-witness-interval', parseGoDuration],
  maxStoreDownMs: ['max-store-down-time', parseGoDuration],
  maxStorePreparingMs: ['max-store-preparing-time', parseGoDuration],
  leaderScheduleLimit: ['leader-schedule-limit', count],
  leaderSchedulePolicy: ['leader-schedule-policy', oneOf('count', 'size')],
  regionScheduleLimit: ['region-schedule-limit', count],
  witnessScheduleLimit: ['witness-schedule-limit', count],
  replicaScheduleLimit: ['replica-schedule-limit', count],
  mergeScheduleLimit: ['merge-schedule-limit', count],
  hotRegionScheduleLimit: ['hot-region-schedule-limit', count],
  hotRegionCacheHitsThreshold: ['hot-region-cache-hits-threshold', count],
  maxMovableHotPeerSizeMib: ['max-movable-hot-peer-size', count],
  schedulerMaxWaitingOperator: ['scheduler-max-waiting-operator', count],
  patrolRegionIntervalMs: ['patrol-region-interval', parseGoDuration],
  tolerantSizeRatio: ['tolerant-size-ratio', ratio],
  lowSpaceRatio: ['low-space-ratio', ratio],
  highSpaceRatio: ['high-space-ratio', ratio],
  regionScoreFormulaVersion: ['region-score-formula-version', oneOf('v1', 'v2')],
  storeLimitVersion: ['store-limit-version', oneOf('v1', 'v2')],
  enableRemoveDownReplica: ['enable-remove-down-replica', flag],
  enableReplaceOfflineReplica: ['enable-replace-offline-replica', flag],
  enableMakeUpReplica: ['enable-make-up-replica', flag],
  enableRemoveExtraReplica: ['enable-remove-extra-replica', flag],
  enableLocationReplacement: ['enable-location-replacement', flag],
  enableJointConsensus: ['enable-joint-consensus', flag],
  enableCrossTableMerge: ['enable-cross-table-merge', flag],
  enableOneWayMerge: ['enable-one-way-merge', flag],
  enableWitness: ['enable-witness', flag],
  haltScheduling: ['halt-scheduling', flag],
} as const satisfies { readonly [K in keyof Schedule]: readonly [string, Parse] };

/** Returns PD's configuration maps in the order of precedence. */
function pdMaps(cluster: Cluster): readonly MapNode[] {
  const running = cluster.running?.state.config;
  return [...(running === undefined ? [] : [running]), ...componentMaps(cluster, 'pd')];
}

/** Returns the text of a setting of PD, or undefined if neither a dump nor a file sets it. */
export function pdSetting(cluster: Cluster, path: string): string | undefined {
  return settingOf(pdMaps(cluster), path);
}

export function pdConfigOf(cluster: Cluster): Config {
  const maps = pdMaps(cluster);
  const { maxReplicas, locationLabels, isolationLevel, strictlyMatchLabel, enablePlacementRules } =
    cluster.replication;
  const isLevel = locationLabels.value.includes(isolationLevel.value);
  return {
    schedule: scheduleOf(cluster),
    replication: {
      maxReplicas: maxReplicas.value,
      locationLabels: locationLabels.value,
      // PD refuses a level that is not one of the location labels.
      isolationLevel: isLevel ? isolationLevel.value : '',
      strictlyMatchLabel: strictlyMatchLabel.value,
      enablePlacementRules: enablePlacementRules.value,
    },
    labelProperty: labelPropertyOf(maps),
    regionLimits: regionLimitsOf(cluster),
    keyType: settingOf(maps, 'pd-server.key-type') ?? defaultConfig.keyType,
  };
}

/** Returns whether that version of PD has a setting, or undefined if the catalogue lacks the key. */
export function hasPdSetting(version: string, path: string): boolean | undefined {
  // halt-scheduling was added in patch releases, but the catalogue of keys has only minor releases.
  if (path === 'schedule.halt-scheduling') return knowsHaltScheduling(version);
  const known = configKey('pd', path);
  return known && known.presence(version) === 'present';
}

/**
 * Returns the section `schedule`. A key that the version lacks is ignored in a file, but a dump of the running PD
 * always counts.
 */
function scheduleOf(cluster: Cluster): Schedule {
  const version = cluster.version.value;
  const running = cluster.running?.state.config;
  const [all, dumped] = [pdMaps(cluster), running === undefined ? [] : [running]];
  const mapsFor = (path: string) => (hasPdSetting(version, path) === false ? dumped : all);
  const values = Object.entries(scheduleRows).flatMap(([field, [key, parse]]) => {
    const path = `schedule.${key}`;
    const fallback = configKey('pd', path)?.fallback(version);
    const read = (text: string | undefined) => (text === undefined ? undefined : parse(text));
    const value =
      read(settingOf(mapsFor(path), path)) ?? (fallback == null ? undefined : read(String(fallback)));
    return value === undefined ? [] : [[field, value] as const];
  });
  // The cast is safe, because every row has the parser for its field's type.
  return { ...defaultConfig.schedule, ...(Object.fromEntries(values) as Partial<Schedule>) };
}

/** Returns the text of a setting from the first map that has it. */
export function settingOf(maps: readonly MapNode[], path: string): string | undefined {
  for (const map of maps) {
    const text = asScalar(findPath(map, path)?.value)?.text;
    if (text !== undefined && text !== '') return text;
  }
  return undefined;
}

/** Reads `label-property`, such as `{"reject-leader": [{"key": "zone", "value": "z3"}]}`. */
function labelPropertyOf(maps: readonly MapNode[]): Config['labelProperty'] {
  const found = maps
    .map((map) => asMap(findPath(map, 'label-property')?.value))
    .find((map) => map !== undefined);
  if (found === undefined) return {};
  const labelOf = (item: MapNode | undefined) => ({
    key: textAt(item, 'key') ?? '',
    value: textAt(item, 'value') ?? '',
  });
  return Object.fromEntries(
    entries(found).map(({ key }) => [key.text, itemsAt(found, key.text).map(asMap).map(labelOf)]),
  );
}

const mib = 1024 ** 2;

/**
 * Returns the Region limits, which PD reads from TiKV. The maximum size and keys default to 1.5 times the split
 * values. Source: coprocessor/config.rs.
 */
function regionLimitsOf(cluster: Cluster): RegionLimits {
  const version = cluster.version.value;
  const maps = componentMaps(cluster, 'tikv');
  const size = (path: string) => parseReadableSize(settingOf(maps, path) ?? '');
  const keys = (path: string) => Number(count(settingOf(maps, path) ?? '') ?? Number.NaN);
  const splitSizeMib = regionSplitBytes(cluster) / mib;
  const splitKeys =
    keys('coprocessor.region-split-keys') || (atLeast(version, 'v8.4.0') ? 2_560_000 : 960_000);
  return {
    splitSizeMib: Math.trunc(splitSizeMib),
    maxSizeMib: Math.trunc((size('coprocessor.region-max-size') ?? splitSizeMib * 1.5 * mib) / mib),
    splitKeys,
    maxKeys: keys('coprocessor.region-max-keys') || Math.trunc(splitKeys * 1.5),
  };
}
