/** Lists the generic machines that a design chooses from, and computes what a machine costs. */

import { advisedShapes, companionRoles, testShapes } from '../../base/facts/hardware';
import { tr } from '../../base/messages/message';
import { gib, hoursPerMonth } from '../../base/units/factors';
import type { CatalogueMachine } from '../../input/formats/plan/plan';

export const roles = ['tikv', 'tidb', 'pd', 'tiflash', ...companionRoles] as const;
export type DesignRole = (typeof roles)[number];

export type CatalogueHardware = Pick<
  CatalogueMachine,
  'cpuCores' | 'memoryBytes' | 'diskBytes' | 'diskIops' | 'diskBytesPerSecond'
>;

export const relativeCostsNote = tr(
  'Costs are relative, not prices.<cli> For prices, use --catalogue aws or gcp, or list machines in a plan file.</cli>',
);

export const costPoints = tr('A core, 8 GiB of memory and 250 GB of disk count 1 point each.');

/** Returns the cost in USD a month, or in points (see `costPoints`) for a machine without a price. */
export function costOf({ price, cpuCores, memoryBytes, diskBytes }: CatalogueMachine): number {
  return price === undefined ? cpuCores + memoryBytes / (8 * gib) + diskBytes / 250e9 : price * hoursPerMonth;
}

/** The disk of a TiDB machine in GB. Logs and the temporary sort files of ADD INDEX and IMPORT INTO need up to 137 GB. */
export const tidbGigabytes = 150;

/**
 * The generic machines of each role. In an entry, `times` multiplies the cores and memory that TiDB's documentation
 * advises for production, and `gigabytes` lists the disk sizes to offer. A store has at most the advised 4 TB.
 */
const genericSizes: Readonly<
  Record<DesignRole, readonly (readonly [times: number, gigabytes: readonly number[]])[]>
> = {
  tikv: [
    [1, [500, 1000, 1500, 2000, 3000, 4000]],
    [2, [500, 1000, 1500, 2000, 3000, 4000]],
  ],
  tidb: [
    [1, [tidbGigabytes]],
    [2, [tidbGigabytes]],
  ],
  // A single PD leader and a single Prometheus do all the work, so a larger cluster needs larger machines for them.
  pd: [
    [1, [200]],
    [2, [200]],
    [4, [200]],
    [8, [200]],
  ],
  monitoring: [
    [1, [500, 1000]],
    [2, [2000]],
    [4, [4000]],
    [8, [8000]],
    [16, [16_000]],
  ],
  tiflash: [[1, [1000, 2000, 4000]]],
  tiproxy: [
    [1, [0]],
    [2, [0]],
  ],
  ticdc: [[1, [500, 2000]]],
};

/** Returns the machines that TiDB's documentation asks for in production, and larger ones. */
export function genericCatalogue(): CatalogueMachine[] {
  return roles.flatMap((role) =>
    genericSizes[role].flatMap(([multiple, disks]) =>
      disks.map((gigabytes) => genericMachine(role, advisedShapes.physical[role], multiple, gigabytes)),
    ),
  );
}

/** Returns the smaller machines that TiDB documents for tests. */
export function genericTestMachines(): CatalogueMachine[] {
  const disks = {
    tikv: [200, 500, 1000, 2000],
    tidb: [tidbGigabytes],
    pd: [200],
    tiflash: [200, 1000],
    tiproxy: [0],
    ticdc: [200],
  };
  return roles.flatMap((role) =>
    role === 'monitoring'
      ? []
      : disks[role].map((gigabytes) => genericMachine(role, testShapes[role], 1, gigabytes)),
  );
}

function genericMachine(
  role: DesignRole,
  { cpuCores, memoryBytes }: Pick<CatalogueHardware, 'cpuCores' | 'memoryBytes'>,
  multiple: number,
  gigabytes: number,
): CatalogueMachine {
  // These roles are offered with a single disk size, so their names omit it.
  const hasOneDiskSize = role === 'tidb' || role === 'pd' || role === 'tiproxy';
  return {
    name: `${role}-${multiple * cpuCores}c${hasOneDiskSize ? '' : `-${gigabytes / 1000}t`}`,
    cpuCores: multiple * cpuCores,
    // The documentation gives GB, but memory is sold in GiB.
    memoryBytes: multiple * (memoryBytes / 1e9) * gib,
    diskBytes: gigabytes * 1e9,
    for: [role],
  };
}

/**
 * Returns true if the catalogue allows the role on the machine, and the machine has a disk if the role needs one. A
 * machine without `for` may run every role except monitoring.
 */
export function mayRun(machine: CatalogueMachine, role: string): boolean {
  const needsDisk = role !== 'tidb' && role !== 'tiproxy';
  return (machine.for?.includes(role) ?? role !== 'monitoring') && (!needsDisk || machine.diskBytes > 0);
}

/** Returns true if `a` has at least as much of every resource as `b`. An unstated disk speed counts as unlimited. */
export function hasAtLeastResourcesOf(a: CatalogueHardware, b: CatalogueHardware): boolean {
  return (['cpuCores', 'memoryBytes', 'diskBytes', 'diskIops', 'diskBytesPerSecond'] as const).every(
    (key) => (a[key] ?? Number.POSITIVE_INFINITY) >= (b[key] ?? Number.POSITIVE_INFINITY),
  );
}
