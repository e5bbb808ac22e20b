/**
 * Reads the settings that decide how requests travel through the cluster and when they time out. They determine
 * whether applications notice a failure.
 */

import { once } from '../../../base/collections/remembered';
import { forwardingKeys, hasForwarding } from '../../../base/facts/forwarding';
import { booleanOf } from '../../../base/text/tree/scalar';
import { parseGoDuration } from '../../../base/units/duration';
import { type HangTimers, hangTimers } from '../../../engines/elections/hang';
import type { PdTimers } from '../../../engines/elections/pd-leader';
import { type DrAutoSyncConfig, defaultDrAutoSync } from '../../../engines/placement/dr-auto-sync/status';
import type { Cluster, Instance } from '../../../input/cluster/cluster';
import { componentMaps } from '../../../input/config/component-maps';
import { memberOf } from '../../../input/formats/pd/match';
import type { Plan } from '../../../input/formats/plan/plan';
import { configKey } from '../../../input/schemas/config/catalogue';
import type { RequestMix } from '../../network/reach';
import { pdSetting, settingOf } from './pd-config';

export interface Requests {
  /** The fraction of the queries that write. */
  readonly writeShare: number;
  /** The shares of the requests by kind. Only the point gets that the plan states count as needing no timestamp. */
  readonly mix: RequestMix;
  /** The ids of the TiDB servers with `enable-forwarding`. They reach a leader through a follower if the direct link is cut. */
  readonly forwarding: ReadonlySet<string>;
  /** Returns the ids of the TiKV with `pd.enable-forwarding`. Their reports reach PD's leader through another member. */
  readonly forwardingStores: () => ReadonlySet<string>;
  /** TiKV's `raftstore.inspect-interval`: a write that takes longer counts as slow. */
  readonly inspectMs: number;
  /** The times after which clients and PD react to a store that hangs. */
  readonly hang: HangTimers;
  readonly pdTimers: PdTimers;
  /** The id of the PD member that issues the timestamps. Undefined if no dump or pasted output names it. */
  readonly pdLeader: string | undefined;
  /** The settings of PD's replication mode `dr-auto-sync`. Undefined in the default mode, `majority`. */
  readonly drAutoSync: DrAutoSyncConfig | undefined;
}

/** The fraction of reads if the plan gives none. The sizing formulas assume the same. */
const defaultReadShare = 0.8;

export function requestsOf(cluster: Cluster, plan: Plan | undefined): Requests {
  const { reads, statements } = plan?.workload ?? {};
  const inspectKey = 'raftstore.inspect-interval';
  const interval =
    settingOf(componentMaps(cluster, 'tikv'), inspectKey) ??
    configKey('tikv', inspectKey)?.defaultIn(cluster.version.value);
  const inspectMs = parseGoDuration(String(interval)) ?? 500;
  const writeShare =
    statements === undefined
      ? 1 - (reads?.value.mid ?? defaultReadShare)
      : (statements.write?.value.mid ?? 0);
  const point = Math.min(statements?.pointGet?.value.mid ?? 0, 1 - writeShare);
  const forwardingOf = (role: keyof typeof forwardingKeys) => {
    const forwards = (instance: Instance) =>
      instance.role === role &&
      booleanOf(settingOf(componentMaps(cluster, role, [instance]), forwardingKeys[role])) === true;
    return new Set(
      hasForwarding(cluster.version.value) ? cluster.instances.filter(forwards).map(({ id }) => id) : [],
    );
  };
  const forwardingStores = once(() => forwardingOf('tikv'));
  return {
    writeShare,
    mix: { point, read: 1 - writeShare - point, write: writeShare },
    forwarding: forwardingOf('tidb'),
    forwardingStores,
    inspectMs,
    hang: hangTimers(cluster.version.value, inspectMs),
    pdTimers: pdTimersOf(cluster),
    pdLeader: pdLeaderOf(cluster),
    drAutoSync: drAutoSyncOf(cluster),
  };
}

/** Returns the id of PD's leader. A dump (`running`) takes priority over pasted command output (`shown`). */
function pdLeaderOf(cluster: Cluster): string | undefined {
  const name = cluster.running?.state.leader;
  return cluster.instances.find(
    (instance) =>
      instance.role === 'pd' &&
      (name === undefined
        ? instance.id === cluster.shown?.pdLeader
        : memberOf(cluster, instance)?.name === name),
  )?.id;
}

function drAutoSyncOf(cluster: Cluster): DrAutoSyncConfig | undefined {
  if (!/^dr[-_]auto[-_]sync$/i.test(pdSetting(cluster, 'replication-mode.replication-mode') ?? ''))
    return undefined;
  const settingText = (key: string) => pdSetting(cluster, `replication-mode.dr-auto-sync.${key}`) ?? '';
  return {
    labelKey: settingText('label-key'),
    primary: settingText('primary'),
    dr: settingText('dr'),
    waitStoreTimeoutMs:
      parseGoDuration(settingText('wait-store-timeout')) ?? defaultDrAutoSync.waitStoreTimeoutMs,
    waitRecoverTimeoutMs:
      parseGoDuration(settingText('wait-recover-timeout')) ?? defaultDrAutoSync.waitRecoverTimeoutMs,
    primaryReplicas: Number(settingText('primary-replicas')) || 0,
    drReplicas: Number(settingText('dr-replicas')) || 0,
  };
}

/** Returns PD's election timers. PD uses its default for a time of 0. */
function pdTimersOf(cluster: Cluster): PdTimers {
  const msOf = (key: string, defaultMs: number, unit = '') => {
    const ms = parseGoDuration(`${pdSetting(cluster, key)}${unit}`) ?? 0;
    return ms > 0 ? ms : defaultMs;
  };
  const defaultLeaseSeconds = Number(configKey('pd', 'lease')?.defaultIn(cluster.version.value) ?? 3);
  return {
    tickMs: msOf('tick-interval', 500),
    electionMs: msOf('election-interval', 3000),
    leaseMs: msOf('lease', defaultLeaseSeconds * 1000, 's'),
  };
}
