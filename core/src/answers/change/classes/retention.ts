/** Detects a shorter retention. Prometheus deletes the metrics beyond it, and no rollback restores them. */

import { message, tr } from '../../../base/messages/message';
import { asMap } from '../../../base/text/tree/walk';
import { parseReadableSize } from '../../../base/units/bytes';
import type { Cluster } from '../../../input/cluster/cluster';
import { findPath } from '../../../input/formats/keys';
import { daysOf, keptDays } from '../../../input/formats/operator/monitors';
import { retentionSize, retentionTime, retentionTimeField } from '../../../input/formats/tiup/retention';
import type { Action } from '../../actions/action';
import type { Edits } from '../deployer';
import type { Difference } from '../difference/difference';
import { counterpart, type Manifest, manifestsOf } from '../difference/manifests';
import { deployedAs } from '../difference/tiup-fields';

const lost = tr('Prometheus deletes the metrics beyond the new retention for good.');

/** The deletion of old metrics. It has no command, because Prometheus deletes them by itself after its restart. */
const expiry: Action = {
  commands: () => [],
  apply: (state) => ({ state }),
  undo: () => ({ destroys: message(lost), isData: true }),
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
  const pairs = [
    ...fields
      .filter(({ name }) => name.startsWith('storage_retention'))
      .map(({ owner }) => [ofServer(before, owner), ofServer(after, owner)] as const),
    ...manifests
      .filter(({ manifest, path }) => manifest.kind === 'tidbmonitor' && path[0] === 'prometheus')
      .map(
        ({ manifest }) =>
          [ofMonitor(counterpart(manifest, manifestsOf(before))), ofMonitor(manifest)] as const,
      ),
  ];
  return pairs.some(([old, now]) => now.days < old.days || now.bytes < old.bytes) ? [expiry] : [];
}

/** Returns a TiUP Prometheus's retention. A size limit replaces the time limit. Source: TiUP, run_prometheus.sh.tpl. */
function ofServer(cluster: Cluster, id: string): Retention {
  const instance = cluster.instances.find((one) => one.id === id);
  const text = (name: string) => String((instance && deployedAs(cluster, instance))?.values[name] ?? '');
  const bytes = parseReadableSize(retentionSize(text('storage_retention_size')));
  const time = retentionTime(text(retentionTimeField(text)));
  return bytes ? { days: noLimit, bytes } : { days: daysOf(time), bytes: noLimit };
}

function ofMonitor(monitor: Manifest | undefined): Retention {
  return { days: keptDays(asMap(findPath(monitor?.root, 'spec.prometheus')?.value)), bytes: noLimit };
}
