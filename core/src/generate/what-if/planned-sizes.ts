/**
 * Writes the disk size or the memory of TiKV's machines into the plan, without changing any other machine. A size can
 * come from three sections of the plan. `hosts.MACHINE` overrides `hardware.ROLE`, which overrides `hardware.default`.
 */

import { groupBy } from '../../base/collections/maps';
import { stringText } from '../../base/text/edit/render';
import type { Edit, Place } from '../../base/text/tree/node';
import { absolute } from '../../base/text/tree/place';
import { mountOf } from '../../input/cluster/apply-plan';
import { type Instance, isTiKV } from '../../input/cluster/cluster';
import { dataDirOf } from '../../input/cluster/data-dir';
import type { PlanEntry } from '../../input/formats/plan/entries';
import { givesDisk } from '../../input/formats/plan/machine-types';
import type { Hardware, Plan, PlanDiskEntry } from '../../input/formats/plan/plan';
import type { Proposal } from '../../workspace/proposal/proposal';

export type SizedResource = 'disk' | 'memory';

/** Returns the bytes that the plan gives the machine of an instance. */
export function plannedSize({ resources }: Instance, resource: SizedResource): number | undefined {
  return resource === 'disk' ? resources.machineDiskBytes : resources.machineMemoryBytes?.value;
}

/**
 * Returns the plan changes that resize the machines of `stores`. `yaml` is the new size. If only TiKV's machines use
 * the old value, it is edited in place (`edits`). Otherwise an override is added (`entries`): under `hardware.tikv`, or
 * under `hosts` if the machine also runs something else.
 */
export function writePlannedSize(
  { cluster, plan }: Proposal,
  resource: SizedResource,
  stores: readonly Instance[],
  yaml: string,
): { edits: Edit[]; entries: PlanEntry[] } {
  const machines = groupBy(cluster.instances, machineOf);
  // Returns where in the plan an instance's size is written. Instances with the same offset share that value.
  const offsetOf = (instance: Instance) => {
    const at = sourceOf(plan, instance, resource)?.at;
    return at && absolute(at).from;
  };
  const offsetsOfOtherMachines = new Set(
    [...machines.values()].flatMap((instances) => (instances.some(isTiKV) ? [] : instances.map(offsetOf))),
  );
  const edits: Edit[] = [];
  const entries = new Map<string, PlanEntry>();
  for (const [machine, machineStores] of groupBy(stores, machineOf)) {
    // Find the other processes on the machine that the new size affects. For memory, these are all of them. For the
    // disk, only TiFlash counts, because PD and TiDB may have disks of their own.
    const cohosted = (machines.get(machine) ?? []).filter(
      (instance) => !isTiKV(instance) && (resource === 'memory' || instance.role === 'tiflash'),
    );
    const sources = machineStores.flatMap((store) => sourceOf(plan, store, resource) ?? []);
    const offsets = machineStores.map(offsetOf);
    const isOnlyForTikv =
      sources.length > 0 &&
      offsets.every((offset) => offset !== undefined && !offsetsOfOtherMachines.has(offset));
    // Edit the value in place if no machine without TiKV uses it. For memory, the other processes on this machine
    // must also take their size from that value.
    if (
      isOnlyForTikv &&
      cohosted.every((instance) => resource === 'disk' || offsets.includes(offsetOf(instance)))
    ) {
      edits.push(...sources.flatMap(({ at }) => (at ? { at, newText: yaml } : [])));
      continue;
    }
    // Otherwise add a value of higher priority.
    const [source] = sources;
    const needsHostSection =
      cohosted.length > 0 || (source !== undefined && source.section === plan?.hosts.get(machine));
    const sectionPath = needsHostSection ? ['hosts', machine] : ['hardware', 'tikv'];
    const disks = resource === 'disk' ? (source?.section.disks ?? []) : [];
    // The short key `disk` holds only a size. With several disks, a mount point or a speed, copy the whole list `disks`
    // and replace the size there.
    const isList =
      disks.length > 1 || disks.some((disk) => (disk.path ?? disk.iops ?? disk.bandwidth) !== undefined);
    const list = disks.map((disk) =>
      diskYaml(disk, sources.some(({ at }) => at === disk.size?.at) ? yaml : undefined),
    );
    entries.set(
      sectionPath.join(),
      isList
        ? { path: [...sectionPath, 'disks'], yaml: `[${list.join(', ')}]` }
        : { path: [...sectionPath, resource], yaml },
    );
  }
  return { edits, entries: [...entries.values()] };
}

function machineOf({ host, id }: Instance): string {
  return host?.value ?? id;
}

/** Returns the section that gives an instance its size, and the place of that size. A size from a type has no place. */
function sourceOf(
  plan: Plan | undefined,
  instance: Instance,
  resource: SizedResource,
): { section: Hardware; at: Place | undefined } | undefined {
  for (const section of [
    plan?.hosts.get(machineOf(instance)),
    plan?.hardware.get(instance.role),
    plan?.hardware.get('default'),
  ]) {
    const disks =
      section?.disks.flatMap(({ path, size }) => (size ? { size, ...(path && { path: path.value }) } : [])) ??
      [];
    const at = resource === 'disk' ? mountOf(dataDirOf(instance) ?? '', disks)?.size.at : section?.memory?.at;
    if (section && (resource === 'disk' ? givesDisk(section) : section.memory)) return { section, at };
  }
  return undefined;
}

/** Returns a disk as YAML, with its values spelled as in the plan. `newSize` replaces its size. */
export function diskYaml({ path, size, iops, bandwidth }: PlanDiskEntry, newSize?: string): string {
  const spelled = (at: Place | undefined) => at?.block.text.slice(at.from, at.to);
  const fields = {
    path: path && stringText(path.value),
    size: newSize ?? spelled(size?.at),
    iops: iops && String(iops.value.mid),
    bandwidth: spelled(bandwidth?.at),
  };
  return `{ ${Object.entries(fields)
    .flatMap(([key, text]) => (text === undefined ? [] : `${key}: ${text}`))
    .join(', ')} }`;
}
