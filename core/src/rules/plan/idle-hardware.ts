/** Finds the hardware keys of a plan that are idle, meaning that no answer uses them. */

import type { Template } from '../../base/messages/message';
import type { Cluster } from '../../input/cluster/cluster';
import { type Hardware, type Plan, speedAlone } from '../../input/formats/plan/plan';
import { type IdleKey, reasons } from './idle-reasons';

/**
 * Returns the keys under `hardware` and `hosts` that have no effect if set. Only the keys that the plan really sets are
 * reported later. A role is skipped if the topology lacks it.
 */
export function idleHardware({ instances }: Cluster, plan: Plan): IdleKey[] {
  const roleKeys = [...plan.hardware].flatMap(([roleOrDefault, hardware]): IdleKey[] => {
    const path = ['hardware', roleOrDefault];
    if (roleOrDefault === 'default') return keysOfDisksWithoutSize(path, hardware);
    if (!instances.some(({ role }) => role === roleOrDefault)) return [];
    if (roleOrDefault === 'tiproxy')
      return ['numa', 'disk', 'disks'].map((key) => ({ path: [...path, key], reason: reasons.notSized }));
    return roleOrDefault === 'tikv' ? keysOfDisksWithoutSize(path, hardware) : otherRoleKeys(path, hardware);
  });
  return [
    ...roleKeys,
    ...[...plan.hosts].flatMap(([host, hardware]) => keysOfDisksWithoutSize(['hosts', host], hardware)),
  ];
}

/** Returns the idle keys of a role other than TiKV and TiProxy. NUMA and disk speeds count only for TiKV. */
function otherRoleKeys(path: readonly string[], hardware: Hardware): IdleKey[] {
  const idleKeyAt = (reason: Template, ...subPath: (string | number)[]) => ({
    path: [...path, ...subPath],
    reason,
  });
  const numaKey = idleKeyAt(reasons.onlyTiKV, 'numa');
  const speedKeys = hardware.disks.flatMap((_, index) =>
    ['iops', 'bandwidth'].map((key) => idleKeyAt(reasons.onlyTiKV, 'disks', index, key)),
  );
  return [numaKey, ...keysOfDisksWithoutSize(path, hardware), ...speedKeys];
}

/**
 * Returns the keys under `disks` that have an effect only beside a `size`. One entry is exempt: the first with neither
 * a size nor a path. It states the speed of a disk whose size is given elsewhere.
 */
function keysOfDisksWithoutSize(path: readonly string[], hardware: Hardware): IdleKey[] {
  const { disks } = hardware;
  const exemptDisk = speedAlone(hardware);
  if (disks.every((disk) => disk.size !== undefined || disk === exemptDisk)) return [];
  return disks.flatMap((disk, index) =>
    (disk === exemptDisk ? [] : ['path', 'iops', 'bandwidth']).map((key) => ({
      path: [...path, 'disks', index, key],
      reason: reasons.without,
      other: 'size',
      unless: 'size',
    })),
  );
}
