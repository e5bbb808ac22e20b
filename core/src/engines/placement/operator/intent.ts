/**
 * Defines an "intent": the changes that a checker or scheduler requests for a Region, before the steps of the
 * operator are planned. PD expresses the same as a chain of method calls on its `Builder`. Source: tikv/pd
 * pkg/schedule/operator/create_operator.go and builder.go.
 */
import type { OperatorKind } from '../model/operator';
import type { Peer } from '../model/region';
import type { RuleRole } from '../model/rule';

export type IntendedChange =
  | { readonly do: 'addPeer'; readonly peer: Peer }
  | { readonly do: 'removePeer'; readonly storeId: number }
  | { readonly do: 'promoteLearner'; readonly storeId: number }
  | { readonly do: 'demoteVoter'; readonly storeId: number }
  | { readonly do: 'becomeWitness'; readonly storeId: number }
  | { readonly do: 'becomeNonWitness'; readonly storeId: number }
  | { readonly do: 'setPeers'; readonly peers: readonly Peer[] }
  | { readonly do: 'setLeader'; readonly storeId: number }
  /** Lists the stores among which TiKV may choose the leader. Stores that cannot lead are ignored. */
  | { readonly do: 'setLeaders'; readonly storeIds: readonly number[] };

export interface Intent {
  readonly description: string;
  readonly kinds: readonly OperatorKind[];
  /** The changes, in the order in which the builder applies them. */
  readonly changes: readonly IntendedChange[];
  /** The role that the peer on each store should have in the end, by store id. It guides the choice of the leader. */
  readonly expectedRoles?: ReadonlyMap<number, RuleRole>;
  /** True if the Region may be in joint consensus. */
  readonly allowsJointState?: boolean;
  /** True if the placement rules do not restrict which peer may lead. */
  readonly ignoresRules?: boolean;
  /** True if the new leader is accepted regardless of its store's state and of the placement rules. */
  readonly forcesLeader?: boolean;
  /** True if the added peers do not count against the stores' rate limits. */
  readonly addsLight?: boolean;
  /** True if the removed peers do not count against the stores' rate limits. */
  readonly removesLight?: boolean;
}
