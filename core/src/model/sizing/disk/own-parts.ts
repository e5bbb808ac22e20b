/** Computes the parts of a disk budget that do not depend on where PD places Regions, such as caches, logs and metrics. */

import { cached } from '../../../base/collections/maps';
import { tr, verbatim } from '../../../base/messages/message';
import { asMap, asScalar, find } from '../../../base/text/tree/walk';
import { parseReadableSize } from '../../../base/units/bytes';
import { daySeconds } from '../../../base/units/factors';
import { exactly } from '../../../base/units/quantity';
import type { Sheet } from '../../../engines/formula/sheet';
import type { Instance } from '../../../input/cluster/cluster';
import { instanceSettings } from '../../../input/config/instance-settings';
import { prometheusRetentionDays } from '../../../input/formats/operator/monitors';
import { retentionSize, retentionTime, retentionTimeField } from '../../../input/formats/tiup/retention';
import type { DiskPartName } from '../../results/budget';
import { sources } from '../assumptions';
import type { Demand } from '../demand';
import { givenValue } from '../given';
import { type DiskPart, type Factor, formulaPart, grownPart } from './part';

const cacheCapacityKey = 'storage.remote.cache.capacity';
const retentionSizeKey = 'storage_retention_size';

/**
 * Returns a function that lists an instance's disk parts in `month`. Do not call it for TiKV, or for TiFlash without
 * S3, because their disks hold copies of Regions.
 */
export function nonRegionPartsReader(
  demand: Demand,
  month: number,
): (instance: Instance) => readonly DiskPart[] {
  const { sheet, subject } = demand;
  const tiflashSettings = instanceSettings(subject.cluster, 'tiflash');
  const partsCache = new Map<string, DiskPart[]>();
  const cachedParts = (key: string, make: () => DiskPart[]) => cached(partsCache, key, make);
  return (instance) => {
    const { role, tiflashMode, resources } = instance;
    if (tiflashMode === 'compute') {
      const bytes = tiflashSettings(instance).amount(cacheCapacityKey) ?? 0;
      return cachedParts(`cache ${bytes}`, () => [settingPart('cache', sheet, cacheCapacityKey, bytes)]);
    }
    if (tiflashMode === 'write')
      return cachedParts('write', () => [
        ...grownPart('data', demand, month, 'write_node_pending', 'queries'),
        ...formulaPart('raft-log', sheet, 'raft_engine_purge_threshold'),
        ...formulaPart('temporary', sheet, 'write_node_temporary'),
      ]);
    switch (role) {
      case 'tidb':
        return cachedParts(role, () =>
          formulaPart('temporary', sheet, subject.workload.knowsData ? 'tidb_temporary' : 'tidb_logs'),
        );
      case 'pd':
        // If the disk size is not given yet, add a reserve to reach the recommended size. An existing disk only needs
        // to hold PD's files.
        return cachedParts(`pd ${resources.diskBytes === undefined}`, () => [
          ...formulaPart('data', sheet, 'pd_files'),
          ...(resources.diskBytes === undefined ? formulaPart('reserve', sheet, 'pd_reserve') : []),
        ]);
      case 'ticdc':
        return cachedParts(role, () =>
          grownPart('temporary', demand, month, 'changefeed_backlog', 'queries').filter(
            ({ bytes }) => bytes.mid > 0,
          ),
        );
      default:
        // Only monitoring is left. An instance without a host is a Pod.
        return instance.host === undefined
          ? tidbMonitorParts(sheet, instance)
          : tiupPrometheusParts(sheet, instance);
    }
  };
}

/**
 * Returns the disk parts of a Prometheus that TiUP deploys. If the topology gives a retention size, the data grows to
 * that size, because TiUP then sets no retention time.
 */
function tiupPrometheusParts(sheet: Sheet, { node }: Instance): DiskPart[] {
  const fieldText = (key: string) => asScalar(find(asMap(node), key)?.value)?.text;
  const retentionBytes = parseReadableSize(retentionSize(fieldText(retentionSizeKey) ?? ''));
  const retentionText = fieldText(retentionTimeField(fieldText));
  const seconds = Number.parseInt(retentionTime(retentionText ?? ''), 10) * daySeconds;
  const retention = givenValue(seconds, retentionText === undefined ? tiupDefault : sources.topology);
  const samples = retentionBytes
    ? [settingPart('metrics', sheet, retentionSizeKey, retentionBytes)]
    : formulaPart('metrics', sheet.with([['metrics_retention', retention]]), 'prometheus_samples');
  return [...samples, ...formulaPart('temporary', sheet, 'profiling_data')];
}

/** Returns the parts of a TidbMonitor, which has no NgMonitoring and so no profiling data. */
function tidbMonitorParts(sheet: Sheet, { node }: Instance): DiskPart[] {
  const retention = givenValue(prometheusRetentionDays(asMap(node)) * daySeconds, sources.topology);
  return formulaPart('metrics', sheet.with([['metrics_retention', retention]]), 'prometheus_samples');
}

const tiupDefault = tr('TiUP’s default');

/** Returns a part whose size in bytes comes from a setting. */
function settingPart(name: DiskPartName, sheet: Sheet, key: string, bytes: number): DiskPart {
  const setting: Factor = {
    name: key.replaceAll('.', '_'),
    title: verbatim(key),
    value: bytes,
    unit: 'B',
    source: sources.topology,
  };
  return { name, bytes: exactly(bytes), expression: setting.name, sheet, factors: [setting] };
}
