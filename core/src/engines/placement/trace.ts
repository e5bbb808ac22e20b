/** Defines the trace of one of PD's decisions: which filters refused stores, and how the remaining stores scored. */

/** Whether a store is considered for giving up a peer or a leader (`source`), or for receiving one (`target`). */
export type StoreSide = 'source' | 'target';

/** The reason why a store or a Region was refused. The code that displays a refusal provides its wording. */
export type RefusalCode =
  | 'removed'
  | 'removing'
  | 'down'
  | 'disconnected'
  | 'busy'
  | 'leader-in-paused'
  | 'leader-out-paused'
  | 'slow-store-evicted'
  | 'stopping-store-evicted'
  | 'slow-trend-evicted'
  | 'reject-leader'
  | 'remove-limit'
  | 'add-limit'
  | 'too-many-snapshots'
  | 'too-many-pending-peers'
  | 'low-space'
  | 'has-peer'
  | 'special-use'
  | 'label-constraint'
  | 'engine'
  | 'isolation'
  | 'location-worse'
  | 'location-not-better'
  | 'rule-fit'
  | 'no-leader-peer'
  | 'region-pending'
  | 'region-down'
  | 'region-not-replicated'
  | 'region-empty'
  | 'region-witness'
  | 'snapshot-sender';

/** The reason why PD's operator builder failed. */
export type BuildErrorCode =
  | 'has-peer'
  | 'in-joint-state'
  | 'is-learner'
  | 'is-target-leader'
  | 'is-witness'
  | 'leader-not-allowed'
  | 'mismatched-peers'
  | 'no-leader'
  | 'no-peer'
  | 'no-plan'
  | 'no-rule'
  | 'no-step'
  | 'no-valid-leader'
  | 'no-voter'
  | 'no-joint-consensus'
  | 'not-in-joint-state'
  | 'not-learner'
  | 'not-witness'
  | 'peer-without-store'
  | 'several-leaders'
  | 'unhealthy';

/** The reason why a checker's attempt gave no operator. */
export type FailureCode =
  | BuildErrorCode
  | 'leader-cannot-be-witness'
  | 'no-new-leader'
  | 'no-store-to-add'
  | 'no-store-to-replace'
  | 'peer-cannot-be-leader';

/**
 * The values that led to a refusal. Their names include the units, as in
 * `{availableBytes, capacityBytes, lowSpaceRatio}`.
 */
export type Figures = Readonly<Record<string, number | string | boolean | null>>;

/** One entry, built only if the caller asks for a trace. `scope` names the checker or scheduler that made it. */
export type TraceEntry =
  | {
      readonly what: 'refused';
      readonly scope: string;
      readonly direction: StoreSide;
      readonly storeId: number;
      readonly filter: string;
      readonly code: RefusalCode;
      readonly figures: Figures;
    }
  | {
      readonly what: 'scored';
      readonly scope: string;
      readonly score: 'distinct' | 'region' | 'leader';
      readonly storeId: number;
      readonly value: number;
    }
  /** The equally good stores. PD takes the one that its hash map yields first. */
  | {
      readonly what: 'chosen';
      readonly scope: string;
      readonly direction: StoreSide;
      readonly storeIds: readonly number[];
    }
  /** An attempt that gave no operator. */
  | { readonly what: 'failed'; readonly scope: string; readonly code: FailureCode; readonly figures: Figures }
  /** A checker that had nothing to do for the Region. `code` says why. */
  | { readonly what: 'passed'; readonly scope: string; readonly code: string };

export type Trace = (entry: TraceEntry) => void;
