/** Defines the context that all repairs of the rule checker share for one Region. Source: checker/rule_checker.go. */
import type { Choose } from '../choice';
import { storeStateFilter } from '../filter/store-state';
import type { RegionFit, RuleFit } from '../fit/region-fit';
import { matchesConstraints } from '../label-constraint';
import { type ClusterView, storesOfPeers } from '../model/cluster-view';
import { isLearner, type Peer, type Region } from '../model/region';
import { peerRoleOf, type Rule } from '../model/rule';
import type { Store } from '../model/store';
import type { Order } from '../operator/build';
import type { Waiting } from './check-result';
import type { Selection, Strategy } from './strategy';

/** The state that PD's rule checker keeps between Regions. */
export interface RuleCheckerMemory {
  /** The number of leaders that each store has received from leaving stores. */
  readonly offlineLeaders: ReadonlyMap<number, number>;
}

export const noMemory: RuleCheckerMemory = { offlineLeaders: new Map() };

export interface RuleCheck {
  readonly view: ClusterView;
  readonly region: Region;
  readonly fit: RegionFit;
  readonly choose: Choose;
  readonly memory: RuleCheckerMemory;
  readonly isWitnessEnabled: boolean;
  /** The side results of the repairs that were tried. */
  readonly left: { waiting?: Waiting; offlineLeaderTo?: number };
}

export const checkerName = 'rule-checker';

const leaderTarget = storeStateFilter({ transferLeader: true });

/** Returns true if a peer may lead: it is a full voter, its store accepts leaders, and a rule allows a leader there. */
export function allowsLeader({ view, fit }: RuleCheck, peer: Peer): boolean {
  if (isLearner(peer) || peer.isWitness) return false;
  const store = view.store(peer.storeId);
  if (store === undefined || leaderTarget.target(view, store) !== undefined) return false;
  return fit.ruleFits.some(
    ({ rule }) =>
      (rule.role === 'leader' || rule.role === 'voter') && matchesConstraints(store, rule.labelConstraints),
  );
}

export function orderFor(
  { view, region }: RuleCheck,
  description: string,
  kinds: Order['kinds'] = [],
): Order {
  return { view, region, description, kinds };
}

export function strategyFor(
  { view, region, choose }: RuleCheck,
  rule: Rule,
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
export function storesOf({ view }: RuleCheck, { peers }: RuleFit): readonly Store[] {
  return storesOfPeers(view, peers);
}

/** Returns a new peer for a rule on a store. It has no id yet. */
export function plannedPeer(storeId: number, rule: Rule, isWitness: boolean): Peer {
  return { id: 0, storeId, role: peerRoleOf(rule.role), isWitness };
}

/** Records why the Region waits. A temporary reason takes precedence over another rule's lack of a store. */
export function noteWaiting({ left }: RuleCheck, selection: Selection): void {
  const passes = selection.kind === 'blocked' || left.waiting === 'temporary';
  left.waiting = passes ? 'temporary' : 'no-store';
}
