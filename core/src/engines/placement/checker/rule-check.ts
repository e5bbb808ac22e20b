/**
 * Defines the context that all repairs of PD's rule checker share for one Region, and the helpers that read it. The
 * rule checker makes a Region's peers match its placement rules. Source: checker/rule_checker.go.
 */
import type { Choose } from '../choice';
import { storeStateFilter } from '../filter/store-state';
import type { RegionFit, RuleFit } from '../fit/region-fit';
import { matchesConstraints } from '../label-constraint';
import { type ClusterView, storesOfPeers } from '../model/cluster-view';
import { isLearner, type Peer, type Region } from '../model/region';
import { type PdRule, peerRoleOf } from '../model/rule';
import type { Store } from '../model/store';
import type { OperatorRequest } from '../operator/build';
import type { WaitReason } from './check-result';
import type { StoreSelection, Strategy } from './strategy';

/** The state that PD's rule checker keeps between Regions. */
export interface RuleCheckerMemory {
  /**
   * When the checker replaces a leader's peer, it moves the leadership to another store. This counts those moves by the
   * id of the receiving store.
   */
  readonly offlineLeaders: ReadonlyMap<number, number>;
}

export const emptyRuleCheckerMemory: RuleCheckerMemory = { offlineLeaders: new Map() };

export interface RuleCheck {
  readonly view: ClusterView;
  readonly region: Region;
  /** The assignment of the Region's peers to its rules. */
  readonly fit: RegionFit;
  /** Picks one of several equally good stores. */
  readonly choose: Choose;
  readonly memory: RuleCheckerMemory;
  readonly isWitnessEnabled: boolean;
  /**
   * What the repairs report besides an operator: why the Region must wait, and the id of the store that receives the
   * leader of a replaced peer. The repairs write to this object.
   */
  readonly sideResults: { waiting?: WaitReason; offlineLeaderTo?: number };
}

export const checkerName = 'rule-checker';

const leaderStateFilter = storeStateFilter({ transferLeader: true });

/**
 * Returns true if a peer may lead: it is neither a learner nor a witness, its store accepts leaders, and a rule
 * allows a leader there.
 */
export function allowsLeader({ view, fit }: RuleCheck, peer: Peer): boolean {
  if (isLearner(peer) || peer.isWitness) return false;
  const store = view.store(peer.storeId);
  if (store === undefined) return false;
  const refusal = leaderStateFilter.target(view, store);
  if (refusal !== undefined) return false;
  return fit.ruleFits.some(
    ({ rule }) =>
      (rule.role === 'leader' || rule.role === 'voter') && matchesConstraints(store, rule.labelConstraints),
  );
}

/** Returns the arguments for building an operator for the checked Region. */
export function operatorRequestFor(
  { view, region }: RuleCheck,
  description: string,
  kinds: OperatorRequest['kinds'] = [],
): OperatorRequest {
  return { view, region, description, kinds };
}

/**
 * Returns the inputs for selecting a store for a rule. `repair` names the caller in the trace. `fastFailover` is true
 * if the new peer is a witness, which needs no snapshot.
 */
export function strategyFor(
  { view, region, choose }: RuleCheck,
  rule: PdRule,
  repair: string,
  fastFailover: boolean,
): Strategy {
  return {
    view,
    region,
    scope: `${checkerName}/${repair}`,
    choose,
    wanted: rule,
    fastFailover,
  };
}

/** Returns the stores of the peers that are assigned to a rule. */
export function storesOfRuleFit({ view }: RuleCheck, { peers }: RuleFit): readonly Store[] {
  return storesOfPeers(view, peers);
}

/** Returns a new peer for a rule on a store. It has no id yet. */
export function plannedPeer(storeId: number, rule: PdRule, isWitness: boolean): Peer {
  return { id: 0, storeId, role: peerRoleOf(rule.role), isWitness };
}

/**
 * Records why the Region waits after a selection that found no store. A `blocked` selection means that the best stores
 * are temporarily unavailable. Once any rule has recorded 'temporary', a later rule does not change it to 'no-store'.
 */
export function noteWaiting({ sideResults }: RuleCheck, selection: StoreSelection): void {
  const isTemporary = selection.kind === 'blocked' || sideResults.waiting === 'temporary';
  sideResults.waiting = isTemporary ? 'temporary' : 'no-store';
}
