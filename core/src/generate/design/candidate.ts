/**
 * Defines a *candidate*: a possible new cluster, with its machines, nodes and cost. A candidate starts from an
 * `Arrangement` (the failure domains, replicas and components) and adds a choice of machines.
 */

import { scheduledNodes } from '../../answers/size/prices/scheduled-nodes';
import { sum } from '../../base/collections/sum';
import type { CatalogueMachine } from '../../input/formats/plan/plan';
import type { Component } from '../../model/results/size-result';
import { type Arrangement, rolesOf } from './arrangements';
import { costOf, type DesignRole, roles } from './catalogue';
import { nodesPerMachineOf } from './sharing';
import type { Wish } from './wish';

/** The kind and the number of machines for one role. */
export interface MachineChoice {
  readonly machine: CatalogueMachine;
  /** The number of machines. They are spread evenly over the failure domains, and the first domains take the remainder. */
  readonly count: number;
}

export interface DesignCandidate extends Arrangement {
  /**
   * The choice for each role. If PD runs on TiDB's machines, its choice is TiDB's machine with a count of 0.
   * With `isAllShared`, TiDB's count is 0 too.
   * TiFlash's Write and Compute Nodes use one kind of machine.
   */
  readonly nodes: Readonly<
    Record<'tikv' | 'tidb' | 'pd', MachineChoice> & Partial<Record<DesignRole, MachineChoice>>
  >;
}

/** Builds a candidate from a choice for each role. Returns undefined if a role of the arrangement has no choice. */
export function candidateOf(
  arrangement: Arrangement,
  choiceOf: (role: DesignRole) => MachineChoice | undefined,
): DesignCandidate | undefined {
  const nodes: Partial<Record<DesignRole, MachineChoice>> = {};
  for (const role of rolesOf(arrangement)) {
    const choice = choiceOf(role);
    if (choice === undefined) return undefined;
    nodes[role] = choice;
  }
  // If PD has no choice of its own, it runs on TiDB's machines.
  const { tikv, tidb, pd = tidb && { ...tidb, count: 0 } } = nodes;
  return tikv && tidb && pd && { ...arrangement, nodes: { ...nodes, tikv, tidb, pd } };
}

export function choicesOf({ nodes }: DesignCandidate): (MachineChoice & { readonly role: DesignRole })[] {
  return roles.flatMap((role) => {
    const choice = nodes[role];
    return choice === undefined ? [] : [{ ...choice, role }];
  });
}

/** The nodes of one component, and the machines that they run on. */
export interface DesignedNodes {
  readonly role: DesignRole;
  readonly component: Component;
  readonly machine: CatalogueMachine;
  /**
   * The number of nodes. It differs from `machines` if a machine runs several stores, or if PD has no machines of its
   * own.
   */
  readonly nodes: number;
  readonly machines: number;
  /** The monthly cost. Compute Nodes are paid only for the hours in the plan's schedule. */
  readonly cost: number;
}

export function nodeGroupsOf(wish: Wish, candidate: DesignCandidate): DesignedNodes[] {
  return choicesOf(candidate).flatMap(({ role, machine, count }) => {
    const besideTikv = role === 'tidb' && candidate.isAllShared ? candidate.nodes.tikv.count : undefined;
    const nodeCount = role === 'pd' ? candidate.replicas : besideTikv;
    const group = (component: Component, machines: number, paidMachines = machines): DesignedNodes => ({
      role,
      component,
      machine,
      nodes: nodeCount ?? machines * nodesPerMachineOf(wish, role, machine),
      machines,
      cost: paidMachines * costOf(machine),
    });
    if (role !== 'tiflash' || !candidate.tiflash?.computeNodes) return [group(role, count)];
    // TiFlash is on S3, so `count` covers both Write Nodes and Compute Nodes. `tiflash.stores` is the number of Write
    // Nodes.
    const computeNodeCount = count - candidate.tiflash.stores;
    const paidMachines = wish.plan.computeNodes.length === 0 ? computeNodeCount : scheduledNodes(wish.plan);
    return [
      group('tiflash-write', count - computeNodeCount),
      group('tiflash-compute', computeNodeCount, paidMachines),
    ];
  });
}

/** Returns the monthly cost of all machines of a candidate. */
export function machineCost(wish: Wish, candidate: DesignCandidate): number {
  return sum(nodeGroupsOf(wish, candidate).map(({ cost }) => cost));
}
