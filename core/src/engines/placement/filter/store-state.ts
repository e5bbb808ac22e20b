/**
 * Filters stores by their state, as PD's schedulers and checkers do. Each purpose, such as receiving a leader, has an
 * ordered list of conditions, and the first true condition refuses the store. Source: tikv/pd
 * pkg/schedule/filter/filters.go, StoreStateFilter.
 */
import type { ClusterView } from '../model/cluster-view';
import type { Store } from '../model/store';
import { disconnectedAfterMs, downTimeMs, isDisconnected } from '../store/state';
import type { Figures, RefusalCode } from '../trace';
import type { FilterResult, StoreFilter } from './store-filter';

export interface StateFilterOptions {
  readonly transferLeader?: boolean;
  readonly moveRegion?: boolean;
  readonly scatterRegion?: boolean;
  /** True if the new peer is a witness, which needs no snapshot. */
  readonly allowFastFailover?: boolean;
  /** True if temporary states, such as a busy store, are accepted. */
  readonly allowTemporaryStates?: boolean;
}

interface RefusalCondition {
  readonly holds: (view: ClusterView, store: Store) => boolean;
  readonly isTemporary: boolean;
}

function lasting(holds: RefusalCondition['holds']): RefusalCondition {
  return { holds, isTemporary: false };
}

function temporary(holds: RefusalCondition['holds']): RefusalCondition {
  return { holds, isTemporary: true };
}

const conditions = {
  removed: lasting((_, store) => store.nodeState === 'Removed'),
  removing: lasting((_, store) => store.nodeState === 'Removing'),
  down: lasting(({ nowMs, config }, store) => downTimeMs(store, nowMs) > config.schedule.maxStoreDownMs),
  'leader-in-paused': lasting(({ profile }, store) => isPaused(store, 'in', profile.pausesLeaderByDirection)),
  'leader-out-paused': lasting(({ profile }, store) =>
    isPaused(store, 'out', profile.pausesLeaderByDirection),
  ),
  'slow-store-evicted': lasting((_, store) => store.evictedAsSlow),
  'stopping-store-evicted': lasting((_, store) => store.evictedAsStopping),
  'slow-trend-evicted': lasting((_, store) => store.evictedAsSlowTrend),
  'reject-leader': lasting(rejectsLeader),
  disconnected: temporary(({ nowMs }, store) => isDisconnected(store, nowMs)),
  busy: temporary((_, store) => store.isBusy),
  // A flag of `store.limit` is true while the store limit allows one more such operation.
  'remove-limit': temporary((_, store) => !store.limit.removePeer),
  'add-limit': temporary((_, store) => !store.limit.addPeer),
  'too-many-snapshots': temporary(({ config }, { sendingSnapshots, receivingSnapshots }) => {
    const limit = config.schedule.maxSnapshotCount;
    return sendingSnapshots > limit || receivingSnapshots > limit;
  }),
  'too-many-pending-peers': temporary(({ config }, store) => {
    const limit = config.schedule.maxPendingPeerCount;
    return limit > 0 && store.pendingPeerCount > limit;
  }),
} satisfies Partial<Record<RefusalCode, RefusalCondition>>;

type StateCode = keyof typeof conditions;

/** Returns true if the reason for a refusal is expected to go away soon. */
export function isTemporary(code: RefusalCode): boolean {
  return code in conditions && conditions[code as StateCode].isTemporary;
}

/** Returns true if leader transfers in this direction are paused. Older PD versions have one flag for both directions. */
function isPaused(store: Store, direction: 'in' | 'out', pausesByDirection: boolean): boolean {
  if (!pausesByDirection) return store.pauseLeaderIn || store.pauseLeaderOut;
  return direction === 'in' ? store.pauseLeaderIn : store.pauseLeaderOut;
}

/** Returns true if a label of the store exactly matches an entry of the label property `reject-leader`. */
export function rejectsLeader({ config }: ClusterView, store: Store): boolean {
  const rejecting = config.labelProperty['reject-leader'] ?? [];
  if (rejecting.length === 0) return false;
  return store.labels.some((label) =>
    rejecting.some(({ key, value }) => label.key === key && label.value === value),
  );
}

const unavailableCodes: readonly StateCode[] = ['removed', 'removing', 'down', 'disconnected', 'busy'];

/** The conditions that are checked for each purpose, in order. */
const codesByPurpose = {
  leaderSource: ['removed', 'down', 'leader-out-paused', 'disconnected'],
  regionSource: ['busy', 'remove-limit', 'too-many-snapshots'],
  leaderTarget: [
    'removed',
    'removing',
    'down',
    'leader-in-paused',
    'slow-store-evicted',
    'stopping-store-evicted',
    'slow-trend-evicted',
    'disconnected',
    'busy',
    'reject-leader',
  ],
  regionTarget: [...unavailableCodes, 'add-limit', 'too-many-snapshots', 'too-many-pending-peers'],
  scatterTarget: unavailableCodes,
  fastFailoverTarget: unavailableCodes,
} as const satisfies Record<string, readonly StateCode[]>;

export function storeStateFilter(options: StateFilterOptions): StoreFilter {
  const sourceCodes: readonly StateCode[] = [
    ...(options.transferLeader === true ? codesByPurpose.leaderSource : []),
    ...(options.moveRegion === true ? codesByPurpose.regionSource : []),
  ];
  const targetCodes: readonly StateCode[] = [
    ...(options.transferLeader === true ? codesByPurpose.leaderTarget : []),
    ...(options.moveRegion === true ? regionTargetCodes(options) : []),
  ];
  const firstRefusalAmong = (codes: readonly StateCode[]) => {
    const checkedConditions = codes
      .map((code) => ({ code, ...conditions[code] }))
      .filter(({ isTemporary }) => !isTemporary || options.allowTemporaryStates !== true);
    return (view: ClusterView, store: Store): FilterResult => {
      for (const { holds, code } of checkedConditions) if (holds(view, store)) return code;
      return undefined;
    };
  };
  return {
    name: 'store-state',
    source: firstRefusalAmong(sourceCodes),
    target: firstRefusalAmong(targetCodes),
    figures: stateFigures,
  };
}

function regionTargetCodes(options: StateFilterOptions): readonly StateCode[] {
  if (options.allowFastFailover === true) return codesByPurpose.fastFailoverTarget;
  return options.scatterRegion === true ? codesByPurpose.scatterTarget : codesByPurpose.regionTarget;
}

/** Returns the values that explain a refusal. */
function stateFigures(view: ClusterView, store: Store, code: RefusalCode): Figures {
  const { schedule } = view.config;
  const downMs = downTimeMs(store, view.nowMs);
  const finiteDownMs = Number.isFinite(downMs) ? downMs : null;
  switch (code) {
    case 'down':
      return { downMs: finiteDownMs, maxStoreDownMs: schedule.maxStoreDownMs };
    case 'disconnected':
      return { downMs: finiteDownMs, disconnectedAfterMs };
    case 'too-many-snapshots':
      return {
        sendingSnapshots: store.sendingSnapshots,
        receivingSnapshots: store.receivingSnapshots,
        maxSnapshotCount: schedule.maxSnapshotCount,
      };
    case 'too-many-pending-peers':
      return {
        pendingPeerCount: store.pendingPeerCount,
        maxPendingPeerCount: schedule.maxPendingPeerCount,
      };
    case 'leader-in-paused':
    case 'leader-out-paused':
      return { nodeState: store.nodeState, pausedBy: pausedBy(store) };
    default:
      return { nodeState: store.nodeState };
  }
}

/**
 * Returns the names of the schedulers that paused the store's leader transfers. Only evict-leader pauses incoming
 * transfers, and only grant-leader pauses outgoing ones.
 */
function pausedBy({ pauseLeaderIn, pauseLeaderOut }: Store): string {
  const evicting = pauseLeaderIn ? ['evict-leader-scheduler'] : [];
  return [...evicting, ...(pauseLeaderOut ? ['grant-leader-scheduler'] : [])].join(', ');
}
