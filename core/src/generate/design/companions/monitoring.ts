/** The machine for monitoring. It follows from the number of the other nodes, so it is chosen last. */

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
 * The candidate with the cheapest machine that is large enough, else with the largest: `size` then says what it lacks.
 * Where the catalogue has none for it, and in a test cluster, monitoring shares a machine. Undefined where all are `banned`.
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
