/** Finds the machines that the operand MACHINES of an edit names. */

import { tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import type { Node } from '../../model/description/nodes';
import { componentNames, componentOf } from '../../model/sizing/components';
import type { Proposal } from '../../workspace/proposal/proposal';
import { descriptionOf } from '../../workspace/proposal/proposal';
import { nodesOfDomain, nodesOfList } from './machines';

const messages = {
  noRole: tr('The cluster has no {role}.<cli> Add one first, with the edit `add {role}`.</cli>'),
  noNodes: tr('“{domain}” has no nodes.'),
  unknown: tr('{problem} A role such as `tikv`, or `all`, also names machines.'),
};

/** Returns the nodes of a failure domain, of a role or of `all`, in the order of the file. Commas join several. */
export function nodesNamed(proposal: Proposal, machines: string): Result<Node[]> {
  const { nodes } = descriptionOf(proposal);
  const items: [string, Node[]][] = [];
  for (const part of machines.split(',').filter((one) => one !== '')) {
    const role = part.toLowerCase();
    const ofRole = nodes.filter((node) => ['all', node.role, componentOf(node)].includes(role));
    if (ofRole.length === 0 && Object.hasOwn(componentNames, role)) return refused(messages.noRole, { role });
    const found = ofRole.length > 0 ? ({ ok: true, result: ofRole } as const) : nodesOfDomain(proposal, part);
    if (!found.ok) return part.includes('=') ? found : refused(messages.unknown, { problem: found.problem });
    items.push([part, found.result]);
  }
  return items.every(([, found]) => found.length === 0)
    ? refused(messages.noNodes, { domain: machines })
    : nodesOfList(proposal, items);
}

/** Returns the nodes with all others on their machines. */
export function withCohosted(proposal: Proposal, nodes: readonly Node[]): Node[] {
  const machines = new Set(nodes.map(({ machine }) => machine));
  return descriptionOf(proposal).nodes.filter(({ machine }) => machines.has(machine));
}
