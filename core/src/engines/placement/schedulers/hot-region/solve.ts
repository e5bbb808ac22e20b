/** Searches all sources, hot peers and targets for the best move. Source: hot_region_solver.go, solve. */
import { isReplicated, snapshotSenderFilter } from '../../filter/region-filter';
import type { Operator } from '../../model/operator';
import { peerOnStore, type Region } from '../../model/region';
import { sourcesOf, targetsOf } from './candidates';
import { isBetter, type RankedSolution } from './compare';
import type { Dimension } from './dimension';
import type { HotPeer } from './hot-peer';
import type { LoadDetail } from './load';
import { operatorsOf } from './operators';
import type { Problem } from './problem';
import { rankOf } from './rank';
import type { HotMove, Solution } from './solution';

export interface Found {
  readonly solution: RankedSolution;
  readonly operators: readonly Operator[];
}

/** Returns the best solution, or undefined if no move improves the balance. */
export function solve(problem: Problem): Found | undefined {
  const search = new Search(problem);
  for (const source of sourcesOf(problem)) {
    for (const peer of problem.movable.get(source.store.id) ?? []) {
      const region = movableRegion(problem, peer, source.store.id);
      if (region !== undefined && canSendSnapshot(problem, region)) search.from(source, { peer, region });
    }
  }
  // On a tie, PD keeps the solution that its hash map yields first.
  return problem.choose(search.best);
}

class Search {
  /** The best solutions so far, all equally good. */
  best: readonly Found[] = [];

  constructor(private readonly problem: Problem) {}

  from(source: LoadDetail, main: HotMove): void {
    for (const target of targetsOf(this.problem, source, main)) {
      const rank = this.look({ source, target, main });
      if (!this.problem.searchesReverts || (rank !== 2 && rank !== 0) || this.isGoodEnough()) continue;
      for (const peer of this.problem.movable.get(target.store.id) ?? []) {
        const region = movableRegion(this.problem, peer, target.store.id);
        if (region === undefined || region.id === main.region.id) continue;
        const isThere = peerOnStore(region, source.store.id) !== undefined;
        if (isThere === (this.problem.resource === 'write-leader')) {
          this.look({ source, target, main, revert: { peer, region } });
        }
      }
    }
  }

  /** Returns true if the best solution is a simple move that improves the first dimension and does not worsen the second. */
  private isGoodEnough(): boolean {
    const best = this.best[0]?.solution;
    return best !== undefined && best.ranked.rank > 2 && best.revert === undefined;
  }

  private look(solution: Solution): number {
    const ranked = rankOf(this.problem, solution);
    const next: RankedSolution = Object.assign(solution, { ranked });
    if (isAvailable(next) && !isLevel(this.problem, next)) this.take(next);
    return ranked.rank;
  }

  private take(next: RankedSolution): void {
    const best = this.best[0]?.solution;
    const isNew = best === undefined || isBetter(this.problem, next, best);
    if (!isNew && isBetter(this.problem, best, next)) return;
    const operators = operatorsOf(this.problem, next);
    if (operators.length === 0) return;
    const built = { solution: next, operators };
    this.best = isNew ? [built] : [...this.best, built];
  }
}

/** Returns true if a solution is acceptable. A swap must improve the first dimension and not worsen the second. */
function isAvailable({ ranked, revert }: RankedSolution): boolean {
  return ranked.rank >= 3 || (ranked.rank > 0 && revert === undefined);
}

const levelDeviation = 0.1;

/** Returns true if the stores are already balanced in the dimension that the move would improve. */
function isLevel({ priorities }: Problem, { source, ranked }: RankedSolution): boolean {
  const [one, two] = priorities;
  const isBelow = (dimension: Dimension, most: number) => source.deviation[dimension] < most;
  const first = isBelow(one, levelDeviation / 2);
  const second = isBelow(two, levelDeviation);
  if (first && second) return true;
  return first ? ranked.rank === 2 || ranked.rank === 3 : second && ranked.rank === 1;
}

/** Returns a hot peer's Region if it is healthy, satisfies its rules, and still has the peer or leader on that store. */
function movableRegion(problem: Problem, { regionId }: HotPeer, storeId: number): Region | undefined {
  const region = problem.regionOf(regionId);
  if (region === undefined || region.downPeers.length > 0 || !isReplicated(problem.view, region)) {
    return undefined;
  }
  const isThere =
    problem.resource === 'write-leader'
      ? region.leader?.storeId === storeId
      : peerOnStore(region, storeId) !== undefined;
  return isThere ? region : undefined;
}

function canSendSnapshot({ view, resource }: Problem, region: Region): boolean {
  return resource === 'write-leader' || snapshotSenderFilter.select(view, region) === undefined;
}
