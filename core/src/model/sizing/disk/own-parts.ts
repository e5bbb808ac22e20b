/** Computes what an instance stores on its disk, other than copies of Regions. */

import { cached } from '../../../base/collections/maps';
import { tr, verbatim } from '../../../base/messages/message';
import { asMap, asScalar, find } from '../../../base/text/tree/walk';
import { parseReadableSize } from '../../../base/units/bytes';
import { exactly } from '../../../base/units/quantity';
import type { Sheet } from '../../../engines/formula/sheet';
import type { Instance } from '../../../input/cluster/cluster';
import { instanceSettings } from '../../../input/config/instance-settings';
import { keptDays } from '../../../input/formats/operator/monitors';
import { retentionSize, retentionTime, retentionTimeField } from '../../../input/formats/tiup/retention';
import type { DiskPartName } from '../../results/budget';
import { sources } from '../assumptions';
import type { Demand } from '../demand';
import { value } from '../given';
import { type DiskPart, type Factor, formulaPart, grownPart } from './part';

const cacheKey = 'storage.remote.cache.capacity';
const sizeKey = 'storage_retention_size';
const daySeconds = 86_400;

/**
 * Returns a function that lists the parts in `month` that do not depend on PD's placement. Not for TiKV, or TiFlash
 * without S3.
 */
export function ownPartsReader(demand: Demand, month: number): (instance: Instance) => readonly DiskPart[] {
  const { sheet, subject } = demand;
  const tiflashSettings = instanceSettings(subject.cluster, 'tiflash');
  const known = new Map<string, DiskPart[]>();
  const once = (key: string, make: () => DiskPart[]) => cached(known, key, make);
  return (instance) => {
    const { role, tiflashMode, resources } = instance;
    if (tiflashMode === 'compute') {
      const bytes = tiflashSettings(instance).amount(cacheKey) ?? 0;
      return once(`cache ${bytes}`, () => [settingPart('cache', sheet, cacheKey, bytes)]);
    }
    if (tiflashMode === 'write')
      return once('write', () => [
        ...grownPart('data', demand, month, 'write_node_pending', 'queries'),
        ...formulaPart('raft-log', sheet, 'raft_engine_purge_threshold'),
        ...formulaPart('temporary', sheet, 'write_node_temporary'),
      ]);
    switch (role) {
      case 'tidb':
        return once(role, () =>
          formulaPart('temporary', sheet, subject.workload.knowsData ? 'tidb_temporary' : 'tidb_logs'),
        );
      case 'pd':
        // A disk that is still to be chosen should have the advised size. An existing disk only needs to hold the
        // files.
        return once(`pd ${resources.diskBytes === undefined}`, () => [
          ...formulaPart('data', sheet, 'pd_files'),
          ...(resources.diskBytes === undefined ? formulaPart('reserve', sheet, 'pd_reserve') : []),
        ]);
      case 'ticdc':
        return once(role, () =>
          grownPart('temporary', demand, month, 'changefeed_backlog', 'queries').filter(
            ({ bytes }) => bytes.mid > 0,
          ),
        );
      default:
        return instance.host === undefined ? monitorParts(sheet, instance) : metricsParts(sheet, instance);
    }
  };
}

/**
 * Returns the parts of Prometheus under TiUP. With a retention size, TiUP sets no retention time, and the data grows
 * to that size.
 */
function metricsParts(sheet: Sheet, { node }: Instance): DiskPart[] {
  const written = (key: string) => asScalar(find(asMap(node), key)?.value)?.text;
  const size = parseReadableSize(retentionSize(written(sizeKey) ?? ''));
  const time = written(retentionTimeField(written));
  const seconds = Number.parseInt(retentionTime(time ?? ''), 10) * daySeconds;
  const retention = value(seconds, time === undefined ? tiupDefault : sources.topology);
  const samples = size
    ? [settingPart('metrics', sheet, sizeKey, size)]
    : formulaPart('metrics', sheet.with([['metrics_retention', retention]]), 'prometheus_samples');
  return [...samples, ...formulaPart('temporary', sheet, 'profiling_data')];
}

/** Returns the parts of a TidbMonitor, which has no NgMonitoring and so no profiling data. */
function monitorParts(sheet: Sheet, { node }: Instance): DiskPart[] {
  const retention = value(keptDays(asMap(node)) * daySeconds, sources.topology);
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
