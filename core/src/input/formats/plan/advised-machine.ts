import { advisedShapes, type SizedRole } from '../../../base/facts/hardware';
import { printBytes } from '../../../base/units/print';

/** Returns the machine that TiDB's documentation recommends for a component, as YAML for a plan. */
export function advisedMachine(role: SizedRole): string {
  // `physical` is the default sizing profile. Each profile has its own recommended hardware.
  const { cpuCores, memoryBytes, diskBytes } = advisedShapes.physical[role];
  const disk = diskBytes === 0 ? '' : `, disk: ${printBytes(diskBytes)}`;
  return `{ cpu: ${cpuCores}, memory: ${printBytes(memoryBytes)}${disk} }`;
}
