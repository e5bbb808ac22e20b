/**
 * Lists the decisions that differ between versions of PD, with one flag for each. The flags come from comparing
 * tikv/pd v8.5.7 with its master of August 2026 (after v9.0.0-beta.2), and from the version gates in
 * pkg/versioninfo/feature.go. Apart from those gates, versions before 8.5 are assumed to decide as 8.5.7 does.
 */
import { atLeast } from '../../base/facts/versions';

export interface Profile {
  readonly version: string;
  /** True if membership changes use joint consensus. */
  readonly jointConsensus: boolean;
  /** True if peers can switch between witness and non-witness. */
  readonly switchWitness: boolean;
  /** True if the lower leader score breaks a tie between leader candidates. Otherwise the lowest store id does. */
  readonly leaderScoreBreaksTies: boolean;
  /** True if the rule checker adds a missing TiFlash learner before it replaces a peer on a draining store. */
  readonly addsTiflashLearnerFirst: boolean;
  /** True if balance-leader also filters the source store when it moves a leader into the emptiest store. */
  readonly balanceLeaderChecksSourceOfInward: boolean;
  /** The largest batch that balance-leader accepts. */
  readonly balanceLeaderBatchMax: number;
  /** True if incoming and outgoing leader transfers are paused separately. Otherwise one flag pauses both. */
  readonly pausesLeaderByDirection: boolean;
  /** True if `tiflash_compute` is a separate engine. */
  readonly tiflashComputeEngine: boolean;
  /** True if DR auto-sync counts voters by placement rules. Otherwise it uses `primary-replicas` and `dr-replicas`. */
  readonly drCountsByRules: boolean;
  /** True if TiKV reports queries for finding hot Regions. Otherwise it reports only bytes and keys. */
  readonly reportsQueries: boolean;
}

/** The version that is modelled if none is given. */
export const newestVersion = 'v9.0.0';

/** Returns the profile of a version. Text that is not a version, such as `latest` or `nightly`, means the newest. */
export function profileOf(version: string): Profile {
  const since = (wanted: string) => atLeast(version, wanted);
  const master = since('v9.0.0');
  return {
    version,
    jointConsensus: since('v5.0.0'),
    switchWitness: since('v6.6.0'),
    leaderScoreBreaksTies: master,
    addsTiflashLearnerFirst: master,
    balanceLeaderChecksSourceOfInward: master,
    balanceLeaderBatchMax: master ? 100 : 10,
    pausesLeaderByDirection: master,
    tiflashComputeEngine: master,
    drCountsByRules: since('v7.5.0') || (since('v6.5.6') && !since('v6.6.0')),
    reportsQueries: since('v5.2.0'),
  };
}

export const newestProfile: Profile = profileOf(newestVersion);
