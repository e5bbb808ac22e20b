/**
 * Filters stores by their state, as PD's schedulers and checkers do. Each use has an ordered list of conditions, and
 * the first true condition refuses the store. Source: tikv/pd pkg/schedule/filter/filters.go, StoreStateFilter.
 */
import type { ClusterView } from '../model/cluster-view';
import type { Store } from '../model/store';
import { disconnectedAfterMs, downTimeMs, isDisconnected } from '../store/state';
import type { Figures, RefusalCode } from '../trace';
import type { FilterResult, StoreFilter } from './store-filter';

export interface StateUse {
  readonly transferLeader?: boolean;
  readonly moveRegion?: boolean;
  readonly scatterRegion?: boolean;
  /** True if the new peer is a witness, which needs no snapshot. */
  readonly allowFastFailover?: boolean;
  /** True if temporary states, such as a busy store, are accepted. */
  readonly allowTemporaryStates?: boolean;
}

interface Condition {
  readonly holds: (view: ClusterView, store: Store) => boolean;
  readonly isTemporary: boolean;
}

function lasting(holds: Condition['holds']): Condition {
  return { holds, isTemporary: false };
}

function temporary(holds: Condition['holds']): Condition {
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
  'remove-limit': temporary((_, store) => !store.limit.removePeer),
  'add-limit': temporary((_, store) => !store.limit.addPeer),
  'too-many-snapshots': temporary(({ config }, { sendingSnapshots, receivingSnapshots }) => {
    const most = config.schedule.maxSnapshotCount;
    return sendingSnapshots > most || receivingSnapshots > most;
  }),
  'too-many-pending-peers': temporary(({ config }, store) => {
    const most = config.schedule.maxPendingPeerCount;
    return most > 0 && store.pendingPeerCount > most;
  }),
} satisfies Partial<Record<RefusalCode, Condition>>;

type StateCode = keyof typeof conditions;

/** Returns true if the reason for a refusal is expected to pass soon. */
export function isTemporary(code: RefusalCode): boolean {
  return code in conditions && conditions[code as StateCode].isTemporary;
}

function isPaused(store: Store, direction: 'in' | 'out', byDirection: boolean): boolean {
  if (!byDirection) return store.pauseLeaderIn || store.pauseLeaderOut;
  return direction === 'in' ? store.pauseLeaderIn : store.pauseLeaderOut;
}

/** Returns true if a label of the store exactly matches an entry of the label property `reject-leader`. */
function rejectsLeader({ config }: ClusterView, store: Store): boolean {
  const rejecting = config.labelProperty['reject-leader'] ?? [];
  if (rejecting.length === 0) return false;
  return store.labels.some((label) =>
    rejecting.some(({ key, value }) => label.key === key && label.value === value),
  );
}

const goneOrAway: readonly StateCode[] = ['removed', 'removing', 'down', 'disconnected', 'busy'];

/** The conditions that are checked for each use, in order. */
const uses = {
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
  regionTarget: [...goneOrAway, 'add-limit', 'too-many-snapshots', 'too-many-pending-peers'],
  scatterTarget: goneOrAway,
  fastFailoverTarget: goneOrAway,
} as const satisfies Record<string, readonly StateCode[]>;

export function storeStateFilter(use: StateUse): StoreFilter {
  const sourceCodes: readonly StateCode[] = [
    ...(use.transferLeader === true ? uses.leaderSource : []),
    ...(use.moveRegion === true ? uses.regionSource : []),
  ];
  const targetCodes: readonly StateCode[] = [
    ...(use.transferLeader === true ? uses.leaderTarget : []),
    ...(use.moveRegion === true ? regionTargetOf(use) : []),
  ];
  const first = (codes: readonly StateCode[]) => {
    const asked = codes
      .map((code) => ({ code, ...conditions[code] }))
      .filter(({ isTemporary }) => !isTemporary || use.allowTemporaryStates !== true);
    return (view: ClusterView, store: Store): FilterResult => {
      for (const { holds, code } of asked) if (holds(view, store)) return code;
      return undefined;
    };
  };
  return {
    name: 'store-state',
    source: first(sourceCodes),
    target: first(targetCodes),
    figures: stateFigures,
  };
}

function regionTargetOf(use: StateUse): readonly StateCode[] {
  if (use.allowFastFailover === true) return uses.fastFailoverTarget;
  return use.scatterRegion === true ? uses.scatterTarget : uses.regionTarget;
}

function stateFigures(view: ClusterView, store: Store, code: RefusalCode): Figures {
  const { schedule } = view.config;
  const downMs = downTimeMs(store, view.nowMs);
  const down = Number.isFinite(downMs) ? downMs : null;
  switch (code) {
    case 'down':
      return { downMs: down, maxStoreDownMs: schedule.maxStoreDownMs };
    case 'disconnected':
      return { downMs: down, disconnectedAfterMs };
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

/** Returns the schedulers that paused transfers: only evict-leader pauses incoming ones, and only grant-leader outgoing. */
function pausedBy({ pauseLeaderIn, pauseLeaderOut }: Store): string {
  const evicting = pauseLeaderIn ? ['evict-leader-scheduler'] : [];
  return [...evicting, ...(pauseLeaderOut ? ['grant-leader-scheduler'] : [])].join(', ');
}
