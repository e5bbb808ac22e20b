/**
 * Plans which of a design's machines to buy now and which later. For each quarter of the horizon, it finds the fewest
 * machines that are enough until that quarter ends. A step is the cluster after one purchase.
 */

import { countersOf } from '../../../answers/size/count-nodes';
import { allowedMisses, holdingShareOf } from '../../../answers/size/futures';
import { sum } from '../../../base/collections/sum';
import type { Steps } from '../../../base/steps';
import { hasGrowth } from '../../../model/capacity/limit/deciding';
import type { Description } from '../../../model/description/describe';
import { type DesignPurchase, recommendedShare } from '../../../model/results/design-result';
import type { Component } from '../../../model/results/size-result';
import { acceptOrRefuse } from '../accept';
import { minMachineCount } from '../arrangements';
import type { DesignSearch, FoundDesign } from '../attempt';
import { type DesignCandidate, type MachineChoice, nodeGroupsOf } from '../candidate';
import { candidateFiles } from '../files';
import { FutureLoads } from '../recommend/future-loads';
import { nodesPerMachineOf } from '../sharing';
import { likelihoodOf, type Wish } from '../wish';
import { roundedUpForCloseReads } from './close-reads';

/**
 * Each resource is sized to be enough in this fraction of the futures. The values are tried in order. They exceed
 * `recommendedShare`, the target for the whole cluster, because all resources must be enough at once.
 */
const coveredShares = [0.9, 0.98];

/** An intermediate cluster on the way to the full design. */
interface InterimCluster {
  readonly described: Description;
  readonly counts: readonly { readonly component: Component; readonly count: number }[];
}

/** A step, with the month until which its nodes are enough. */
interface PurchaseStep extends InterimCluster {
  readonly untilMonth: number;
}

/**
 * Returns the purchases in order of time; without growth there is only one. If a quarter's smaller cluster fails the
 * design checks, the next larger cluster is bought earlier instead.
 */
export function* purchasesOf(wish: Wish, found: FoundDesign, search: DesignSearch): Steps<DesignPurchase[]> {
  const { horizon } = wish.options;

  // Machines that the roles share are the fewest that will do, and cannot be bought role by role.
  const quarterEnds =
    hasGrowth(found.described.demand) && !found.candidate?.isAllShared
      ? [3, 2, 1].map((quarter) => Math.ceil((horizon * quarter) / 4))
      : [];
  let next: PurchaseStep = { described: found.described, counts: found.design.nodes, untilMonth: horizon };
  const steps = [next];
  // The steps are computed backwards from the full design. If that design is enough in at least `recommendedShare` of
  // the futures, every step must reach that share too. Otherwise the steps are sized for the middle estimates.
  const isLikelyToLast = likelihoodOf(wish, found.described) >= recommendedShare;
  for (const untilMonth of new Set(quarterEnds.filter((month) => month < horizon))) {
    for (const share of isLikelyToLast ? coveredShares : [undefined]) {
      const trial: Wish = {
        ...wish,
        isTrial: true,
        options: { ...wish.options, horizon: untilMonth },
        // `reserve` raises the demand so that it covers this share of the futures.
        reserve:
          share === undefined
            ? (demand) => demand
            : new FutureLoads(found.described.demand, untilMonth, wish.costs).reserve(allowedMisses(share)),
      };
      const step = yield* smallerStep(trial, found, next, search);
      if (step === undefined) break;
      if (isLikelyToLast && likelihoodOf(trial, step.described) < recommendedShare) continue;
      next = { ...step, untilMonth };
      steps.unshift(next);
      break;
    }
  }
  return steps.map((step, index) => purchaseOf(found, step, steps[index - 1]));
}

/**
 * Returns a cluster that passes all checks and is smaller than `next`: at least one component has fewer nodes, and none
 * has more. Returns undefined if there is no such cluster.
 */
function* smallerStep(
  trial: Wish,
  found: FoundDesign,
  next: InterimCluster,
  search: DesignSearch,
): Steps<InterimCluster | undefined> {
  const isSmaller = (step: Pick<InterimCluster, 'counts'>) => {
    const surpluses = next.counts.map(({ component, count }) => count - countIn(step, component));
    return surpluses.every((count) => count >= 0) && sum(surpluses) > 0;
  };
  // Only a design for a new cluster has a `candidate`, a list of machines that can be reduced. For a design that adds
  // nodes to today's cluster, run the search again with the trial's shorter horizon.
  if (found.candidate === undefined) {
    const grownDesign = (yield* search(trial)).found;
    const step = grownDesign && { described: grownDesign.described, counts: grownDesign.design.nodes };
    return step && isSmaller(step) ? step : undefined;
  }
  const candidate = fewerMachines(trial, found.described, found.candidate, next);
  const counts = nodeGroupsOf(trial, candidate).map(({ component, nodes }) => ({ component, count: nodes }));
  if (!isSmaller({ counts })) return undefined;
  const verdict = yield* acceptOrRefuse(candidateFiles(trial, candidate), trial);
  return 'cause' in verdict ? undefined : { described: verdict.described, counts };
}

/**
 * Reduces the candidate's machine counts to what `size` requires for the trial's horizon. The counts in `next` are
 * upper limits.
 */
export function fewerMachines(
  trial: Wish,
  described: Description,
  candidate: DesignCandidate,
  next: Pick<InterimCluster, 'counts'>,
): DesignCandidate {
  const counters = countersOf(described, trial.reserve?.(described.demand) ?? described.demand);
  const outlook = { month: trial.options.horizon, end: 'mid' } as const;
  const domainCount = candidate.domains.length;
  const reducedChoice = (role: 'tikv' | 'tidb' | 'tiflash', choice: MachineChoice): MachineChoice => {
    const nodes = counters.find(({ component }) => component === role)?.count(outlook);
    if (nodes === undefined) return choice;
    const nodesPerMachine = nodesPerMachineOf(trial, role, choice.machine);
    const needed = Math.max(minMachineCount(candidate, role), Math.ceil(nodes / nodesPerMachine));
    const evenlySpread =
      role === 'tikv'
        ? domainCount * Math.ceil(needed / domainCount)
        : roundedUpForCloseReads(trial, domainCount, role, needed);
    return { ...choice, count: Math.min(evenlySpread, countIn(next, role) / nodesPerMachine) };
  };
  const { tikv, tidb, tiflash } = candidate.nodes;
  const nodes = {
    ...candidate.nodes,
    tikv: reducedChoice('tikv', tikv),
    tidb: reducedChoice('tidb', tidb),
    ...(tiflash && { tiflash: reducedChoice('tiflash', tiflash) }),
  };
  return { ...candidate, nodes };
}

function purchaseOf(
  { design }: FoundDesign,
  step: PurchaseStep,
  previous: PurchaseStep | undefined,
): DesignPurchase {
  const { untilMonth, described } = step;
  return {
    month: previous?.untilMonth ?? 0,
    untilMonth,
    nodes: design.nodes.map(({ component, count: finalCount, added }) => {
      const count = countIn(step, component);
      return {
        component,
        count,
        // The first step is compared with the nodes that exist today, which are `finalCount - added`.
        added: count - (previous ? countIn(previous, component) : finalCount - added),
      };
    }),
    holds: holdingShareOf(described, untilMonth),
    holdsAtAssumedCost: holdingShareOf(described, untilMonth, 'assumed'),
  };
}

function countIn({ counts }: Pick<InterimCluster, 'counts'>, component: Component): number {
  return counts.find((entry) => entry.component === component)?.count ?? 0;
}
