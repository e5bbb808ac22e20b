/** Defines a candidate, which is a new cluster that may be proposed: its machines, their nodes and their cost. */

import { scheduledNodes } from '../../answers/size/machines';
import { sum } from '../../base/collections/sum';
import type { CatalogueMachine } from '../../input/formats/plan/plan';
import type { Component } from '../../model/results/size-result';
import { type Arrangement, rolesOf } from './arrangements';
import { costOf, type Role, roles } from './catalogue';
import { nodesOn } from './sharing';
import type { Wish } from './wish';

export interface Choice {
  readonly machine: CatalogueMachine;
  /** The number of machines. They are spread evenly over the places, and the first places take the remainder. */
  readonly count: number;
}

export interface Candidate extends Arrangement {
  /**
   * The choice for each role. A shared PD has TiDB's machine with a count of 0. Write and Compute Nodes use one kind
   * of machine.
   */
  readonly nodes: Readonly<Record<'tikv' | 'tidb' | 'pd', Choice> & Partial<Record<Role, Choice>>>;
}

/** Builds a candidate from a choice for each role. Returns undefined if a role of the arrangement has no choice. */
export function candidateOf(
  arrangement: Arrangement,
  choiceOf: (role: Role) => Choice | undefined,
): Candidate | undefined {
  const nodes: Partial<Record<Role, Choice>> = {};
  for (const role of rolesOf(arrangement)) {
    const choice = choiceOf(role);
    if (choice === undefined) return undefined;
    nodes[role] = choice;
  }
  const { tikv, tidb, pd = tidb && { ...tidb, count: 0 } } = nodes;
  return tikv && tidb && pd && { ...arrangement, nodes: { ...nodes, tikv, tidb, pd } };
}

export function choicesOf({ nodes }: Candidate): (Choice & { readonly role: Role })[] {
  return roles.flatMap((role) => {
    const choice = nodes[role];
    return choice === undefined ? [] : [{ ...choice, role }];
  });
}

/** The nodes of one component, as `size` divides the cluster. */
export interface NodeGroup {
  readonly role: Role;
  readonly component: Component;
  readonly machine: CatalogueMachine;
  readonly nodes: number;
  readonly machines: number;
  /** The monthly cost. Compute Nodes are paid only for the hours in the plan's schedule. */
  readonly cost: number;
}

export function groupsOf(wish: Wish, candidate: Candidate): NodeGroup[] {
  return choicesOf(candidate).flatMap(({ role, machine, count }) => {
    const group = (component: Component, machines: number, running = machines): NodeGroup => ({
      role,
      component,
      machine,
      nodes: role === 'pd' ? candidate.replicas : machines * nodesOn(wish, role, machine),
      machines,
      cost: running * costOf(machine),
    });
    if (role !== 'tiflash' || !candidate.tiflash?.computeNodes) return [group(role, count)];
    // The arrangement fixes the number of Write Nodes, and the search finds the number of Compute Nodes.
    const computing = count - candidate.tiflash.stores;
    const running = wish.plan.computeNodes.length === 0 ? computing : scheduledNodes(wish.plan);
    return [group('tiflash-write', count - computing), group('tiflash-compute', computing, running)];
  });
}

/** Returns the monthly cost of all machines of a candidate. */
export function machineCost(wish: Wish, candidate: Candidate): number {
  return sum(groupsOf(wish, candidate).map(({ cost }) => cost));
}
