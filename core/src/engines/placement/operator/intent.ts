/**
 * Defines an "intent": the changes that a checker or scheduler requests for a Region, before the steps are planned.
 * It represents the calls on PD's builder as data. Source: tikv/pd pkg/schedule/operator/create_operator.go and
 * builder.go.
 */
import type { OperatorKind } from '../model/operator';
import type { Peer } from '../model/region';
import type { RuleRole } from '../model/rule';

export type Change =
  | { readonly do: 'addPeer'; readonly peer: Peer }
  | { readonly do: 'removePeer'; readonly storeId: number }
  | { readonly do: 'promoteLearner'; readonly storeId: number }
  | { readonly do: 'demoteVoter'; readonly storeId: number }
  | { readonly do: 'becomeWitness'; readonly storeId: number }
  | { readonly do: 'becomeNonWitness'; readonly storeId: number }
  | { readonly do: 'setPeers'; readonly peers: readonly Peer[] }
  | { readonly do: 'setLeader'; readonly storeId: number }
  /** Lists the acceptable leaders. Stores that cannot lead are ignored. */
  | { readonly do: 'setLeaders'; readonly storeIds: readonly number[] };

export interface Intent {
  readonly description: string;
  readonly kinds: readonly OperatorKind[];
  /** The changes, in the order in which the builder applies them. */
  readonly changes: readonly Change[];
  readonly expectedRoles?: ReadonlyMap<number, RuleRole>;
  /** True if the Region may be in joint consensus. */
  readonly allowsJointState?: boolean;
  readonly ignoresRules?: boolean;
  /** True if the named leader is accepted regardless of the filters. */
  readonly forcesLeader?: boolean;
  readonly addsLight?: boolean;
  readonly removesLight?: boolean;
}
