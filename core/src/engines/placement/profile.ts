/**
 * Defines a `PdProfile` of PD, with one field for each behaviour that differs between PD's versions. The fields have two
 * sources in tikv/pd: a comparison of v8.5.7 with master of August 2026 (after v9.0.0-beta.2), and the version-gated
 * features in pkg/versioninfo/feature.go. Apart from the fields that say otherwise, versions before 8.5 are
 * assumed to behave like 8.5.7.
 */
import { atLeast } from '../../base/facts/versions';
import type { PdRule } from './model/rule';

export interface PdProfile {
  readonly version: string;
  /** True if membership changes use joint consensus. */
  readonly jointConsensus: boolean;
  /** True if peers can switch between witness and non-witness. */
  readonly switchWitness: boolean;
  /**
   * True if, among otherwise equal candidates for a Region's leader, the store with the lower leader load wins.
   * Otherwise the lowest store id wins.
   */
  readonly leaderScoreBreaksTies: boolean;
  /** True if the rule checker adds a missing TiFlash learner before it replaces a peer on a draining store. */
  readonly addsTiflashLearnerFirst: boolean;
  /**
   * True if the balance-leader scheduler checks the source store's state even when it starts from the emptiest store
   * and looks for a leader to pull in.
   */
  readonly balanceLeaderChecksSourceOnTransferIn: boolean;
  /** The largest value that the balance-leader scheduler accepts for `batch`, its number of operators in one round. */
  readonly balanceLeaderBatchMax: number;
  /** True if incoming and outgoing leader transfers are paused separately. Otherwise one flag pauses both. */
  readonly pausesLeaderByDirection: boolean;
  /** True if `tiflash_compute` is a separate engine. */
  readonly tiflashComputeEngine: boolean;
  /**
   * True if PD counts TiFlash among the stores that must remain after a removal, and checks the removal of a TiFlash too.
   * That began with v6.1.0, and ended with tikv/pd#10349.
   */
  readonly removalCountsTiflash: boolean;
  /** True if DR auto-sync counts voters by placement rules. Otherwise it uses `primary-replicas` and `dr-replicas`. */
  readonly drCountsByRules: boolean;
  /** True if TiKV reports query counts, which PD uses to find hot Regions. Otherwise it reports only bytes and keys. */
  readonly reportsQueries: boolean;
  /**
   * The peers from which the rule checker moves a rule's peer away: only those of that rule, all on the stores that fit
   * that rule, or all on the stores that fit any rule of the same role. The second began with tikv/pd#6633, and the third
   * with tikv/pd#10192. Source: `fixBetterLocation` in checker/rule_checker.go, at each release since v5.0.0.
   */
  readonly keepsApart: 'own-peers' | 'own-stores' | 'same-role';
}

/** The version that is modelled if none is given. */
export const newestVersion = 'v9.0.0';

/** Returns the profile of a version. Text that is not a version, such as `latest` or `nightly`, means the newest. */
export function profileOf(version: string): PdProfile {
  const isAtLeast = (minVersion: string) => atLeast(version, minVersion);
  const behavesLikeMaster = isAtLeast('v9.0.0');
  const seesOtherRules =
    isAtLeast('v7.3.0') ||
    (isAtLeast('v7.1.1') && !isAtLeast('v7.2.0')) ||
    (isAtLeast('v6.5.7') && !isAtLeast('v6.6.0'));
  return {
    version,
    jointConsensus: isAtLeast('v5.0.0'),
    switchWitness: isAtLeast('v6.6.0'),
    leaderScoreBreaksTies: behavesLikeMaster,
    addsTiflashLearnerFirst: behavesLikeMaster,
    balanceLeaderChecksSourceOnTransferIn: behavesLikeMaster,
    balanceLeaderBatchMax: behavesLikeMaster ? 100 : 10,
    pausesLeaderByDirection: behavesLikeMaster,
    tiflashComputeEngine: behavesLikeMaster,
    removalCountsTiflash: isAtLeast('v6.1.0') && !behavesLikeMaster,
    drCountsByRules: isAtLeast('v7.5.0') || (isAtLeast('v6.5.6') && !isAtLeast('v6.6.0')),
    reportsQueries: isAtLeast('v5.2.0'),
    keepsApart: isAtLeast('v8.5.7') ? 'same-role' : seesOtherRules ? 'own-stores' : 'own-peers',
  };
}

/** Returns the rules on whose stores a peer of `rule` is compared with other peers, when PD looks for a better location. */
export function comparedRules({ keepsApart }: PdProfile, rule: PdRule, rules: readonly PdRule[]): PdRule[] {
  return keepsApart === 'same-role' ? rules.filter(({ role }) => role === rule.role) : [rule];
}

export const newestProfile: PdProfile = profileOf(newestVersion);
