/** Which stores share a disk: it is one room for all of them, and PD sees its free part from each. */
import type { Instance } from './cluster';
import type { RunningStore } from './running';

type RunningOf = (instance: Instance) => RunningStore | undefined;

/** For each store the index of the first that stands on its disk. */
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

/** Both report the same free room, and more of the disk is gone than one of them holds. */
function reportsOneDisk(a: RunningStore, b: RunningStore): boolean {
  const [capacity, available] = [a.capacityBytes?.value, a.availableBytes?.value];
  if (capacity === undefined || available === undefined || capacity !== b.capacityBytes?.value) return false;
  const differs = Math.abs(available - (b.availableBytes?.value ?? 0)) > capacity / 100;
  const held = (a.usedBytes?.value ?? 0) + (b.usedBytes?.value ?? 0);
  // A file system keeps a little for itself.
  return !differs && held > 0 && capacity - available >= held * 0.98;
}
