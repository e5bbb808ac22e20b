/**
 * Decides what a Region needs from PD. A Region is `well` if nothing is missing, `helped` if PD creates an operator for
 * it, and `blocked` if it needs a repair that PD cannot make.
 */

import type { TargetEvaluation } from '../../engines/placement/checker/strategy';
import { takeFirst } from '../../engines/placement/choice';
import {
  explainRegion,
  mustReplacePeer,
  patrolRegion,
  type RuleTargets,
} from '../../engines/placement/explain/explain-region';
import { isTemporary } from '../../engines/placement/filter/store-state';
import { fitRegion } from '../../engines/placement/fit/fit-region';
import { isRegionSatisfied, type RegionFit } from '../../engines/placement/fit/region-fit';
import type { ClusterView } from '../../engines/placement/model/cluster-view';
import type { Region } from '../../engines/placement/model/region';
import type { PdRule } from '../../engines/placement/model/rule';
import { isDisconnected } from '../../engines/placement/store/state';
import type { FailureCode, RefusalCode } from '../../engines/placement/trace';
import { hasMajority } from '../../simulator/pd/outage';
import { ruleName } from './messages/constraints';

/** The reason why PD cannot make the repair that a Region needs. */
export type BlockReason =
  | RefusalCode
  | Exclude<FailureCode, 'no-store-to-add' | 'no-store-to-replace'>
  | 'halted'
  | 'no-pd'
  | 'not-reported'
  | 'replica-limit-zero'
  | 'every-store-has-one'
  | 'fitting-have-one'
  | 'not-down-long-enough'
  | 'unexplained';

export interface BlockedNeed {
  readonly what: 'blocked';
  readonly reason: BlockReason;
  readonly isTemporary: boolean;
  readonly rule: PdRule | undefined;
  /**
   * The stores that would take the peer except for this one reason. The store that is furthest from the other copies
   * comes first.
   */
  readonly stores: readonly TargetEvaluation[];
}

export type RegionNeed = { readonly what: 'well' } | { readonly what: 'helped' } | BlockedNeed;

/** The facts about the cluster that `ClusterView` does not hold. */
export interface Circumstances {
  /** True if `schedule.halt-scheduling` is on, so that PD creates no operator for any Region. */
  readonly isHalted: boolean;
  /** True if PD has lost the majority of its members, so that it creates no operator. */
  readonly isPdLost?: boolean;
  /** True if some Regions have no quorum now, so that PD cannot replace all peers of an unreachable store. */
  readonly lacksQuorums?: boolean;
  /** Returns Regions as PD's rules and balancing would place them, for questions that a partial dump cannot answer. */
  readonly placed?: () => readonly Region[];
  /** The ids of the stores whose failure is only hypothetical. They are not reported as obstacles. */
  readonly hypotheticallyFailedIds: ReadonlySet<number>;
}

/** Runs PD's checkers on a Region and returns its need. */
export function regionNeedOf(
  view: ClusterView,
  region: Region,
  { isHalted, isPdLost }: Circumstances,
): RegionNeed {
  // `waiting` is the checkers' reason for retrying the Region later.
  const { operators, waiting } = patrolRegion(view, region, takeFirst);
  if (operators.length > 0 && isPdLost !== true) return isHalted ? blockedFor('halted') : { what: 'helped' };
  if (region.leader === null)
    return hasLiveMajority(view, region)
      ? { ...blockedFor('not-reported'), isTemporary: true }
      : blockedFor('no-leader');
  if (operators.length > 0) return blockedFor('no-pd');
  const fit = view.config.replication.enablePlacementRules ? fitRegion(view, region) : undefined;
  if (isWell(view, region, fit)) {
    const hasDownPeer = region.peers.some(({ id }) => region.downPeers.some(({ peerId }) => peerId === id));
    return hasDownPeer ? { ...blockedFor('not-down-long-enough'), isTemporary: true } : { what: 'well' };
  }
  if (isPdLost === true) return blockedFor('no-pd');
  return waiting === 'replica-limit' ? blockedFor('replica-limit-zero') : whatBlocks(view, region);
}

/**
 * Returns whether most voters are on stores that answer. Such a Region may well have a leader that PD does not know,
 * because a restarted PD loads the Regions without their leaders, and learns those from heartbeats.
 */
function hasLiveMajority(view: ClusterView, region: Region): boolean {
  return hasMajority(region, (storeId) => {
    const store = view.store(storeId);
    const peer = region.peers.find((one) => one.storeId === storeId);
    const isPeerDown = region.downPeers.some(({ peerId }) => peerId === peer?.id);
    return (
      store !== undefined &&
      store.nodeState !== 'Removed' &&
      !isDisconnected(store, view.nowMs) &&
      !isPeerDown
    );
  });
}

/** Returns a `BlockedNeed` for a reason that concerns no particular store. */
export function blockedFor(reason: BlockReason): BlockedNeed {
  return { what: 'blocked', reason, isTemporary: false, rule: undefined, stores: [] };
}

/** Returns true if the Region satisfies its rules and all its peers are on stores that stay. */
function isWell(view: ClusterView, region: Region, fit: RegionFit | undefined): boolean {
  if (region.peers.some(({ storeId }) => mustReplacePeer(view, region, storeId))) return false;
  if (fit !== undefined) return isRegionSatisfied(fit);
  return region.peers.length === view.config.replication.maxReplicas;
}

/**
 * Returns why PD cannot repair the Region. PD tries the rules in order, and several may fail. The reason comes from the
 * first failed rule that has a peer to replace, or else from the first failed rule.
 */
function whatBlocks(view: ClusterView, region: Region): BlockedNeed {
  const { fit, waiting, trace, targets } = explainRegion(view, region);
  const fitOf = (scope: string | undefined) =>
    fit?.ruleFits.find(({ rule }) => scope === `rule-checker/${ruleName(rule)}`);
  const failures = trace.filter((entry) => entry.what === 'failed');
  const failedEntry =
    failures.find(({ scope }) =>
      fitOf(scope)?.peers.some(({ storeId }) => mustReplacePeer(view, region, storeId)),
    ) ?? failures[0];
  const failedRuleFit = fitOf(failedEntry?.scope);
  const failureCode = failedEntry?.what === 'failed' ? failedEntry.code : undefined;
  if (failureCode !== undefined && !isLackOfStores(failureCode))
    return { ...blockedFor(failureCode), rule: failedRuleFit?.rule };
  const ruleTargets = targets.find(({ rule }) => rule === failedRuleFit?.rule);
  // The cause is unknown if PD searched for no store. With placement rules on, PD searches only if a rule has failed.
  if (ruleTargets === undefined || (fit !== undefined && failureCode === undefined))
    return blockedFor('unexplained');
  return { ...closestRefusal(ruleTargets, waiting === 'temporary'), rule: ruleTargets.rule };
}

function isLackOfStores(code: FailureCode): code is 'no-store-to-add' | 'no-store-to-replace' {
  return code === 'no-store-to-add' || code === 'no-store-to-replace';
}

/**
 * Finds the stores with the fewest refusals, and returns why PD does not put the peer on them. If `prefersTemporary` is
 * true, stores that are refused only temporarily are considered first.
 */
function closestRefusal({ rule, stores }: RuleTargets, prefersTemporary: boolean): BlockedNeed {
  const isRefusedFor = (code: RefusalCode) => (target: TargetEvaluation) =>
    target.refusals.some((one) => one.code === code);
  // Narrow the stores to those that have no peer of the Region yet, and then to those that match the rule's labels.
  const withoutPeer = stores.filter((target) => !isRefusedFor('has-peer')(target));
  const acceptsAnyStore = (rule?.labelConstraints.length ?? 0) === 0;
  if (withoutPeer.length === 0 && acceptsAnyStore) return blockedFor('every-store-has-one');
  const fitting = withoutPeer.filter((target) => !isRefusedFor('label-constraint')(target));
  if (fitting.length === 0) {
    const matchingCount = stores.filter((target) => !isRefusedFor('label-constraint')(target)).length;
    return blockedFor(matchingCount < (rule?.count ?? 0) ? 'label-constraint' : 'fitting-have-one');
  }
  const refusedForNow = fitting.filter(
    ({ refusals }) => refusals.length > 0 && refusals.every(({ code }) => isTemporary(code)),
  );
  // Stores that are gone (down or leaving) count only if there are no others.
  const notGone = fitting.filter(({ refusals }) => !refusals.some(({ code }) => isGone(code)));
  const refused = (notGone.length > 0 ? notGone : fitting).filter(({ refusals }) => refusals.length > 0);
  const candidates = prefersTemporary && refusedForNow.length > 0 ? refusedForNow : refused;
  const minRefusals = Math.min(...candidates.map(({ refusals }) => refusals.length));
  // A higher `distinctScore` means that the store is further from the other copies.
  const leastRefused = candidates
    .filter(({ refusals }) => refusals.length === minRefusals)
    .sort((a, b) => b.distinctScore - a.distinctScore || a.storeId - b.storeId);
  // A store may be refused for several reasons. Report `isolation` first, and next that the store is gone. In both
  // cases, fixing another obstacle such as low space would not help.
  const causeOf = (target: TargetEvaluation) =>
    isRefusedFor('isolation')(target)
      ? 'isolation'
      : (target.refusals.find(({ code }) => isGone(code)) ?? target.refusals[0])?.code;
  const reason = leastRefused[0] && causeOf(leastRefused[0]);
  if (reason === undefined) return blockedFor('unexplained');
  const storesWithReason = leastRefused.filter((target) => causeOf(target) === reason);
  return { ...blockedFor(reason), isTemporary: isTemporary(reason), stores: storesWithReason };
}

/** Returns true if a refusal says that the store is down or leaving. */
function isGone(code: RefusalCode): boolean {
  return code === 'down' || code === 'removing' || code === 'removed';
}
