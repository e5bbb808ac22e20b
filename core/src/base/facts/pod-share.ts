/** Estimates how much of a Kubernetes Node's CPU and memory a Pod can request. */

import { gib } from '../units/factors';
import type { NodeShape } from './hardware';

/**
 * Kubernetes reserves a Node's memory in tiers: 25 % of the first 4 GiB, 20 % of the next 4 GiB, and so on. Source: GKE
 * documentation, "Plan node sizes".
 */
const memoryTiers = [
  { upTo: 4, reserved: 0.25 },
  { upTo: 8, reserved: 0.2 },
  { upTo: 16, reserved: 0.1 },
  { upTo: 128, reserved: 0.06 },
  { upTo: Number.POSITIVE_INFINITY, reserved: 0.02 },
];

/** The assumed reserve for the eviction threshold and for DaemonSets, such as network, volume and log agents. */
const daemonReserve = { cores: 0.4, gib: 1 };

/**
 * Returns the CPU and memory that a Pod can request if it has a Node to itself, rounded down. The kubelet and the
 * system reserve the rest, and a Pod that requests more stays Pending. Source: Kubernetes documentation, "Reserve
 * Compute Resources for System Daemons".
 */
export function podShareOf<Machine extends Omit<NodeShape, 'diskBytes'>>(machine: Machine): Machine {
  const totalGib = machine.memoryBytes / gib;
  let availableGib = totalGib - daemonReserve.gib;
  memoryTiers.forEach(({ upTo, reserved }, index) => {
    availableGib -= reserved * Math.max(0, Math.min(totalGib, upTo) - (memoryTiers[index - 1]?.upTo ?? 0));
  });
  // GKE reserves 0.08 cores of the first four cores, and 0.25 % of each further core. That equals 0.25 % of all cores
  // plus 0.07 cores.
  const availableCores = machine.cpuCores * 0.9975 - 0.07 - daemonReserve.cores;
  return { ...machine, cpuCores: roundedDown(availableCores), memoryBytes: roundedDown(availableGib) * gib };
}

/** Returns the smallest Node, in whole cores and GiB, of which Pods can request this much. */
export function smallestNodeFor(requests: Omit<NodeShape, 'diskBytes'>): Omit<NodeShape, 'diskBytes'> {
  const node = {
    cpuCores: Math.ceil(requests.cpuCores),
    memoryBytes: Math.ceil(requests.memoryBytes / gib) * gib,
  };
  while (podShareOf(node).cpuCores < requests.cpuCores) node.cpuCores++;
  while (podShareOf(node).memoryBytes < requests.memoryBytes) node.memoryBytes += gib;
  return node;
}

/** Rounds down to a whole number. An amount below 4 is rounded down to quarters, but to no less than 0.25. */
function roundedDown(amount: number): number {
  return amount >= 4 ? Math.floor(amount) : Math.max(0.25, Math.floor(amount * 4) / 4);
}
