/**
 * Detects a change that shortens Prometheus's retention. Prometheus deletes the metrics beyond the new limit, and no
 * rollback restores them.
 */

import { message, tr } from '../../../base/messages/message';
import { asMap } from '../../../base/text/tree/walk';
import { parseReadableSize } from '../../../base/units/bytes';
import type { Cluster } from '../../../input/cluster/cluster';
import { findPath } from '../../../input/formats/keys';
import { daysOf, prometheusRetentionDays } from '../../../input/formats/operator/monitors';
import { retentionSize, retentionTime, retentionTimeField } from '../../../input/formats/tiup/retention';
import type { Difference } from '../../../model/difference/difference';
import { counterpart, type Manifest, manifestsOf } from '../../../model/difference/manifests';
import { deployedAs } from '../../../model/difference/tiup-fields';
import type { Action } from '../../actions/action';
import type { Edits } from '../deployer';

const metricsLost = tr('Prometheus deletes the metrics beyond the new retention for good.');

/** The deletion of old metrics. It has no command, because Prometheus deletes them by itself after its restart. */
const metricsExpiry: Action = {
  commands: () => [],
  apply: (state) => ({ state }),
  undo: () => ({ destroys: message(metricsLost), dataOf: 'Prometheus' }),
};

/** The retention limits of Prometheus. A limit that is not set is infinite. */
interface Retention {
  readonly days: number;
  readonly bytes: number;
}

const noLimit = Number.POSITIVE_INFINITY;

/** Returns the deletion of old metrics if one of the edits tightens a retention limit. */
export function expiredMetrics(
  { before, after }: Difference,
  { fields = [], manifests = [] }: Edits,
): Action[] {
  // `fields` are the edits of a TiUP topology, in which `owner` is an instance's id. `manifests` are the edits on
  // Kubernetes.
  const oldAndNewLimits = [
    ...fields
      .filter(({ name }) => name.startsWith('storage_retention'))
      .map(({ owner }) => [tiupRetention(before, owner), tiupRetention(after, owner)] as const),
    ...manifests
      .filter(({ manifest, path }) => manifest.kind === 'tidbmonitor' && path[0] === 'prometheus')
      .map(
        ({ manifest }) =>
          [monitorRetention(counterpart(manifest, manifestsOf(before))), monitorRetention(manifest)] as const,
      ),
  ];
  return oldAndNewLimits.some(([old, wanted]) => wanted.days < old.days || wanted.bytes < old.bytes)
    ? [metricsExpiry]
    : [];
}

/** Returns a TiUP Prometheus's retention. A size limit replaces the time limit. Source: TiUP, run_prometheus.sh.tpl. */
function tiupRetention(cluster: Cluster, id: string): Retention {
  const instance = cluster.instances.find((one) => one.id === id);
  const fieldText = (name: string) => String((instance && deployedAs(cluster, instance))?.values[name] ?? '');
  const bytes = parseReadableSize(retentionSize(fieldText('storage_retention_size')));
  const time = retentionTime(fieldText(retentionTimeField(fieldText)));
  return bytes ? { days: noLimit, bytes } : { days: daysOf(time), bytes: noLimit };
}

/** Returns the retention of a TidbMonitor, which is Prometheus on Kubernetes. */
function monitorRetention(monitor: Manifest | undefined): Retention {
  return {
    days: prometheusRetentionDays(asMap(findPath(monitor?.root, 'spec.prometheus')?.value)),
    bytes: noLimit,
  };
}
