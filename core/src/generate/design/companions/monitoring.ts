/** Chooses the machine for monitoring. Its size depends on the number of other nodes, so it is chosen last. */

import { sum } from '../../../base/collections/sum';
import { podShareOf } from '../../../base/facts/pod-share';
import type { CatalogueMachine } from '../../../input/formats/plan/plan';
import { monitoringNeeds } from '../../../model/budgets/monitoring';
import { storeComponents } from '../../../model/results/budget';
import { type DesignCandidate, nodeGroupsOf } from '../candidate';
import { costOf, mayRun } from '../catalogue';
import { machinesOfWantedGrade } from '../recommend/grades';
import { isForTests, type Wish } from '../wish';

/**
 * Adds a monitoring machine to a candidate, which is a proposed new cluster. Chooses the cheapest machine that is
 * large enough, or else the one that comes nearest. Returns undefined if all suitable machines are `banned`.
 *
 * The candidate stays unchanged if the catalogue has no machine for monitoring, or if it is a test cluster on
 * machines of the built-in catalogue. Monitoring then shares a machine with another component.
 */
export function withMonitoring(
  wish: Wish,
  candidate: DesignCandidate,
  banned: readonly CatalogueMachine[],
): DesignCandidate | undefined {
  const monitoringMachines = wish.machines.filter(
    (machine) => mayRun(machine, 'monitoring') && machine.available !== 0,
  );
  if (monitoringMachines.length === 0 || (isForTests(wish) && wish.plan.catalogue.length === 0))
    return candidate;
  const groups = nodeGroupsOf(wish, candidate);
  const storeGroups = groups.filter(({ component }) => storeComponents.includes(component));
  const needed = monitoringNeeds(
    sum(groups.map(({ nodes }) => nodes)),
    sum(storeGroups.map(({ nodes }) => nodes)),
    wish.plan,
  );
  // Returns the fraction of the need that a machine covers, for memory or for disk, whichever is lower. A Pod gets only
  // a part of its machine.
  const coverage = (machine: CatalogueMachine) => {
    const { memoryBytes, diskBytes } = wish.options.platform === 'kubernetes' ? podShareOf(machine) : machine;
    return Math.min(1, memoryBytes / needed.memoryBytes, diskBytes / needed.diskBytes);
  };
  const [machine] = machinesOfWantedGrade(wish, candidate, 'monitoring', monitoringMachines)
    .filter((option) => !banned.includes(option))
    .sort((a, b) => coverage(b) - coverage(a) || costOf(a) - costOf(b));
  return machine && { ...candidate, nodes: { ...candidate.nodes, monitoring: { machine, count: 1 } } };
}
