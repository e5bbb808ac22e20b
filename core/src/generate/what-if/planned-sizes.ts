/** Writes the disk or the memory of TiKV's machines into the plan, without changing any other machine. */

import { groupBy } from '../../base/collections/maps';
import { stringText } from '../../base/text/edit/render';
import type { Edit, Place } from '../../base/text/tree/node';
import { absolute } from '../../base/text/tree/place';
import { mountOf } from '../../input/cluster/apply-plan';
import { type Instance, isTiKV } from '../../input/cluster/cluster';
import { dataDirOf } from '../../input/cluster/data-dir';
import type { PlanEntry } from '../../input/formats/plan/entries';
import type { Disk, Hardware, Plan } from '../../input/formats/plan/plan';
import type { Draft } from './draft';

export type Part = 'disk' | 'memory';

/** Returns the bytes that the plan gives the machine of an instance. */
export function plannedSize({ resources }: Instance, part: Part): number | undefined {
  return part === 'disk' ? resources.machineDiskBytes : resources.machineMemoryBytes?.value;
}

/**
 * Returns the changes that set the size. A size that only TiKV's machines use is edited in place. Otherwise an entry
 * of higher priority is added: for the component, or for the machine if it also runs something else.
 */
export function writePlanned(
  { cluster, plan }: Draft,
  part: Part,
  stores: readonly Instance[],
  yaml: string,
): { edits: Edit[]; entries: PlanEntry[] } {
  const machines = groupBy(cluster.instances, machineOf);
  const offsetOf = (instance: Instance) => {
    const at = sourceOf(plan, instance, part)?.at;
    return at && absolute(at).from;
  };
  const foreign = new Set(
    [...machines.values()].flatMap((all) => (all.some(isTiKV) ? [] : all.map(offsetOf))),
  );
  const edits: Edit[] = [];
  const entries = new Map<string, PlanEntry>();
  for (const [machine, own] of groupBy(stores, machineOf)) {
    // PD and TiDB on a store's machine share its memory, but may have their own disk.
    const guests = (machines.get(machine) ?? []).filter(
      (one) => !isTiKV(one) && (part === 'memory' || one.role === 'tiflash'),
    );
    const sources = own.flatMap((store) => sourceOf(plan, store, part) ?? []);
    const offsets = own.map(offsetOf);
    const isOwn = sources.length > 0 && !offsets.some((at) => foreign.has(at));
    if (isOwn && guests.every((guest) => part === 'disk' || offsets.includes(offsetOf(guest)))) {
      edits.push(...sources.map(({ at }) => ({ at, newText: yaml })));
      continue;
    }
    const [source] = sources;
    const isHost = guests.length > 0 || (source !== undefined && source.of === plan?.hosts.get(machine));
    const home = isHost ? ['hosts', machine] : ['hardware', 'tikv'];
    const disks = part === 'disk' ? (source?.of.disks ?? []) : [];
    const isList =
      disks.length > 1 || disks.some((disk) => (disk.path ?? disk.iops ?? disk.bandwidth) !== undefined);
    const list = disks.map((disk) =>
      diskYaml(disk, sources.some(({ at }) => at === disk.size?.at) ? yaml : undefined),
    );
    entries.set(
      home.join(),
      isList ? { path: [...home, 'disks'], yaml: `[${list.join(', ')}]` } : { path: [...home, part], yaml },
    );
  }
  return { edits, entries: [...entries.values()] };
}

function machineOf({ host, id }: Instance): string {
  return host?.value ?? id;
}

/** Returns the plan entry that gives an instance its size: that of its machine, else of its component, else the default. */
function sourceOf(
  plan: Plan | undefined,
  instance: Instance,
  part: Part,
): { of: Hardware; at: Place } | undefined {
  for (const of of [
    plan?.hosts.get(machineOf(instance)),
    plan?.hardware.get(instance.role),
    plan?.hardware.get('default'),
  ]) {
    const disks =
      of?.disks.flatMap(({ path, size }) => (size ? { size, ...(path && { path: path.value }) } : [])) ?? [];
    const at = part === 'disk' ? mountOf(dataDirOf(instance) ?? '', disks)?.size.at : of?.memory?.at;
    if (of !== undefined && at !== undefined) return { of, at };
  }
  return undefined;
}

/** Returns a disk in its original spelling, optionally with a new size. */
function diskYaml({ path, size, iops, bandwidth }: Disk, newSize: string | undefined): string {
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
