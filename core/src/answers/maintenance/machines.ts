/** Groups nodes into the machines that stop as a whole. */

import { groupBy } from '../../base/collections/maps';
import { sortedNaturally } from '../../base/collections/natural';
import type { Message } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import type { Node } from '../../model/description/nodes';
import type { MachineKind } from '../../model/results/maintenance-result';

export interface MaintainedMachine {
  /** The address, or on Kubernetes the name of the Node or the Pod. */
  readonly name: string;
  readonly kind: MachineKind;
  /** The nodes that stop. */
  readonly nodes: readonly Node[];
  /** False if only some processes are named, so that the machine itself and its other processes keep running. */
  readonly isWhole: boolean;
}

/** A Pod's Node counts only if kubectl shows it, because no command may act on a guess. */
function keyOf({ address, machine, kubernetesNode, id }: Node): string {
  return address !== undefined ? machine : kubernetesNode ? `node ${kubernetesNode}` : `pod ${id}`;
}

/**
 * Returns the machines of the `stopped` nodes, in the order of the files, and Nodes by name. `all` has every node that runs. The user has
 * named the `singled` nodes themselves, and not their machines.
 */
export function machinesOf(
  stopped: readonly Node[],
  all: readonly Node[],
  singled: ReadonlySet<Node> = new Set(),
): MaintainedMachine[] {
  const running = groupBy(all, keyOf);
  const machines = [...groupBy(stopped, keyOf)].map(([key, nodes]): MaintainedMachine => {
    const [{ address, kubernetesNode, machineName }] = nodes;
    return {
      name: kubernetesNode ?? machineName,
      kind: address !== undefined ? 'machine' : kubernetesNode ? 'node' : 'pod',
      nodes,
      isWhole: nodes.length === running.get(key)?.length && !nodes.some((node) => singled.has(node)),
    };
  });
  return machines.every(({ kind }) => kind === 'node')
    ? sortedNaturally(machines, ({ name }) => name)
    : machines;
}

/** Returns the TiKV on these machines. */
export function storesOf(machines: readonly MaintainedMachine[]): Node[] {
  return machines.flatMap(({ nodes }) => nodes.filter(({ role }) => role === 'tikv'));
}

/** Returns true if the machine is a Kubernetes Node that the steps drain. */
export function isDrained({ kind, isWhole }: MaintainedMachine): boolean {
  return kind === 'node' && isWhole;
}

/** Returns the names of at most three nodes, and counts the others. */
export function nodeNames(nodes: readonly Node[]): Message {
  return abbreviatedList(
    nodes.map(({ name }) => name),
    3,
  );
}
