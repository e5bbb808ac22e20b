/** Finds the hardware keys of a plan that are idle, meaning that no answer uses them. */

import { asMap, find } from '../../base/text/tree/walk';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import type { Hardware, Plan } from '../../input/formats/plan/plan';
import { speedAlone } from '../../input/formats/plan/speed-alone';
import { type IdleKey, reasons } from './idle-reasons';

/**
 * Returns the keys under `hardware` and `hosts` that have no effect if set. Only the keys that the plan really sets are
 * reported later. A role is skipped if the topology lacks it.
 */
export function idleHardware({ instances }: Cluster, plan: Plan): IdleKey[] {
  const roleKeys = [...plan.hardware].flatMap(([roleOrDefault, hardware]): IdleKey[] => {
    const path = ['hardware', roleOrDefault];
    if (roleOrDefault === 'default') return keysOfDisksWithoutSize(path, hardware);
    const nodes = instances.filter(({ role }) => role === roleOrDefault);
    if (nodes.length === 0) return [];
    const numaKeys = nodes.some(usesNuma) ? [] : [{ path: [...path, 'numa'], reason: reasons.notPinned }];
    return [...numaKeys, ...diskKeys(roleOrDefault, path, hardware)];
  });
  return [
    ...roleKeys,
    ...[...plan.hosts].flatMap(([host, hardware]) => keysOfDisksWithoutSize(['hosts', host], hardware)),
  ];
}

/** Returns true if the number of NUMA nodes matters: it sets the cores of a pinned process, and a rule on TiKV reads it. */
function usesNuma({ role, node }: Instance): boolean {
  return role === 'tikv' || (role !== 'monitoring' && find(asMap(node), 'numa_node') !== undefined);
}

/** Returns the idle keys of a role's disks. TiProxy needs no disk, and speeds count only for stores. */
function diskKeys(role: string, path: readonly string[], hardware: Hardware): IdleKey[] {
  if (role === 'tiproxy')
    return ['disk', 'disks'].map((key) => ({ path: [...path, key], reason: reasons.notSized }));
  const speedKeys = (role === 'tikv' || role === 'tiflash' ? [] : hardware.disks).flatMap((_, index) =>
    ['iops', 'bandwidth'].map((key) => ({
      path: [...path, 'disks', index, key],
      reason: reasons.onlyStores,
    })),
  );
  return [...keysOfDisksWithoutSize(path, hardware), ...speedKeys];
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
