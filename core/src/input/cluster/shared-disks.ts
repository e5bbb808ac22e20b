/** Finds the stores that share a disk. They compete for its space, and each reports the same free space to PD. */
import type { Instance } from './cluster';
import type { RunningStore } from './running';

type RunningOf = (instance: Instance) => RunningStore | undefined;

/** Returns, for each store, the index of the first store on the same disk. */
export function disksOf(instances: readonly Instance[], runningOf: RunningOf): readonly number[] {
  const onMachine = new Map<string, readonly number[]>();
  return instances.map((instance, at) => {
    const machine = instance.host?.value ?? instance.id;
    const before = onMachine.get(machine) ?? [];
    onMachine.set(machine, [...before, at]);
    return before.find((other) => isOneDisk(instance, instances[other], runningOf)) ?? at;
  });
}

function isOneDisk(a: Instance, b: Instance | undefined, runningOf: RunningOf): boolean {
  if (b === undefined) return false;
  const [inA, inB] = [runningOf(a), runningOf(b)];
  if (inA !== undefined && inB !== undefined) return reportsOneDisk(inA, inB);
  const disk = a.resources.sharedDisk;
  return disk !== undefined && disk === b.resources.sharedDisk;
}

/** Returns whether two stores report the same capacity and free space, and the used space covers the data of both. */
function reportsOneDisk(a: RunningStore, b: RunningStore): boolean {
  const [capacity, available] = [a.capacityBytes?.value, a.availableBytes?.value];
  if (capacity === undefined || available === undefined || capacity !== b.capacityBytes?.value) return false;
  const differs = Math.abs(available - (b.availableBytes?.value ?? 0)) > capacity / 100;
  const held = (a.usedBytes?.value ?? 0) + (b.usedBytes?.value ?? 0);
  // The factor allows for the small overhead of a file system.
  return !differs && held > 0 && capacity - available >= held * 0.98;
}
