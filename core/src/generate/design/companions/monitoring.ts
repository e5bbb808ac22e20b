/** Chooses the machine for monitoring. Its size depends on the number of other nodes, so it is chosen last. */

import { sum } from '../../../base/collections/sum';
import { podShareOf } from '../../../base/facts/pod-share';
import type { CatalogueMachine } from '../../../input/formats/plan/plan';
import { monitoringNeeds } from '../../../model/budgets/monitoring';
import { storeComponents } from '../../../model/results/budget';
import { type Candidate, groupsOf } from '../candidate';
import { costOf, mayRun } from '../catalogue';
import { graded } from '../recommend/grades';
import { isForTests, type Wish } from '../wish';

/**
 * Adds the cheapest monitoring machine that is large enough, or else the largest; `size` then reports what it lacks.
 * If the catalogue has no such machine, or in a test cluster, monitoring shares a machine. Returns undefined if all
 * suitable machines are `banned`.
 */
export function withMonitoring(
  wish: Wish,
  candidate: Candidate,
  banned: readonly CatalogueMachine[],
): Candidate | undefined {
  const listed = wish.machines.filter((machine) => mayRun(machine, 'monitoring') && machine.available !== 0);
  if (listed.length === 0 || (isForTests(wish) && wish.plan.catalogue.length === 0)) return candidate;
  const groups = groupsOf(wish, candidate);
  const stores = groups.filter(({ component }) => storeComponents.includes(component));
  const needed = monitoringNeeds(
    sum(groups.map(({ nodes }) => nodes)),
    sum(stores.map(({ nodes }) => nodes)),
    wish.plan,
  );
  const coverage = (machine: CatalogueMachine) => {
    const { memoryBytes, diskBytes } = wish.options.platform === 'kubernetes' ? podShareOf(machine) : machine;
    return Math.min(1, memoryBytes / needed.memoryBytes, diskBytes / needed.diskBytes);
  };
  const [machine] = graded(wish, candidate, 'monitoring', listed)
    .filter((one) => !banned.includes(one))
    .sort((a, b) => coverage(b) - coverage(a) || costOf(a) - costOf(b));
  return machine && { ...candidate, nodes: { ...candidate.nodes, monitoring: { machine, count: 1 } } };
}
