/** Plans what to buy now and what later: the fewest of a design's machines that last each quarter of the horizon. */

import { cents } from '../../../answers/size/bill';
import { countersOf } from '../../../answers/size/count-nodes';
import { holdsOf, missesFor } from '../../../answers/size/futures';
import { sum } from '../../../base/collections/sum';
import type { Steps } from '../../../base/steps';
import { grows } from '../../../model/capacity/limit/deciding';
import type { Description } from '../../../model/description/describe';
import { type Purchase, recommendedShare } from '../../../model/results/design-result';
import type { Component } from '../../../model/results/size-result';
import { accept } from '../accept';
import { leastCount } from '../arrangements';
import type { Found, Search } from '../attempt';
import { type Candidate, type Choice, groupsOf } from '../candidate';
import { filesOf } from '../files';
import { Room } from '../recommend/room';
import { nodesOn } from '../sharing';
import type { Wish } from '../wish';
import { inEveryZone } from './close-reads';

/**
 * The fractions of the futures to size each resource for, tried in order. They exceed the target for the whole
 * cluster, because all resources must be enough at once.
 */
const reserves = [0.9, 0.98];

/** An intermediate cluster on the way to the full design. */
interface InterimCluster {
  readonly cluster: Description;
  readonly counts: readonly { readonly component: Component; readonly count: number }[];
}

interface Lasting extends InterimCluster {
  readonly untilMonth: number;
}

/**
 * Returns the purchases in order of time; without growth there is only one. If a smaller cluster is refused, that
 * step is skipped and its nodes are bought earlier.
 */
export function* purchasesOf(wish: Wish, found: Found, search: Search): Steps<Purchase[]> {
  const { horizon } = wish.options;

  const quarters = grows(found.cluster.demand) ? [3, 2, 1].map((at) => Math.ceil((horizon * at) / 4)) : [];
  let next: Lasting = { cluster: found.cluster, counts: found.design.nodes, untilMonth: horizon };
  const stages = [next];
  // If the design is likely to last, every step must be too. Otherwise the steps follow the middle estimates.
  const isSafe = holdsOf(found.cluster, horizon) >= recommendedShare;
  for (const untilMonth of new Set(quarters.filter((month) => month < horizon))) {
    for (const share of isSafe ? reserves : [undefined]) {
      const trial: Wish = {
        ...wish,
        isTrial: true,
        options: { ...wish.options, horizon: untilMonth },
        reserve:
          share === undefined
            ? (demand) => demand
            : new Room(found.cluster.demand, untilMonth).reserve(missesFor(share)),
      };
      const stage = yield* smallerStage(trial, found, next, search);
      if (stage === undefined) break;
      if (isSafe && holdsOf(stage.cluster, untilMonth) < recommendedShare) continue;
      next = { ...stage, untilMonth };
      stages.unshift(next);
      break;
    }
  }
  return stages.map((stage, at) => purchaseOf(found, stage, stages[at - 1]));
}

/** Returns an accepted cluster with fewer nodes than `next` and no more of any component, or undefined. */
function* smallerStage(
  trial: Wish,
  found: Found,
  next: InterimCluster,
  search: Search,
): Steps<InterimCluster | undefined> {
  const isSmaller = (stage: Pick<InterimCluster, 'counts'>) => {
    const more = next.counts.map(({ component, count }) => count - countIn(stage, component));
    return more.every((count) => count >= 0) && sum(more) > 0;
  };
  if (found.candidate === undefined) {
    const grown = (yield* search(trial)).found;
    const stage = grown && { cluster: grown.cluster, counts: grown.design.nodes };
    return stage && isSmaller(stage) ? stage : undefined;
  }
  const candidate = fewerMachines(trial, found.cluster, found.candidate, next);
  const counts = groupsOf(trial, candidate).map(({ component, nodes }) => ({ component, count: nodes }));
  if (!isSmaller({ counts })) return undefined;
  const verdict = yield* accept(filesOf(trial, candidate), trial);
  return 'cause' in verdict ? undefined : { cluster: verdict.cluster, counts };
}

/** Returns the candidate with the numbers of machines that `size` counts for the trial's horizon. */
function fewerMachines(
  trial: Wish,
  cluster: Description,
  candidate: Candidate,
  next: InterimCluster,
): Candidate {
  const counters = countersOf(cluster, trial.reserve?.(cluster.demand) ?? cluster.demand);
  const outlook = { month: trial.options.horizon, end: 'mid' } as const;
  const places = candidate.places.length;
  const fewer = (role: 'tikv' | 'tidb' | 'tiflash', choice: Choice): Choice => {
    const nodes = counters.find(({ component }) => component === role)?.count(outlook);
    if (nodes === undefined) return choice;
    const each = nodesOn(trial, role, choice.machine);
    const needed = Math.max(leastCount(candidate, role), Math.ceil(nodes / each));
    const even =
      role === 'tikv' ? places * Math.ceil(needed / places) : inEveryZone(trial, places, role, needed);
    return { ...choice, count: Math.min(even, countIn(next, role) / each) };
  };
  const { tikv, tidb, tiflash } = candidate.nodes;
  const nodes = {
    ...candidate.nodes,
    tikv: fewer('tikv', tikv),
    tidb: fewer('tidb', tidb),
    ...(tiflash && { tiflash: fewer('tiflash', tiflash) }),
  };
  return { ...candidate, nodes };
}

function purchaseOf({ design }: Found, stage: Lasting, before: Lasting | undefined): Purchase {
  const { untilMonth, cluster } = stage;
  const costs = design.nodes.map(
    (one) => (one.costPerMonth * countIn(stage, one.component)) / (one.count || 1),
  );
  return {
    month: before?.untilMonth ?? 0,
    untilMonth,
    nodes: design.nodes.map(({ component, count: all, added }) => {
      const count = countIn(stage, component);
      return { component, count, added: count - (before ? countIn(before, component) : all - added) };
    }),
    machineCostPerMonth: cents(sum(costs)),
    holds: holdsOf(cluster, untilMonth),
  };
}

function countIn({ counts }: Pick<InterimCluster, 'counts'>, component: Component): number {
  return counts.find((one) => one.component === component)?.count ?? 0;
}
