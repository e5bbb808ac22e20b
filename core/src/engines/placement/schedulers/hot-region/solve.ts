/**
 * Searches all source stores, hot peers and target stores for the best "solution" of PD's hot-region scheduler. A
 * solution is a single move, or a swap in which a second peer moves back (`revert`). The scheduler balances two
 * dimensions of the load, such as bytes and keys, and the first is the more important. A solution's rank says what it
 * does to them:
 *
 * - 4: both improve.
 * - 3: the first improves.
 * - 2: the first improves and the second worsens.
 * - 1: the second improves.
 * - 0: the second improves and the first worsens.
 *
 * Source: hot_region_solver.go, solve.
 */
import { isReplicated, snapshotSenderFilter } from '../../filter/region-filter';
import type { Operator } from '../../model/operator';
import { peerOnStore, type Region } from '../../model/region';
import { sourcesOf, targetsOf } from './candidates';
import { isBetter, type RankedSolution } from './compare';
import type { HotDimension } from './dimension';
import type { HotPeer } from './hot-peer';
import type { LoadDetail } from './load';
import { operatorsOf } from './operators';
import type { HotRegionProblem } from './problem';
import { rankOf } from './rank';
import type { HotMove, Solution } from './solution';

export interface SolutionWithOperators {
  readonly solution: RankedSolution;
  readonly operators: readonly Operator[];
}

/** Returns the best solution, or undefined if no move improves the balance. */
export function solve(problem: HotRegionProblem): SolutionWithOperators | undefined {
  const search = new Search(problem);
  for (const source of sourcesOf(problem)) {
    for (const peer of problem.movable.get(source.store.id) ?? []) {
      const region = movableRegion(problem, peer, source.store.id);
      if (region !== undefined && canSendSnapshot(problem, region))
        search.tryTargets(source, { peer, region });
    }
  }
  // Among equally good solutions, PD keeps whichever its hash map yields first. `choose` stands in for that arbitrary
  // pick.
  return problem.choose(search.best);
}

class Search {
  /** The best solutions so far, all equally good. */
  best: readonly SolutionWithOperators[] = [];

  constructor(private readonly problem: HotRegionProblem) {}

  tryTargets(source: LoadDetail, main: HotMove): void {
    for (const target of targetsOf(this.problem, source, main)) {
      const rank = this.evaluate({ source, target, main });
      // A swap can help only if the single move improves one dimension and worsens the other.
      if (!this.problem.searchesReverts || (rank !== 2 && rank !== 0) || this.isGoodEnough()) continue;
      for (const peer of this.problem.movable.get(target.store.id) ?? []) {
        const region = movableRegion(this.problem, peer, target.store.id);
        if (region === undefined || region.id === main.region.id) continue;
        const hasPeerOnSource = peerOnStore(region, source.store.id) !== undefined;
        // A leader can move only to a store that has a peer of the Region, and a peer only to a store that has none.
        if (hasPeerOnSource === (this.problem.resource === 'write-leader')) {
          this.evaluate({ source, target, main, revert: { peer, region } });
        }
      }
    }
  }

  /** Returns true if the best solution is a single move that improves the first dimension and does not worsen the second. */
  private isGoodEnough(): boolean {
    const best = this.best[0]?.solution;
    return best !== undefined && best.ranked.rank > 2 && best.revert === undefined;
  }

  /** Ranks a solution, keeps it if it is acceptable and among the best so far, and returns its rank. */
  private evaluate(solution: Solution): number {
    const ranked = rankOf(this.problem, solution);
    const candidate: RankedSolution = Object.assign(solution, { ranked });
    if (isAcceptable(candidate) && !isAlreadyBalanced(this.problem, candidate)) this.keepIfBest(candidate);
    return ranked.rank;
  }

  private keepIfBest(candidate: RankedSolution): void {
    const best = this.best[0]?.solution;
    const isNewBest = best === undefined || isBetter(this.problem, candidate, best);
    if (!isNewBest && isBetter(this.problem, best, candidate)) return;
    const operators = operatorsOf(this.problem, candidate);
    if (operators.length === 0) return;
    const built = { solution: candidate, operators };
    this.best = isNewBest ? [built] : [...this.best, built];
  }
}

/** Returns true if a solution is acceptable. A swap must improve the first dimension and not worsen the second. */
function isAcceptable({ ranked, revert }: RankedSolution): boolean {
  return ranked.rank >= 3 || (ranked.rank > 0 && revert === undefined);
}

/**
 * The stores count as balanced in a dimension if the standard deviation of their loads is below this share of the
 * mean. For the first dimension, the limit is half of this share.
 */
const balancedDeviation = 0.1;

/** Returns true if the stores are already balanced in the dimension that the move would improve. */
function isAlreadyBalanced({ priorities }: HotRegionProblem, { source, ranked }: RankedSolution): boolean {
  const [firstDimension, secondDimension] = priorities;
  const isBelow = (dimension: HotDimension, limit: number) => source.deviation[dimension] < limit;
  const isFirstBalanced = isBelow(firstDimension, balancedDeviation / 2);
  const isSecondBalanced = isBelow(secondDimension, balancedDeviation);
  if (isFirstBalanced && isSecondBalanced) return true;
  return isFirstBalanced ? ranked.rank === 2 || ranked.rank === 3 : isSecondBalanced && ranked.rank === 1;
}

/** Returns a hot peer's Region if it is healthy, satisfies its rules, and still has the peer or leader on that store. */
function movableRegion(
  problem: HotRegionProblem,
  { regionId }: HotPeer,
  storeId: number,
): Region | undefined {
  const region = problem.regionOf(regionId);
  if (region === undefined || region.downPeers.length > 0 || !isReplicated(problem.view, region)) {
    return undefined;
  }
  const isStillOnStore =
    problem.resource === 'write-leader'
      ? region.leader?.storeId === storeId
      : peerOnStore(region, storeId) !== undefined;
  return isStillOnStore ? region : undefined;
}

function canSendSnapshot({ view, resource }: HotRegionProblem, region: Region): boolean {
  return resource === 'write-leader' || snapshotSenderFilter.select(view, region) === undefined;
}
