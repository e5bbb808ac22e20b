/**
 * Defines the steps of a PD operator, which TiKV performs on a Region. Stores and Regions are given by their ids.
 * Source: tikv/pd pkg/schedule/operator/step.go.
 */
import type { Key } from './key';

/** How TiKV finds the split keys: by scanning the Region, by estimating its middle, or from the step's `splitKeys`. */
export type SplitPolicy = 'SCAN' | 'APPROXIMATE' | 'USEKEY';

export type OperatorStep =
  | {
      readonly type: 'TransferLeader';
      readonly fromStore: number;
      readonly toStore: number;
      /** All acceptable targets, for schedulers that leave the choice to TiKV. */
      readonly toStores: readonly number[];
    }
  | {
      readonly type: 'AddPeer' | 'AddLearner';
      readonly toStore: number;
      /** True if the step does not count against the store limit. */
      readonly isLight: boolean;
      readonly isWitness: boolean;
    }
  | { readonly type: 'PromoteLearner'; readonly toStore: number; readonly isWitness: boolean }
  | { readonly type: 'DemoteVoter'; readonly toStore: number }
  | {
      readonly type: 'RemovePeer';
      readonly fromStore: number;
      readonly isDownStore: boolean;
      readonly isLight: boolean;
    }
  // Enters or leaves joint consensus. The lists hold store ids.
  | {
      readonly type: 'ChangePeerV2Enter' | 'ChangePeerV2Leave';
      readonly promote: readonly number[];
      readonly demote: readonly number[];
    }
  | { readonly type: 'BecomeWitness' | 'BecomeNonWitness'; readonly store: number }
  | {
      readonly type: 'BatchSwitchWitness';
      readonly toWitness: readonly number[];
      readonly toNonWitness: readonly number[];
    }
  | {
      readonly type: 'MergeRegion';
      readonly fromRegion: number;
      readonly toRegion: number;
      /** True for the target of the merge, which only waits for the source. */
      readonly isPassive: boolean;
    }
  | {
      readonly type: 'SplitRegion';
      readonly policy: SplitPolicy;
      readonly splitKeys: readonly Key[];
    };
