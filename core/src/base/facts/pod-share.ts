/** What a Pod can request of a Kubernetes Node. */

import type { NodeShape } from './hardware';

const gib = 1024 ** 3;

/** Shares of the first so many GiB. Source: GKE documentation, "Plan node sizes". */
const memoryTiers = [
  { upTo: 4, reserved: 0.25 },
  { upTo: 8, reserved: 0.2 },
  { upTo: 16, reserved: 0.1 },
  { upTo: 128, reserved: 0.06 },
  { upTo: Number.POSITIVE_INFINITY, reserved: 0.02 },
];

/** Assumed for the eviction threshold and for DaemonSets, such as those of the network, the volumes and the logs. */
const daemons = { cores: 0.4, gib: 1 };

/**
 * The most that the only Pod of a Node may request, in round figures. The kubelet and the system keep the rest, and a Pod
 * that asks for it stays Pending. Source: Kubernetes documentation, "Reserve Compute Resources for System Daemons".
 */
export function podShareOf<Machine extends Omit<NodeShape, 'diskBytes'>>(node: Machine): Machine {
  const total = node.memoryBytes / gib;
  let memory = total - daemons.gib;
  memoryTiers.forEach(({ upTo, reserved }, at) => {
    memory -= reserved * Math.max(0, Math.min(total, upTo) - (memoryTiers[at - 1]?.upTo ?? 0));
  });
  // GKE keeps 80 millicores of the first four cores, and 0.25 % of the others.
  const cores = node.cpuCores * 0.9975 - 0.07 - daemons.cores;
  return { ...node, cpuCores: roundedDown(cores), memoryBytes: roundedDown(memory) * gib };
}

/** To whole numbers, and small ones to quarters. */
function roundedDown(amount: number): number {
  return amount >= 4 ? Math.floor(amount) : Math.max(0.25, Math.floor(amount * 4) / 4);
}
