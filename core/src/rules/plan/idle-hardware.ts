/** What a plan says of machines, and no answer reads. */

import { sizedRoles } from '../../base/facts/hardware';
import type { Template } from '../../base/messages/message';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import type { Hardware, Plan } from '../../input/formats/plan/plan';
import { type IdleKey, reasons } from './idle-reasons';

/** Of components that the topology has. A host is described as it is, so only its incomplete disks are told. */
export function idleHardware({ instances }: Cluster, plan: Plan): IdleKey[] {
  const ofRoles = [...plan.hardware].flatMap(([name, hardware]): IdleKey[] => {
    const path = ['hardware', name];
    if (name === 'default') return sizeless(path, hardware);
    const nodes = instances.filter(({ role }) => role === name);
    if (nodes.length === 0) return [];
    // Their cores and memory count in the totals of `size`.
    if (!sizedRoles.some((role) => role === name))
      return ['numa', 'disk', 'disks'].map((key) => ({ path: [...path, key], reason: reasons.notSized }));
    return name === 'tikv' ? sizeless(path, hardware) : ofOthers(path, hardware, nodes);
  });
  return [...ofRoles, ...[...plan.hosts].flatMap(([host, hardware]) => sizeless(['hosts', host], hardware))];
}

function ofOthers(path: readonly string[], hardware: Hardware, [node]: readonly Instance[]): IdleKey[] {
  const below = (reason: Template, ...rest: (string | number)[]) => ({ path: [...path, ...rest], reason });
  const numa = below(reasons.onlyTiKV, 'numa');
  if (node?.role === 'tidb') return [numa, below(reasons.noDisk, 'disk'), below(reasons.noDisk, 'disks')];
  const speeds = hardware.disks.flatMap((_, at) =>
    ['iops', 'bandwidth'].map((key) => below(reasons.onlyTiKV, 'disks', at, key)),
  );
  return [numa, ...sizeless(path, hardware), ...speeds];
}

function sizeless(path: readonly string[], { disks }: Hardware): IdleKey[] {
  if (disks.every(({ size }) => size !== undefined)) return [];
  return disks.flatMap((_, at) =>
    ['path', 'iops', 'bandwidth'].map((key) => ({
      path: [...path, 'disks', at, key],
      reason: reasons.without,
      other: 'size',
      unless: 'size',
    })),
  );
}
