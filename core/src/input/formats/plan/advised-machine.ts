import { advisedShapes, type SizedRole } from '../../../base/facts/hardware';
import { printBytes } from '../../../base/units/print';

/** The machine that TiDB's documentation recommends for a component, as a plan writes it. */
export function advisedMachine(role: SizedRole): string {
  const { cpuCores, memoryBytes, diskBytes } = advisedShapes.physical[role];
  const disk = diskBytes === 0 ? '' : `, disk: ${printBytes(diskBytes)}`;
  return `{ cpu: ${cpuCores}, memory: ${printBytes(memoryBytes)}${disk} }`;
}
