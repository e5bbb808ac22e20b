import { defaultRegionBytes } from '../../../base/facts/region-size';
import { atLeast } from '../../../base/facts/versions';
import { mib } from '../../../base/units/factors';
import { type RaftSettings, tikvSettings } from '../settings';

/** TiKV's settings for Raft groups, most of them below `raftstore`. Times are in ms, sizes in bytes, and a tick lasts `baseTickMs`. */
export interface RaftstoreSettings {
  readonly baseTickMs: number;
  readonly heartbeatTicks: number;
  readonly electionTicks: number;
  /** The lower bound of the random election timeout. 0 means `electionTicks`. */
  readonly minElectionTicks: number;
  /** The exclusive upper bound of the election timeout. 0 means twice `electionTicks`. */
  readonly maxElectionTicks: number;
  readonly maxLeaderLeaseMs: number;
  readonly hibernateRegions: boolean;
  /** How many entries a follower may lack and still be handed the leadership. */
  readonly leaderTransferMaxLogLag: number;
  /** How many committed entries a leader may apply before they are on its own disk. */
  readonly maxApplyUnpersisted: number;
  /** The fewest entries for which truncating the Raft log (log GC) is worthwhile. */
  readonly logGcThreshold: number;
  readonly logGcCountLimit: number;
  readonly logGcBytesLimit: number;
  readonly regionHeartbeatMs: number;
  readonly storeHeartbeatMs: number;
  /** The interval at which a peer checks whether its leader is missing. */
  readonly staleCheckMs: number;
  /** After this time without a leader, a peer asks the others whether it has been removed. */
  readonly abnormalLeaderMissingMs: number;
  /** After this time without a leader, a peer also asks PD. */
  readonly maxLeaderMissingMs: number;
  readonly maxPeerDownMs: number;
  /** How long a connection to another store may be silent before it is pinged, and how long the answer may take. */
  readonly keepaliveMs: number;
  readonly keepaliveTimeoutMs: number;
}

const second = 1000;
const minute = 60 * second;

export type Keepalive = Pick<RaftstoreSettings, 'keepaliveMs' | 'keepaliveTimeoutMs'>;

/** TiKV and TiDB's client have the same defaults. Source: tikv/tikv src/server/config.rs; tikv/client-go config/client.go. */
export const defaultKeepalive: Keepalive = { keepaliveMs: 10 * second, keepaliveTimeoutMs: 3 * second };

/** Settings outside `raftstore` from which TiKV derives defaults. */
export interface RaftstoreContext {
  /** `coprocessor.region-split-size`, if it is set. */
  readonly splitBytes?: number | undefined;
  /** True if `storage.engine` is `partitioned-raft-kv`. */
  readonly isPartitioned?: boolean;
}

/**
 * Returns the default limits at which a Raft log is truncated. The byte limit is 3/4 of the Region split size. The
 * count limit is the byte limit divided by 1 KiB. Before v6.1.0, TiKV uses the default split size here, even if another
 * is configured. Source: tikv/tikv components/raftstore/src/store/config.rs, optimize_for and validate.
 */
function logLimits(
  version: string,
  { splitBytes, isPartitioned }: RaftstoreContext,
): Pick<RaftstoreSettings, 'logGcBytesLimit' | 'logGcCountLimit'> {
  if (isPartitioned === true && atLeast(version, 'v7.3.0'))
    return { logGcCountLimit: 10_000, logGcBytesLimit: 200 * mib };
  const regionBytes = (atLeast(version, 'v6.1.0') ? splitBytes : undefined) ?? defaultRegionBytes(version);
  const logGcBytesLimit = Math.floor(0.75 * regionBytes);
  return { logGcCountLimit: Math.floor(logGcBytesLimit / 1024), logGcBytesLimit };
}

/**
 * Returns the defaults of a version. Text that is not a version means the newest. Regions hibernate since v5.0.2, and
 * entries are applied before they are durable since v8.2.0. Source: tikv/tikv
 * components/raftstore/src/store/config.rs and src/config/mod.rs.
 */
export function raftstoreDefaults(version: string, context: RaftstoreContext = {}): RaftstoreSettings {
  const since = (minVersion: string) => atLeast(version, minVersion);
  return {
    baseTickMs: second,
    heartbeatTicks: 2,
    electionTicks: 10,
    minElectionTicks: 0,
    maxElectionTicks: 0,
    maxLeaderLeaseMs: 9 * second,
    hibernateRegions: since('v5.0.2'),
    leaderTransferMaxLogLag: 128,
    maxApplyUnpersisted: since('v8.2.0') ? 1024 : 0,
    logGcThreshold: 50,
    ...logLimits(version, context),
    regionHeartbeatMs: minute,
    storeHeartbeatMs: 10 * second,
    staleCheckMs: 5 * minute,
    abnormalLeaderMissingMs: 10 * minute,
    maxLeaderMissingMs: 120 * minute,
    maxPeerDownMs: 10 * minute,
    ...defaultKeepalive,
  };
}

/**
 * Returns true if TiKV accepts these settings at start-up. Source: tikv/tikv components/raftstore/src/store/config.rs,
 * Config::validate, of master in August 2026.
 */
export function areValidSettings(settings: RaftstoreSettings): boolean {
  const { baseTickMs, heartbeatTicks, electionTicks, staleCheckMs, abnormalLeaderMissingMs } = settings;
  const [minTicks, maxTicks] = electionRange(settings);
  const electionMs = electionTicks * baseTickMs;
  return (
    heartbeatTicks > 0 &&
    electionTicks > heartbeatTicks &&
    minTicks >= electionTicks &&
    maxTicks > minTicks &&
    settings.logGcThreshold >= 1 &&
    settings.logGcBytesLimit > 0 &&
    settings.logGcCountLimit > 0 &&
    settings.maxLeaderLeaseMs <= electionMs - baseTickMs &&
    staleCheckMs >= 2 * electionMs &&
    abnormalLeaderMissingMs >= staleCheckMs &&
    settings.maxLeaderMissingMs >= abnormalLeaderMissingMs &&
    // It is unknown which version of TiKV added this check.
    settings.leaderTransferMaxLogLag >= 10
  );
}

/** Returns the range `[min, max)` of ticks from which a follower draws its election timeout. */
export function electionRange({
  electionTicks,
  minElectionTicks,
  maxElectionTicks,
}: RaftstoreSettings): readonly [number, number] {
  return [minElectionTicks || electionTicks, maxElectionTicks || electionTicks * 2];
}

/**
 * Returns how long a member must be silent before its leader reports it as down. If Regions hibernate, that is at
 * least twice `staleCheckMs`, because a hibernating member responds only at those checks. Source: Config::validate,
 * which raises the setting.
 */
export function peerDownMs({ hibernateRegions, maxPeerDownMs, staleCheckMs }: RaftstoreSettings): number {
  return hibernateRegions ? Math.max(maxPeerDownMs, 2 * staleCheckMs) : maxPeerDownMs;
}

/**
 * Converts raftstore settings to those of the Raft engine. `random` returns an integer below its bound.
 * Not modelled: until a new leader in TiKV has applied the log from before its term, it applies only durable entries
 * and announces every commit at once. Source: components/raftstore/src/store/peer.rs,
 * maybe_update_apply_unpersisted_log_state, on_role_changed.
 */
export function raftEngineSettings(
  raftstore: RaftstoreSettings,
  random: (bound: number) => number,
): RaftSettings {
  const [minElectionTicks, maxElectionTicks] = electionRange(raftstore);
  return {
    ...tikvSettings,
    electionTicks: raftstore.electionTicks,
    heartbeatTicks: raftstore.heartbeatTicks,
    minElectionTicks,
    maxElectionTicks,
    maxApplyUnpersisted: raftstore.maxApplyUnpersisted,
    random,
  };
}
