import { defaultRegionBytes } from '../../../base/facts/region-size';
import { atLeast } from '../../../base/facts/versions';
import { type Settings, tikvSettings } from '../settings';

/** How TiKV drives its Raft groups: `raftstore.*`. Times in milliseconds, sizes in bytes, ticks of `baseTickMs`. */
export interface RaftstoreSettings {
  readonly baseTickMs: number;
  readonly heartbeatTicks: number;
  readonly electionTicks: number;
  /** 0 = `electionTicks`. */
  readonly minElectionTicks: number;
  /** 0 = twice `electionTicks`. Drawn below it. */
  readonly maxElectionTicks: number;
  readonly maxLeaderLeaseMs: number;
  readonly hibernateRegions: boolean;
  readonly leaderTransferMaxLogLag: number;
  readonly maxApplyUnpersisted: number;
  readonly logGcThreshold: number;
  readonly logGcCountLimit: number;
  readonly logGcBytesLimit: number;
  readonly regionHeartbeatMs: number;
  readonly storeHeartbeatMs: number;
  readonly staleCheckMs: number;
  readonly abnormalLeaderMissingMs: number;
  readonly maxLeaderMissingMs: number;
  readonly maxPeerDownMs: number;
}

const second = 1000;
const minute = 60 * second;
const mib = 1024 ** 2;

/** Settings outside `raftstore` from which TiKV derives defaults. */
export interface RaftstoreContext {
  /** `coprocessor.region-split-size`, where it is set. */
  readonly splitBytes?: number | undefined;
  /** `storage.engine` is `partitioned-raft-kv`. */
  readonly isPartitioned?: boolean;
}

/**
 * Three quarters of the split size, in entries of 1 KiB. Before v6.1.0 that of the default size counts, whatever is set.
 * Source: tikv/tikv components/raftstore/src/store/config.rs, optimize_for and validate.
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
 * The defaults of a version; text that is no version stands for the newest. Source: tikv/tikv
 * components/raftstore/src/store/config.rs and src/config/mod.rs: Regions hibernate since v5.0.2, and
 * entries are applied before they are durable since v8.2.0.
 */
export function raftstoreDefaults(version: string, context: RaftstoreContext = {}): RaftstoreSettings {
  const since = (wanted: string) => atLeast(version, wanted);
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
  };
}

/**
 * Returns whether TiKV starts with these settings. Source: the same config.rs, Config::validate, of master in August
 * 2026; not known: since when it refuses a `leader-transfer-max-log-lag` below 10.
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
    settings.leaderTransferMaxLogLag >= 10
  );
}

/** From how many ticks, to below how many, a follower's patience is drawn. */
export function electionRange({
  electionTicks,
  minElectionTicks,
  maxElectionTicks,
}: RaftstoreSettings): readonly [number, number] {
  return [minElectionTicks || electionTicks, maxElectionTicks || electionTicks * 2];
}

/**
 * The silence after which a leader reports a member as down: as set, but where Regions hibernate two checks for stale
 * peers at least, since a sleeping member answers no sooner. Source: Config::validate, which raises the setting.
 */
export function peerDownMs({ hibernateRegions, maxPeerDownMs, staleCheckMs }: RaftstoreSettings): number {
  return hibernateRegions ? Math.max(maxPeerDownMs, 2 * staleCheckMs) : maxPeerDownMs;
}

/**
 * The settings of the Raft core below. `random` draws a whole number below its bound. Not modelled: TiKV lets a leader
 * apply ahead of its disk only from when it has applied what its log held as its term began, and broadcasts commits
 * until then. Source: components/raftstore/src/store/peer.rs, maybe_update_apply_unpersisted_log_state, on_role_changed.
 */
export function coreSettings(raftstore: RaftstoreSettings, random: (bound: number) => number): Settings {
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
