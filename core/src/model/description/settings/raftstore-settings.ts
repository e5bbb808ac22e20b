import { groupBy } from '../../../base/collections/maps';
import type { MapNode } from '../../../base/text/tree/node';
import { asMap } from '../../../base/text/tree/walk';
import {
  areValidSettings,
  type RaftstoreSettings,
  raftstoreDefaults,
} from '../../../engines/raft/tikv/settings';
import type { Cluster } from '../../../input/cluster/cluster';
import { isWithin } from '../../../input/config/bounds';
import { sharedConfig } from '../../../input/config/component-maps';
import { type ConfigMap, configContextOf } from '../../../input/config/maps';
import { statedSplitBytes } from '../../../input/config/region-size';
import { amountOf, faultOf, resolved } from '../../../input/config/value';
import { type ConfigEntry, configEntries } from '../../../input/formats/keys';
import { configKey } from '../../../input/schemas/config/catalogue';
import { usualStoreSettings } from '../../sizing/usual-settings';

type Stated = Partial<RaftstoreSettings>;
type Field = keyof RaftstoreSettings;
type Read = (entry: ConfigEntry, config: ConfigMap) => number | boolean | undefined;

/** Reads a non-negative value in the key's unit from the catalogue: milliseconds, bytes or a count. */
const amount: Read = (entry, config) => {
  const key = configKey('tikv', entry.key);
  const read = key === undefined ? undefined : amountOf(entry, key, config);
  return key !== undefined && read !== undefined && read >= 0 && isWithin(read, key, config)
    ? read
    : undefined;
};

const flag: Read = (entry, config) => {
  const key = configKey('tikv', entry.key);
  if (key === undefined || entry.value?.kind !== 'scalar' || faultOf(entry, key, config) !== undefined)
    return undefined;
  const found = resolved(entry.value, config);
  return found.type === 'boolean' ? found.value : undefined;
};

/** For each field, TiKV's key below `raftstore` and its reader. */
const rows = {
  baseTickMs: ['raft-base-tick-interval', amount],
  heartbeatTicks: ['raft-heartbeat-ticks', amount],
  electionTicks: ['raft-election-timeout-ticks', amount],
  minElectionTicks: ['raft-min-election-timeout-ticks', amount],
  maxElectionTicks: ['raft-max-election-timeout-ticks', amount],
  maxLeaderLeaseMs: ['raft-store-max-leader-lease', amount],
  hibernateRegions: ['hibernate-regions', flag],
  leaderTransferMaxLogLag: ['leader-transfer-max-log-lag', amount],
  maxApplyUnpersisted: ['max-apply-unpersisted-log-limit', amount],
  logGcThreshold: ['raft-log-gc-threshold', amount],
  logGcCountLimit: ['raft-log-gc-count-limit', amount],
  logGcBytesLimit: ['raft-log-gc-size-limit', amount],
  regionHeartbeatMs: ['pd-heartbeat-tick-interval', amount],
  storeHeartbeatMs: ['pd-store-heartbeat-tick-interval', amount],
  staleCheckMs: ['peer-stale-state-check-interval', amount],
  abnormalLeaderMissingMs: ['abnormal-leader-missing-duration', amount],
  maxLeaderMissingMs: ['max-leader-missing-duration', amount],
  maxPeerDownMs: ['max-peer-down-duration', amount],
} as const satisfies { readonly [F in Field]: readonly [string, Read] };

const byKey: ReadonlyMap<string, { readonly field: string; readonly read: Read }> = new Map(
  Object.entries(rows).map(([field, [key, read]]) => [`raftstore.${key}`, { field, read }]),
);

/** Returns the settings in one map. A value that TiKV would refuse counts as unset. */
function statedIn(config: ConfigMap): Stated {
  const stated = configEntries(config.map).flatMap((entry) => {
    const row = byKey.get(entry.key);
    const value = row?.read(entry, config);
    return row === undefined || value === undefined ? [] : [[row.field, value] as const];
  });
  // The cast is safe, because every row has the reader for its field's type.
  return Object.fromEntries(stated) as Stated;
}

/**
 * Returns the Raft settings of a cluster's TiKV stores. A store's own settings override the shared ones, which
 * override the version's defaults. If stores differ, the most common settings apply to all. TiKV does not start with
 * contradictory settings, so the defaults apply in that case.
 */
export function raftstoreOf(cluster: Cluster): RaftstoreSettings {
  const judge = configContextOf(cluster, 'tikv');
  const saidBy = (map: MapNode | undefined): Stated =>
    map === undefined ? {} : statedIn({ component: 'tikv', map, ...judge });
  const defaults = raftstoreDefaults(judge.version, {
    splitBytes: statedSplitBytes(cluster),
    isPartitioned: /^(?:partitioned-raft-kv|raft-kv2)$/.test(
      usualStoreSettings(cluster).stated('storage.engine') ?? '',
    ),
  });
  const stores = cluster.instances.filter(({ role }) => role === 'tikv');
  const own = mostCommon(stores.map(({ config }) => saidBy(asMap(config))));
  const settings = { ...defaults, ...saidBy(sharedConfig(cluster, 'tikv')), ...own };
  return areValidSettings(settings) ? settings : raftstoreDefaults(judge.version);
}

/** Returns the settings that most stores state. On a tie, the first wins. */
function mostCommon(all: readonly Stated[]): Stated {
  const groups = [...groupBy(all, (stated) => JSON.stringify(stated)).values()];
  return groups.sort((a, b) => b.length - a.length)[0]?.[0] ?? {};
}
