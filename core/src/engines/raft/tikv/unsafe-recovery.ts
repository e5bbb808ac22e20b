/**
 * Models PD's `unsafe remove-failed-stores`, which repairs Regions that have lost their quorum for good. It forces a
 * surviving copy to lead without a quorum, demotes the failed voters, and creates empty Regions where no copy is
 * left.
 */

import { electionRange, type RaftstoreSettings } from './settings';

/** The stages of the recovery. PD performs one in each round of store heartbeats. To "tombstone" a peer is to delete it. */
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
  readonly onlyOnTiFlash: number;
  /** Regions without a quorum that were being merged. */
  readonly merging: number;
  readonly withoutQuorum: number;
  /** Key ranges without any surviving copy. */
  readonly emptyRanges: number;
}

/** Before this version the command was experimental, and PD's schedulers had to be stopped by hand. */
export const onlineRecoverySince = 'v6.1.0';

/** PD refuses to remove a store that has sent a heartbeat within this time. */
export const failedStoreSilenceMs = 20_000;

/** The whole recovery fails after this time. */
export const recoveryTimeoutMs = 300_000;

/**
 * Returns the needed stages in order. The stage `exit force leaders` returns the forced leaders to normal Raft. Source:
 * tikv/pd pkg/unsaferecovery/unsafe_recovery_controller.go, generatePlan and handleErr. Two things are not modelled:
 * - PD repeats the first stages once no voter is left to demote.
 * - A failing recovery runs `exit force leaders` before it reports failure.
 */
export function recoveryStages(needs: RecoveryNeeds): readonly RecoveryStage[] {
  const forcesLeaders = needs.merging > 0 || needs.withoutQuorum > 0;
  const stagesWithNeed: readonly (readonly [RecoveryStage, boolean])[] = [
    ['collect reports', true],
    ['tombstone TiFlash learners', needs.onlyOnTiFlash > 0],
    ['force leaders for merges', needs.merging > 0],
    ['force leaders', needs.withoutQuorum > 0],
    ['demote failed voters', forcesLeaders],
    ['create empty Regions', needs.emptyRanges > 0],
    ['exit force leaders', forcesLeaders],
    ['finished', true],
  ];
  return stagesWithNeed.filter(([, needed]) => needed).map(([stage]) => stage);
}

/** A surviving copy of a Region. */
export interface Survivor {
  readonly store: number;
  readonly isTiFlash: boolean;
  /** True for a learner, or a voter that is being demoted. */
  readonly isLearner: boolean;
}

/**
 * Returns the copy that PD makes the leader, or undefined if none is left. PD prefers the newest log, but a
 * simulation keeps no logs, so all count as equal. Then TiKV comes before TiFlash, and voters before learners. PD
 * breaks a tie arbitrarily; here the lower store id wins. Source: unsafe_recovery_controller.go, selectLeader and
 * isRaftStale.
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
 * Returns the time in ms until a surviving copy is forced to lead. If Regions hibernate, a voter first waits out its
 * election timeout, in case the old leader is alive. Gathering the votes then takes one election timeout minus one
 * tick. Source: tikv/tikv components/raftstore/src/store/fsm/peer.rs, on_enter_pre_force_leader and check_force_leader.
 */
export function forceLeaderMs(settings: RaftstoreSettings, isLearner: boolean): number {
  const [, maxTicks] = electionRange(settings);
  const waitTicks = settings.hibernateRegions && !isLearner ? maxTicks - 1 : 0;
  return (waitTicks + settings.electionTicks - 1) * settings.baseTickMs;
}
