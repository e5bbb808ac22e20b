import { electionRange, type RaftstoreSettings } from './settings';

/** The stages of `unsafe remove-failed-stores`. PD performs one step in each round of store heartbeats. */
export type RecoveryStage =
  | 'collect reports'
  | 'tombstone TiFlash learners'
  | 'force leaders for merges'
  | 'force leaders'
  | 'demote failed voters'
  | 'create empty Regions'
  | 'exit force leaders'
  | 'finished'
  | 'failed';

/** The damage that the surviving stores report, as numbers of Regions or ranges. */
export interface RecoveryNeeds {
  /** Regions whose only surviving copies are on TiFlash. */
  readonly learnersOnly: number;
  /** Regions without a quorum that were being merged. */
  readonly merging: number;
  readonly withoutQuorum: number;
  /** Key ranges without any surviving copy. */
  readonly emptyRanges: number;
}

/** Before this version the command was experimental, and the schedulers had to be stopped by hand. */
export const onlineRecoverySince = 'v6.1.0';

/** PD refuses to remove a store that has sent a heartbeat within this time. */
export const failedStoreSilenceMs = 20_000;

/** The whole recovery fails after this time. */
export const recoveryTimeoutMs = 300_000;

/**
 * Returns the needed stages in order. If any leader was forced, the stage that exits force leaders is always
 * included. Not modelled: PD repeats the first stages once no voter is left to demote, and a failing recovery exits
 * force leaders before it reports failure. Source: tikv/pd pkg/unsaferecovery/unsafe_recovery_controller.go,
 * generatePlan and handleErr.
 */
export function recoveryStages(needs: RecoveryNeeds): readonly RecoveryStage[] {
  const forced = needs.merging > 0 || needs.withoutQuorum > 0;
  const rows: readonly (readonly [RecoveryStage, boolean])[] = [
    ['collect reports', true],
    ['tombstone TiFlash learners', needs.learnersOnly > 0],
    ['force leaders for merges', needs.merging > 0],
    ['force leaders', needs.withoutQuorum > 0],
    ['demote failed voters', forced],
    ['create empty Regions', needs.emptyRanges > 0],
    ['exit force leaders', forced],
    ['finished', true],
  ];
  return rows.filter(([, needed]) => needed).map(([stage]) => stage);
}

/** A surviving copy of a Region. */
export interface Survivor {
  readonly store: number;
  readonly isTiFlash: boolean;
  /** True for a learner, or a voter that is being demoted. */
  readonly isLearner: boolean;
}

/**
 * Returns the copy that PD makes the leader, or undefined if none is left. PD takes the newest log first, but a simulation
 * keeps no logs. Among equal logs TiKV comes before TiFlash, and voters before learners. A tie is left to PD's hash map;
 * here the lower store wins. Source: the same file, selectLeader and isRaftStale.
 */
export function chooseForcedLeader(survivors: readonly Survivor[]): Survivor | undefined {
  return survivors.toSorted(
    (one, other) =>
      Number(one.isTiFlash) - Number(other.isTiFlash) ||
      Number(one.isLearner) - Number(other.isLearner) ||
      one.store - other.store,
  )[0];
}

/**
 * Returns the ms until a surviving copy leads by force. A voter that hibernates first waits out its election timeout for
 * the old leader. Then the copy gathers votes for one election timeout less one tick. Source: tikv/tikv
 * components/raftstore/src/store/fsm/peer.rs, on_enter_pre_force_leader and check_force_leader.
 */
export function forceLeaderMs(settings: RaftstoreSettings, isLearner: boolean): number {
  const [, maxTicks] = electionRange(settings);
  const waitTicks = settings.hibernateRegions && !isLearner ? maxTicks - 1 : 0;
  return (waitTicks + settings.electionTicks - 1) * settings.baseTickMs;
}
