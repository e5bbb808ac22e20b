/** Gives a proposed cluster all that it does not state itself: today's rules, policies, variables, version and running state. */

import { savedPath } from '../../base/text/rendered-path';
import { asRunning, undeployedStores, withoutOfflineMarks } from '../../input/cluster/as-running';
import type { Cluster, Role } from '../../input/cluster/cluster';
import { baseOf } from '../../input/cluster/described-in';
import type { Placement } from '../../input/cluster/placement';
import { isOnOrder } from '../../input/cluster/stand-ins';
import { withFormerSubnets } from '../../input/cluster/subnets';
import { variablesAfter } from '../../input/cluster/variables';
import { whyTooLarge } from '../../input/formats/count-limits';
import type { Plan } from '../../input/formats/plan/plan';
import { describeCluster } from '../../model/description/describe';
import { dataChangeOf } from '../../model/sizing/measured/data-change';
import { measurableNodes } from '../../model/sizing/measured/measured-on';
import { withSlashes } from '../paths';
import { type PlannedCluster, type PlannedClusters, withMachineTypes, withPlanApplied } from '../plans';
import { withTodaysPodLocations } from './pod-locations';
import { underProposedLoad, withChangedData } from './proposed-plan';
import { withTodaysState } from './todays-state';
import { withTodaysVolumes } from './todays-volumes';

/** Turns each cluster that has a base, or stores that are still to be deployed, into a proposal. */
export function withProposals(planned: PlannedClusters): PlannedClusters {
  const plans = new Map(planned.plans);
  // A base may itself have a base. `seen` ends a circle of them.
  const proposedOf = (cluster: Cluster, seen: readonly Cluster[]): Cluster => {
    const base = seen.includes(cluster) ? undefined : baseOf(cluster, planned.clusters);
    if (cluster.fragment) return cluster;
    const plan = plans.get(cluster);
    const proposed =
      base === undefined
        ? withAddedStores({ cluster, plan })
        : asProposed(
            { cluster: proposedOf(base, [...seen, cluster]), plan: plans.get(base) },
            { cluster, plan },
          );
    if (plan !== undefined) plans.set(proposed, withChangedData(plan, proposed));
    return proposed;
  };
  return { ...planned, clusters: planned.clusters.map((cluster) => proposedOf(cluster, [])), plans };
}

/**
 * Returns the cluster with the stores of its file that the dumps lack, if those were added later. A missing store may
 * also have been scaled in. So it only counts if it is on order, or if `observed.nodes` gives exactly the number of
 * stores that run.
 */
function withAddedStores(today: PlannedCluster): Cluster {
  const { cluster, plan } = today;
  const stores = undeployedStores(cluster);
  const roles = new Set(stores.flatMap((store) => (isOnOrder(store) ? [] : store.role)));
  const wasAdded = (role: Role) =>
    (role === 'tikv' || role === 'tiflash') &&
    plan?.observed.nodes?.[role]?.value === measurableNodes(asRunning(cluster), role).length;
  if (cluster.running === undefined || stores.length === 0 || ![...roles].every(wasAdded)) return cluster;
  const { proposed, ...after } = asProposed(today, { cluster: cluster.running.written, plan });
  return proposed === undefined ? cluster : { ...after, proposed: { ...proposed, deployed: cluster } };
}

/** Returns the `stated` cluster as it would run in the place of today's. Its plan must come from `proposedPlan`. */
export function asProposed(today: PlannedCluster, stated: PlannedCluster): Cluster {
  const running = todayUnder(today, stated.plan);
  const { version, tenants, tiflashStatements, assignments } = running.cluster;
  // A file cannot ask for a store's state, so only today's `offline: true` counts.
  const unmarked = withoutOfflineMarks(withFormerSubnets(stated.cluster, running.cluster), () => true);
  const own = withTodaysVolumes(unmarked, running.cluster, stated.plan);
  const placement = isCopy(own, today.cluster)
    ? own.placement
    : proposedPlacement(running.cluster.placement, own.placement);
  // Each Pod stays in today's location, unless the proposal's plan moves it.
  const written: Cluster = {
    ...(tenants && { tenants }),
    ...(tiflashStatements && { tiflashStatements }),
    ...withMachineTypes(withTodaysPodLocations(own, running.cluster, stated.plan?.sites ?? [])),
    ...(placement && { placement }),
    ...(assignments &&
      !isCopy(own, today.cluster) &&
      variablesAfter([...assignments, ...(own.assignments ?? [])])),
    ...(own.version.origin === 'default' && { version }),
  };
  // A cluster above the limits is never described.
  const isTooLarge = [running.cluster, own].some((cluster) => whyTooLarge(cluster) !== undefined);
  if (isTooLarge) return written;
  const hasOwnLoad = today.plan !== undefined && today.plan.workload !== stated.plan?.workload;
  const dataChange = hasOwnLoad
    ? dataChangeOf(describeCluster(today.cluster, today.plan).demand, stated.plan)
    : undefined;
  return withTodaysState(written, running, dataChange);
}

/**
 * Returns today's cluster under the load of a proposal's plan. If it has neither a plan nor dumps, that plan also gives
 * its hardware and its locations.
 */
export function todayUnder({ cluster, plan }: PlannedCluster, proposed: Plan | undefined): PlannedCluster {
  const borrowsPlan = plan === undefined && proposed !== undefined && cluster.running === undefined;
  return {
    cluster: borrowsPlan ? withBorrowedPlan(cluster, proposed) : cluster,
    plan: underProposedLoad(plan, proposed),
  };
}

/** Applies the plan of another version of the cluster. A version that the cluster states itself is kept. */
export function withBorrowedPlan(cluster: Cluster, plan: Plan): Cluster {
  const { version } = cluster;
  return { ...withPlanApplied(cluster, plan), ...(version.origin !== 'default' && { version }) };
}

/**
 * Returns true if a cluster is another copy or revision of today's folder: its topology has the same file name, and no
 * base. Such a folder states its rules and policies in full, so deleting their file removes them.
 */
function isCopy({ path, base }: Cluster, today: Cluster): boolean {
  const nameOf = (file: string) => withSlashes(savedPath(file)).split('/').at(-1);
  return base === undefined && nameOf(path) === nameOf(today.path);
}

/** Returns the proposal's own rules and policies. If it states no rules or no policies, it has today's. */
function proposedPlacement(todays: Placement | undefined, own: Placement | undefined): Placement | undefined {
  const todaysRules = todays?.ruleFiles.filter(({ isDump }) => isDump !== true) ?? [];
  if (todays === undefined || (todaysRules.length === 0 && !todays.statesPolicies)) return own;
  const rules = own?.ruleFiles.length ? own.ruleFiles : todaysRules;
  const withPolicies = own?.statesPolicies ? own : todays;
  const otherRuleWords = new Set(withPolicies.ruleFiles.flatMap(({ words }) => words));
  return {
    ...withPolicies,
    ruleFiles: rules,
    words: [
      ...withPolicies.words.filter((word) => !otherRuleWords.has(word)),
      ...rules.flatMap(({ isDump, words }) => (isDump ? [] : words)),
    ],
  };
}
