/** Finds the restarts that stop the service only because they come before the cluster has grown, or after it has shrunk. */

import { sum } from '../../../base/collections/sum';
import { matchesConstraints } from '../../../engines/placement/label-constraint';
import type { PdRule } from '../../../engines/placement/model/rule';
import { defaultRules } from '../../../engines/placement/rules/default-rules';
import { labelValue } from '../../../engines/placement/store/label';
import type { Description } from '../../../model/description/describe';
import type { Node } from '../../../model/description/nodes';
import { mainRulesOf } from '../../../model/description/placement/main-rules';
import type { Runbook } from '../runbook';

/** The fewest servers, members or voters of a Region with which one of them can restart. */
const fewestToSpareOne = { tidb: 2, pd: 3, tikv: 3 } as const;

type ServingRole = keyof typeof fewestToSpareOne;

/** Returns the number of voters that PD can place for the main data on these nodes. */
function placedVoters({ rules, view, stores, isKubernetes }: Description, ids: ReadonlySet<string>): number {
  const present = stores.flatMap(({ node, store }) => (ids.has(node.id) ? store : []));
  const placesFor = ({ labelConstraints, locationLabels, isolationLevel }: PdRule) => {
    const levels = locationLabels.slice(0, locationLabels.indexOf(isolationLevel) + 1);
    const places = present
      .filter((store) => matchesConstraints(store, labelConstraints))
      .map((store) => levels.map((level) => labelValue(store, level)).join('/') || store.id);
    // The labels of Pods may be unknown.
    return isKubernetes ? present.length : new Set(places).size;
  };
  const inForce = rules === undefined ? defaultRules(view.config.replication, false) : mainRulesOf(rules);
  const voters = inForce.map((rule) => (rule.role === 'learner' ? 0 : Math.min(rule.count, placesFor(rule))));
  return Math.min(present.length, sum(voters));
}

/** Returns true if a cluster that consists of `nodes` keeps serving while one node of the role restarts. */
export function sparesOne(
  role: ServingRole,
  described: Description,
  nodes: readonly Node[] = described.nodes,
): boolean {
  const ids = new Set(nodes.flatMap((node) => (node.role === role ? node.id : [])));
  return (role === 'tikv' ? placedVoters(described, ids) : ids.size) >= fewestToSpareOne[role];
}

/**
 * Returns the roles that a step at or after `fromIndex` restarts while they cannot spare a node, although they can
 * before or after the change. If no order avoids that, the simulation reports it.
 */
export function untimelyRestarts({ steps, states, start, sides }: Runbook, fromIndex: number): ServingRole[] {
  return (['tidb', 'pd', 'tikv'] as const).filter((role) => {
    const present = new Set(sides.today.described.nodes);
    const stopsService = steps.some(({ operations = [] }, index) =>
      operations.some(({ what, nodes, joins, leaves }) => {
        for (const node of joins) present.add(node);
        for (const node of leaves) present.delete(node);
        return (
          index >= fromIndex &&
          what === 'restart' &&
          nodes.some((node) => node.role === role) &&
          !sparesOne(role, (states[index - 1] ?? start).described, [...present])
        );
      }),
    );
    return stopsService && [sides.today, sides.wanted].some(({ described }) => sparesOne(role, described));
  });
}
