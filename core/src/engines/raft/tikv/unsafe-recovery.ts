import { electionRange, type RaftstoreSettings } from './settings';

/** What PD has the stores do after `unsafe remove-failed-stores`, one step a round of their heartbeats. */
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

/** What the reports of the living stores show. */
export interface RecoveryNeeds {
  /** Regions whose only living copies are TiFlash's. */
  readonly learnersOnly: number;
  /** Regions without a quorum that were being merged. */
  readonly merging: number;
  readonly withoutQuorum: number;
  /** Key ranges of which no copy lives. */
  readonly emptyRanges: number;
}

/** Before it, the command was an experiment, and the schedulers had to be stopped by hand. */
export const onlineRecoverySince = 'v6.1.0';

/** A store is not removed while PD has heard of it within this time. */
export const failedStoreSilenceMs = 20_000;

/** The whole recovery fails after this time. */
export const recoveryTimeoutMs = 300_000;

/**
 * The stages in their order; those with nothing to do are passed over, but whoever was forced is always let go again.
 * Not modelled: once no voter is left to be demoted PD looks at the first stages again; what fails lets go of the
 * forced before it has failed. Source: tikv/pd pkg/unsaferecovery/unsafe_recovery_controller.go, generatePlan and handleErr.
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
  /** A learner, or a voter that is being demoted. */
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
