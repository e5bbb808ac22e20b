import type { Instance } from './cluster';
import type { RunningStore } from './running';

/** Returns PD's record of a store from the dumps, or undefined if there is none. */
type RunningOf = (instance: Instance) => RunningStore | undefined;

/**
 * Returns, for each store, the index of the first store on the same disk. Stores that share a disk compete for its
 * space, and each reports the same free space to PD.
 */
export function diskIndexesOf(instances: readonly Instance[], runningOf: RunningOf): readonly number[] {
  const indexesByMachine = new Map<string, readonly number[]>();
  return instances.map((instance, index) => {
    const machine = instance.host?.value ?? instance.id;
    const earlierIndexes = indexesByMachine.get(machine) ?? [];
    indexesByMachine.set(machine, [...earlierIndexes, index]);
    return earlierIndexes.find((other) => isOneDisk(instance, instances[other], runningOf)) ?? index;
  });
}

/**
 * Returns whether two stores of a machine share a disk. Uses the dumps if both stores are in them, and otherwise the
 * plan.
 */
function isOneDisk(a: Instance, b: Instance | undefined, runningOf: RunningOf): boolean {
  if (b === undefined) return false;
  const [dumpedA, dumpedB] = [runningOf(a), runningOf(b)];
  if (dumpedA !== undefined && dumpedB !== undefined) return reportsOneDisk(dumpedA, dumpedB);
  const disk = a.resources.sharedDisk;
  return disk !== undefined && disk === b.resources.sharedDisk;
}

/** Returns whether two stores report the same capacity and free space, and the used space covers the data of both. */
function reportsOneDisk(a: RunningStore, b: RunningStore): boolean {
  const [capacity, available] = [a.capacityBytes?.value, a.availableBytes?.value];
  if (capacity === undefined || available === undefined || capacity !== b.capacityBytes?.value) return false;
  const freeSpaceDiffers = Math.abs(available - (b.availableBytes?.value ?? 0)) > capacity / 100;
  const dataOfBoth = (a.usedBytes?.value ?? 0) + (b.usedBytes?.value ?? 0);
  // The occupied space may be up to 2 % less than the stores report, to allow for the file system's accounting.
  return !freeSpaceDiffers && dataOfBoth > 0 && capacity - available >= dataOfBoth * 0.98;
}
