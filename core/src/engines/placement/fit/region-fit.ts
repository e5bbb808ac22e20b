/**
 * Defines the "fit" of a Region: which peers are assigned to which placement rule. Source: tikv/pd
 * pkg/schedule/placement/fit.go.
 */
import { matchesConstraints } from '../label-constraint';
import type { Peer } from '../model/region';
import type { PdRule } from '../model/rule';
import type { Store } from '../model/store';
import { isolationScoreWith } from '../score/distinct';

export interface RuleFit {
  readonly rule: PdRule;
  /** The peers that are assigned to the rule, healthy ones first. */
  readonly peers: readonly Peer[];
  readonly stores: readonly Store[];
  /** The subset of `peers` whose role or witness flag differs from the rule's. */
  readonly peersWithDifferentRole: readonly Peer[];
  /** How far apart the locations of the peers are. A higher score is better. */
  readonly isolationScore: number;
  /**
   * The number of witnesses on the peers' stores if the rule asks for witnesses, and otherwise 0. A lower score is
   * better.
   */
  readonly witnessScore: number;
}

export interface RegionFit {
  readonly ruleFits: readonly RuleFit[];
  /** The peers that are assigned to no rule. */
  readonly orphanPeers: readonly Peer[];
  readonly regionStores: readonly Store[];
}

export function isRuleSatisfied({ rule, peers, peersWithDifferentRole }: RuleFit): boolean {
  return peers.length === rule.count && peersWithDifferentRole.length === 0;
}

/**
 * Returns true if all rules are satisfied without orphans. Returns false if no rule applies, which happens if the
 * Region spans the boundary of a rule's key range.
 */
export function isRegionSatisfied({ ruleFits, orphanPeers }: RegionFit): boolean {
  return ruleFits.length > 0 && ruleFits.every(isRuleSatisfied) && orphanPeers.length === 0;
}

/** Returns the number of the Region's stores beyond what its rules require. */
export function surplusPeerCount({ ruleFits, regionStores }: RegionFit): number {
  return ruleFits.reduce((surplus, { rule }) => surplus - rule.count, regionStores.length);
}

export function ruleFitOfStore(fit: RegionFit, storeId: number): RuleFit | undefined {
  return fit.ruleFits.find(({ peers }) => peers.some((peer) => peer.storeId === storeId));
}

export function ruleFitOfPeer(fit: RegionFit, peerId: number): RuleFit | undefined {
  return fit.ruleFits.find(({ peers }) => peers.some((peer) => peer.id === peerId));
}

/** Returns true if the peer on the store `sourceId` can move to `target` without breaking a rule or reducing isolation. */
export function canReplace(fit: RegionFit, sourceId: number, target: Store | undefined): boolean {
  return target !== undefined && replaceableBy(fit, sourceId)(target);
}

/** Returns `canReplace` as a predicate, for testing many targets against one source. */
export function replaceableBy(fit: RegionFit, sourceId: number): (target: Store) => boolean {
  const sourceRuleFit = ruleFitOfStore(fit, sourceId);
  if (sourceRuleFit === undefined) return () => false;
  const { role, labelConstraints, locationLabels } = sourceRuleFit.rule;
  const scoreAfterMoveTo = isolationScoreWith(sourceRuleFit.stores, locationLabels, sourceId);
  // A store that already has a peer of this Region in the same role is always an acceptable target.
  const sameRoleStoreIds: number[] = [];
  for (const { rule, peers } of fit.ruleFits)
    if (rule.role === role) for (const { storeId } of peers) sameRoleStoreIds.push(storeId);
  return (target) =>
    sameRoleStoreIds.includes(target.id) ||
    (sourceRuleFit.isolationScore <= scoreAfterMoveTo(target) &&
      matchesConstraints(target, labelConstraints));
}

/** Returns the isolation score of a rule's stores if `target` replaces the store `sourceId`. */
export function replacedScore({ stores, rule }: RuleFit, sourceId: number, target: Store): number {
  return isolationScoreWith(stores, rule.locationLabels, sourceId)(target);
}
