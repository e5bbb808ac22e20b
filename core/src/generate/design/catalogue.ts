/** The machines to choose from, and what they cost. */

import { hoursOfMonth } from '../../answers/size/machines';
import { advisedShapes } from '../../base/facts/hardware';
import type { Template } from '../../base/messages/message';
import type { CatalogueMachine } from '../../input/formats/plan/plan';

export const roles = ['tikv', 'tidb', 'pd', 'tiflash'] as const;
export type Role = (typeof roles)[number];

export type Hardware = Pick<
  CatalogueMachine,
  'cpuCores' | 'memoryBytes' | 'diskBytes' | 'diskIops' | 'diskBytesPerSecond'
>;

const gib = 1024 ** 3;

export const relativeCosts: Template = {
  en: 'Costs are relative, not prices: a core, 8 GiB of memory and 250 GB of disk count 1 point each. For prices, use --catalogue aws or list your machines in a plan.',
  'zh-cn':
    '成本为相对值，不是价格：1 核、8 GiB 内存、250 GB 磁盘各计 1 点。如需价格，请使用 --catalogue aws，或在规划文件中列出机型。',
};

/** USD a month, or the points of `relativeCosts` for a machine without a price. */
export function costOf({ price, cpuCores, memoryBytes, diskBytes }: CatalogueMachine): number {
  return price === undefined ? cpuCores + memoryBytes / (8 * gib) + diskBytes / 250e9 : price * hoursOfMonth;
}

/** The machines that TiDB's documentation asks for in production, and larger ones. It advises at most 4 TB for a store. */
export function genericCatalogue(): CatalogueMachine[] {
  const disks = {
    pd: [200],
    tidb: [0],
    tikv: [500, 1000, 1500, 2000, 3000, 4000],
    tiflash: [1000, 2000, 4000],
  };
  return roles.flatMap((role) =>
    // One PD leads, so a larger load needs a larger machine.
    (role === 'pd' ? [1, 2, 4, 8] : role === 'tiflash' ? [1] : [1, 2]).flatMap((times) =>
      disks[role].map((gigabytes) => {
        const { cpuCores, memoryBytes } = advisedShapes.physical[role];
        return {
          name: `${role}-${times * cpuCores}c${role === 'tikv' || role === 'tiflash' ? `-${gigabytes / 1000}t` : ''}`,
          cpuCores: times * cpuCores,
          memoryBytes: times * (memoryBytes / 1e9) * gib,
          diskBytes: gigabytes * 1e9,
          for: [role],
        };
      }),
    ),
  );
}

/** Whether the catalogue allows it, and the machine has a disk where the role needs one. */
export function mayRun(machine: CatalogueMachine, role: string): boolean {
  return (machine.for?.includes(role) ?? true) && (role === 'tidb' || machine.diskBytes > 0);
}

/** Whether `a` has at least as much of everything as `b`. */
export function covers(a: Hardware, b: Hardware): boolean {
  return (['cpuCores', 'memoryBytes', 'diskBytes', 'diskIops', 'diskBytesPerSecond'] as const).every(
    (key) => (a[key] ?? Number.POSITIVE_INFINITY) >= (b[key] ?? Number.POSITIVE_INFINITY),
  );
}
