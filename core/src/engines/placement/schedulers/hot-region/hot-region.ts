/**
 * Runs a round of PD's hot-region scheduler, which balances the writes of hot Regions between stores. PD's terms:
 * - The "resource" is what a round balances: peers or leaders.
 * - A "solution" moves one hot peer, or swaps two.
 * - The "revert" is the second move of a swap, from the target back to the source.
 * Source: tikv/pd pkg/schedule/schedulers/hot_region.go.
 */

import type { Operator } from '../../model/operator';
import type { HotResource, Loads } from './dimension';
import type { HotPeer } from './hot-peer';
import { loadDetails } from './load';
import { type LoadHistory, noHistory, withSample } from './load-history';
import { type PendingMove, unexpiredMoves } from './pending';
import { type HotRegionProblem, type ProblemParts, problemOf } from './problem';
import { prioritiesOf, zombieMs } from './settings';
import type { Solution } from './solution';
import { solve } from './solve';

/** The state that the scheduler keeps between rounds. */
export interface HotRegionState {
  /** The moves that are running, or that ended too recently to show in the stores' statistics. */
  readonly pendings: readonly PendingMove[];
  /** For each resource, true if the last search found no good single move, so the next search also tries swaps. */
  readonly searchesReverts: Readonly<Partial<Record<HotResource, boolean>>>;
  /** For each resource, the recent loads of each store, by store id. */
  readonly histories: Readonly<Partial<Record<HotResource, ReadonlyMap<number, LoadHistory>>>>;
}

export const initialHotRegionState: HotRegionState = { pendings: [], searchesReverts: {}, histories: {} };

export interface HotRegionInput extends Pick<ProblemParts, 'view' | 'choose' | 'regionOf'> {
  /** The current time for reports and pending moves. The default is the view's time. */
  readonly nowMs?: number;
  /** The writes per second of each store. A store without an entry is ignored. */
  readonly flows: ReadonlyMap<number, Loads>;
  /** The peers that have been hot for at least `hot-region-cache-hits-threshold` reports. */
  readonly hotPeers: readonly HotPeer[];
}

export interface HotRegionRound {
  readonly operators: readonly Operator[];
  readonly state: HotRegionState;
}

/** Runs one round for a resource. Its operators are noted as pending in the new state. */
export function runHotRegionRound(
  state: HotRegionState,
  input: HotRegionInput,
  resource: HotResource,
): HotRegionRound {
  const { view, choose, regionOf, flows, hotPeers, nowMs = view.nowMs } = input;
  const { stores, profile } = view;
  const pendings = unexpiredMoves(state.pendings, nowMs);
  const history = state.histories[resource] ?? new Map<number, LoadHistory>();
  const details = loadDetails({ stores, profile, flows, peers: hotPeers, pendings, history }, resource);
  const updatedHistory = new Map(history);
  for (const { store, current } of details.values())
    updatedHistory.set(store.id, withSample(history.get(store.id) ?? noHistory, current.loads, nowMs));
  const problem = problemOf({
    view,
    nowMs,
    choose,
    resource,
    priorities: prioritiesOf(resource, profile),
    regionOf,
    details,
    searchesReverts: state.searchesReverts[resource] ?? false,
    pendingRegions: new Set(pendings.map(({ regionId }) => regionId)),
  });
  const { solution, operators = [] } = solve(problem) ?? {};
  const moves = solution === undefined ? [] : movesOf(problem, solution);
  // PD balances two dimensions of the load, such as bytes and keys. A solution of rank 2 improves the first but worsens
  // the second. A swap could avoid that.
  const searchesReverts =
    solution === undefined || solution.ranked.rank === 2 || solution.revert !== undefined;
  return {
    operators: moves.length === 0 ? [] : operators,
    state: {
      pendings: [...pendings, ...moves],
      searchesReverts: { ...state.searchesReverts, [resource]: searchesReverts },
      histories: { ...state.histories, [resource]: updatedHistory },
    },
  };
}

/** Returns the pending moves that a solution starts. Returns none if it would move a peer between TiKV and TiFlash. */
function movesOf(
  { resource, priorities }: HotRegionProblem,
  { source, target, main, revert }: Solution,
): PendingMove[] {
  if (source.isTiflash !== target.isTiflash) return [];
  // PD records the reverse move of a swap as another move in the same direction.
  return [main, ...(revert === undefined ? [] : [revert])].map(({ peer }) => ({
    regionId: peer.regionId,
    fromStore: source.store.id,
    toStore: target.store.id,
    loads: peer.loads,
    zombieMs: zombieMs(resource, priorities[0], source.isTiflash),
    end: null,
  }));
}
