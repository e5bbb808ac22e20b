/** Finds the entry of a machine's `disks` that states only a speed. */

import type { Hardware, PlanDiskEntry } from './plan';

/**
 * Returns the first entry of `disks` that has neither a size nor a path. Such an entry gives only the disk's speed, and
 * the size comes from elsewhere.
 */
export function speedAlone({ disks }: Hardware): PlanDiskEntry | undefined {
  return disks.find(({ size, path }) => size === undefined && path === undefined);
}
