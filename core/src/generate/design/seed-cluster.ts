/**
 * Builds a seed: the smallest cluster that uses a given type of machine. To count the machines that a design needs, the
 * seed is sized as in the `size` command.
 */

import { countersOf } from '../../answers/size/count-nodes';
import type { Description } from '../../model/description/describe';
import { type Arrangement, minMachineCount } from './arrangements';
import { type Choice, candidateOf } from './candidate';
import { genericCatalogue, type Hardware, mayRun, type Role } from './catalogue';
import { describeCandidate } from './files';
import { machinesOfWantedGrade } from './recommend/grades';
import type { Wish } from './wish';

/** The minimum disk of a Write Node. Source: TiDB documentation, tiflash-disaggregated-and-s3. */
export const writeNodeDiskBytes = 200e9;

/**
 * Describes a cluster with the minimum number of nodes: `role` on this hardware, and the other roles on generic
 * machines.
 */
export function seedCluster(
  wish: Wish,
  arrangement: Arrangement,
  role: Role,
  hardware: Hardware,
): Description {
  const choice = (seedRole: Role): Choice => ({
    machine: {
      ...(seedRole === role
        ? hardware
        : (genericCatalogue().find((one) => one.for?.includes(seedRole)) ?? hardware)),
      name: seedRole,
    },
    count: minMachineCount(arrangement, seedRole),
  });
  const candidate = candidateOf(arrangement, choice);
  if (candidate === undefined) throw new Error('no machine was chosen for a role');
  return describeCandidate(wish, candidate);
}

/**
 * Returns the arrangement with enough TiFlash Write Nodes for the writes. The design search never changes this count,
 * so it is cautious. It assumes the high estimate of the load, and the usable machine with the fewest cores.
 */
export function withWriteNodes(wish: Wish, arrangement: Arrangement): Arrangement {
  const { tiflash } = arrangement;
  if (!tiflash?.computeNodes) return arrangement;
  const usable = wish.machines.filter((one) => mayRun(one, 'tiflash') && one.diskBytes >= writeNodeDiskBytes);
  const [machine] = machinesOfWantedGrade(wish, arrangement, 'tiflash', usable).toSorted(
    (a, b) => a.cpuCores - b.cpuCores,
  );
  if (machine === undefined) return arrangement;
  const seed = seedCluster(wish, arrangement, 'tiflash', machine);
  const counter = countersOf(seed, seed.demand).find(({ component }) => component === 'tiflash-write');
  const stores = counter?.count({ month: wish.options.horizon, end: 'high' }) ?? 0;
  return { ...arrangement, tiflash: { ...tiflash, stores: Math.max(stores, tiflash.stores) } };
}
