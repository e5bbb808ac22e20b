/** The machines to choose from, and what they cost. */

import { hoursOfMonth } from '../../answers/size/machines';
import { advisedShapes, companionRoles, testShapes } from '../../base/facts/hardware';
import { tr } from '../../base/messages/message';
import type { CatalogueMachine } from '../../input/formats/plan/plan';

export const roles = ['tikv', 'tidb', 'pd', 'tiflash', ...companionRoles] as const;
export type Role = (typeof roles)[number];

export type Hardware = Pick<
  CatalogueMachine,
  'cpuCores' | 'memoryBytes' | 'diskBytes' | 'diskIops' | 'diskBytesPerSecond'
>;

const gib = 1024 ** 3;

export const relativeCosts = tr(
  'Costs are relative, not prices. For prices, use --catalogue aws or list your machines in a plan.',
);

export const costPoints = tr('A core, 8 GiB of memory and 250 GB of disk count 1 point each.');

/** USD a month, or the `costPoints` for a machine without a price. */
export function costOf({ price, cpuCores, memoryBytes, diskBytes }: CatalogueMachine): number {
  return price === undefined ? cpuCores + memoryBytes / (8 * gib) + diskBytes / 250e9 : price * hoursOfMonth;
}

/** Gigabytes for TiDB's logs and for the sorting of ADD INDEX and IMPORT INTO. Their budget ends at 137 GB. */
export const tidbGigabytes = 150;

/** Each is so many times the machine for production, with disks of so many gigabytes. A store has at most 4 TB, as advised. */
const genericSizes: Readonly<
  Record<Role, readonly (readonly [times: number, gigabytes: readonly number[]])[]>
> = {
  tikv: [
    [1, [500, 1000, 1500, 2000, 3000, 4000]],
    [2, [500, 1000, 1500, 2000, 3000, 4000]],
  ],
  tidb: [
    [1, [tidbGigabytes]],
    [2, [tidbGigabytes]],
  ],
  // One PD leads and one Prometheus scrapes, so a larger cluster needs larger machines for them.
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

/** The machines that TiDB's documentation asks for in production, and larger ones. */
export function genericCatalogue(): CatalogueMachine[] {
  return roles.flatMap((role) =>
    genericSizes[role].flatMap(([times, disks]) =>
      disks.map((gigabytes) => genericMachine(role, advisedShapes.physical[role], times, gigabytes)),
    ),
  );
}

/** The smaller machines that it documents for tests. */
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
  role: Role,
  { cpuCores, memoryBytes }: Pick<Hardware, 'cpuCores' | 'memoryBytes'>,
  times: number,
  gigabytes: number,
): CatalogueMachine {
  const hasOneDisk = role === 'tidb' || role === 'pd' || role === 'tiproxy';
  return {
    name: `${role}-${times * cpuCores}c${hasOneDisk ? '' : `-${gigabytes / 1000}t`}`,
    cpuCores: times * cpuCores,
    memoryBytes: times * (memoryBytes / 1e9) * gib,
    diskBytes: gigabytes * 1e9,
    for: [role],
  };
}

/** Whether the catalogue allows it, and the machine has a disk where the role needs one. Monitoring takes only those that name it. */
export function mayRun(machine: CatalogueMachine, role: string): boolean {
  const needsDisk = role !== 'tidb' && role !== 'tiproxy';
  return (machine.for?.includes(role) ?? role !== 'monitoring') && (!needsDisk || machine.diskBytes > 0);
}

/** Whether `a` has at least as much of everything as `b`. */
export function covers(a: Hardware, b: Hardware): boolean {
  return (['cpuCores', 'memoryBytes', 'diskBytes', 'diskIops', 'diskBytesPerSecond'] as const).every(
    (key) => (a[key] ?? Number.POSITIVE_INFINITY) >= (b[key] ?? Number.POSITIVE_INFINITY),
  );
}
