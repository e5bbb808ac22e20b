/** Defines the "fit" of a Region: which peers are assigned to which rule. Source: tikv/pd pkg/schedule/placement/fit.go. */
import { matchesConstraints } from '../label-constraint';
import type { Peer } from '../model/region';
import type { Rule } from '../model/rule';
import type { Store } from '../model/store';
import { isolationScoreWith } from '../score/distinct';

export interface RuleFit {
  readonly rule: Rule;
  /** The peers that are assigned to the rule, healthy ones first. */
  readonly peers: readonly Peer[];
  readonly stores: readonly Store[];
  /** The subset of `peers` whose role or witness flag differs from the rule's. */
  readonly peersWithDifferentRole: readonly Peer[];
  readonly isolationScore: number;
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

/** Returns true if all rules are satisfied without orphans. False for a Region that spans two ranges and so has no rule. */
export function isRegionSatisfied({ ruleFits, orphanPeers }: RegionFit): boolean {
  return ruleFits.length > 0 && ruleFits.every(isRuleSatisfied) && orphanPeers.length === 0;
}

/** Returns the number of the Region's stores beyond what its rules require. */
export function extraCount({ ruleFits, regionStores }: RegionFit): number {
  return ruleFits.reduce((left, { rule }) => left - rule.count, regionStores.length);
}

export function ruleFitOfStore(fit: RegionFit, storeId: number): RuleFit | undefined {
  return fit.ruleFits.find(({ peers }) => peers.some((peer) => peer.storeId === storeId));
}

export function ruleFitOfPeer(fit: RegionFit, peerId: number): RuleFit | undefined {
  return fit.ruleFits.find(({ peers }) => peers.some((peer) => peer.id === peerId));
}

/** Returns true if the peer on `source` can move to `target` without breaking a rule or reducing isolation. */
export function canReplace(fit: RegionFit, source: number, target: Store | undefined): boolean {
  return target !== undefined && replaceableBy(fit, source)(target);
}

/** Returns `canReplace` as a predicate, for testing many targets against one source. */
export function replaceableBy(fit: RegionFit, source: number): (target: Store) => boolean {
  const own = ruleFitOfStore(fit, source);
  if (own === undefined) return () => false;
  const { role, labelConstraints, locationLabels } = own.rule;
  const scoreWith = isolationScoreWith(own.stores, locationLabels, source);
  // A store that already has a peer in the same role can always take over.
  const alike: number[] = [];
  for (const { rule, peers } of fit.ruleFits)
    if (rule.role === role) for (const { storeId } of peers) alike.push(storeId);
  return (target) =>
    alike.includes(target.id) ||
    (own.isolationScore <= scoreWith(target) && matchesConstraints(target, labelConstraints));
}

/** Returns the isolation score of a rule's stores if `target` replaces `source`. */
export function replacedScore({ stores, rule }: RuleFit, source: number, target: Store): number {
  return isolationScoreWith(stores, rule.locationLabels, source)(target);
}
