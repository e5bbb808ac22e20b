/** Finds the hardware keys of a plan that are idle, meaning that no answer uses them. */

import type { Template } from '../../base/messages/message';
import type { Cluster } from '../../input/cluster/cluster';
import { type Hardware, type Plan, speedAlone } from '../../input/formats/plan/plan';
import { type IdleKey, reasons } from './idle-reasons';

/** Returns the idle keys of the topology's components. Under `hosts`, only disks without a size are reported. */
export function idleHardware({ instances }: Cluster, plan: Plan): IdleKey[] {
  const ofRoles = [...plan.hardware].flatMap(([name, hardware]): IdleKey[] => {
    const path = ['hardware', name];
    if (name === 'default') return sizeless(path, hardware);
    if (!instances.some(({ role }) => role === name)) return [];
    if (name === 'tiproxy')
      return ['numa', 'disk', 'disks'].map((key) => ({ path: [...path, key], reason: reasons.notSized }));
    return name === 'tikv' ? sizeless(path, hardware) : ofOthers(path, hardware);
  });
  return [...ofRoles, ...[...plan.hosts].flatMap(([host, hardware]) => sizeless(['hosts', host], hardware))];
}

function ofOthers(path: readonly string[], hardware: Hardware): IdleKey[] {
  const below = (reason: Template, ...rest: (string | number)[]) => ({ path: [...path, ...rest], reason });
  const numa = below(reasons.onlyTiKV, 'numa');
  const speeds = hardware.disks.flatMap((_, at) =>
    ['iops', 'bandwidth'].map((key) => below(reasons.onlyTiKV, 'disks', at, key)),
  );
  return [numa, ...sizeless(path, hardware), ...speeds];
}

function sizeless(path: readonly string[], hardware: Hardware): IdleKey[] {
  const { disks } = hardware;
  const speed = speedAlone(hardware);
  if (disks.every((disk) => disk.size !== undefined || disk === speed)) return [];
  return disks.flatMap((disk, at) =>
    (disk === speed ? [] : ['path', 'iops', 'bandwidth']).map((key) => ({
      path: [...path, 'disks', at, key],
      reason: reasons.without,
      other: 'size',
      unless: 'size',
    })),
  );
}
