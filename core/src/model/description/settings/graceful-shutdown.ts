/**
 * Decides whether a TiKV hands over its leaders when it gets SIGTERM. Sources: tikv/tikv v8.5.5,
 * components/server/src/server.rs, graceful_shutdown; tikv/pd v8.5.5, pkg/schedule/schedulers/evict_stopping_store.go.
 */

import { atLeast } from '../../../base/facts/versions';
import { asMap, mapAt, textAt } from '../../../base/text/tree/walk';
import { parseGoDuration } from '../../../base/units/duration';
import type { Cluster, Instance } from '../../../input/cluster/cluster';
import { instanceSettings } from '../../../input/config/instance-settings';
import { configContextOf } from '../../../input/config/maps';
import { durationMs } from '../../../input/config/value';
import { integerAt } from '../../../input/formats/operator/decode';
import type { Description } from '../describe';
import type { Node } from '../node';

const handoverKey = 'server.graceful-shutdown-timeout';

/** The defaults of systemd and Kubernetes, and what TiDB Operator v2 sets (v2.0.1, pkg/controllers/tikv/tasks/pod.go). */
const killSeconds = { systemd: 90, kubernetes: 30, operatorV2: 65_535 };

/**
 * Returns how long at most a node waits after SIGTERM for PD to move its leaders, or undefined if none move. It then stops
 * with the leaders that remain. PD does this for only one store at a time, and begins with none while several are stopping.
 */
export function handoverMsOf({ source, schedulers }: Description, node: Node): number | undefined {
  const { cluster } = source;
  const isSupported =
    node.role === 'tikv' &&
    (['tikv', 'pd'] as const).every((role) => hasHandover(configContextOf(cluster, role).version)) &&
    schedulers.running.some(({ type }) => type === 'evict-stopping-store');
  if (!isSupported) return undefined;
  const instance = cluster.instances.find(({ id }) => id === node.id);
  const timeout = instanceSettings(cluster, 'tikv')(instance).word(handoverKey) ?? '';
  const timeoutMs = durationMs(timeout, { component: 'tikv' }) ?? 0;
  const ms = Math.min(timeoutMs, killedAfterMs(cluster, instance));
  return ms > 0 ? ms : undefined;
}

/** The first betas of v9.0 are older than v8.5.5. */
function hasHandover(version: string): boolean {
  return atLeast(version, 'v8.5.5') && !/^v?9\.0\.0-beta\.[12]\b/.test(version);
}

/** Returns the time from SIGTERM to SIGKILL. */
function killedAfterMs({ kubernetes, kind, root }: Cluster, instance: Instance | undefined): number {
  if (kubernetes === undefined) {
    const stated = [asMap(instance?.node), mapAt(asMap(root), 'global')]
      .map((map) => textAt(mapAt(map, 'resource_control'), 'timeout_stop_sec'))
      .find(Boolean);
    const duration = (stated ?? `${killSeconds.systemd}`).replace(/\d$/, '$&s').replace(/in|ec| /g, '');
    // For systemd, 0 and `infinity` mean no limit.
    return parseGoDuration(duration) || Number.POSITIVE_INFINITY;
  }
  const set = kubernetes.podSets.find(({ instances }) => instances.includes(instance?.id ?? ''));
  // A TidbCluster has this field only in its components.
  const [own, usual] =
    kind === 'operator-v2'
      ? [mapAt(set?.pods, 'overlay', 'pod', 'spec'), killSeconds.operatorV2]
      : [set?.pods, killSeconds.kubernetes];
  return 1000 * (integerAt(own, 'terminationGracePeriodSeconds') ?? usual);
}
